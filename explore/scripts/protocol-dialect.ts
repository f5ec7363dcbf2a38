/** The lines of a protocol's script, which include those of a simulation's. */

import { type EventDefinition, KINDS } from '../../kernel/base/events/index.js'
import { shownNames } from '../../kernel/base/index.js'
import {
  type ChosenEvent,
  catchModelError,
  describe,
  EVENT,
  eventOf,
  kindOf,
  type State,
  type System,
  timeoutEvent,
  timerOf,
} from '../../kernel/index.js'
import { includesLabel } from '../../kernel/internal.js'
import { isDeliverable, stepEventKey, stepEventOf } from '../../kernel/system/index.js'
import { normalise } from '../state-space/normal.js'
import type { EventPattern, LineError, LineObstacle, ScriptDialect, StepFilter } from './dialect.js'
import { briefFaultTexts, briefStepTexts, partialEventText } from './event-text.js'
import { findMeantName, findMisfit, matchesInAnyOrder, matchesPattern } from './patterns.js'
import { expectEventNames, expectNode } from './protocol-names.js'
import { findNodeObstacle, findSpentBudget, findUndeliverable } from './protocol-obstacles.js'
import { expectEventValues } from './protocol-values.js'

/** Deliveries, client operations and the steps of real code need no line. Whatever has a budget does, and so does time. */
const isFlow = ({ budget, kind }: EventDefinition): boolean => budget === null && kind !== EVENT.tick

/** The fields of an event that hold a value of the model, each with the field that says which kind of value it is. */
const TAGS = { message: 'type', operation: 'f', timer: 'type' } as const

/** Each of these fields makes a fault a different one, so leaving it out is no wildcard. */
const PLAIN_FAULT = { unsynced: false, oneWay: false, bridge: null } as const

export class ProtocolDialect implements ScriptDialect {
  /** By `stepEventKey`. */
  readonly #events = new Map<number, EventPattern>()
  /** For each line that names a choice: the labels that its events had. */
  readonly #offeredChoices = new Map<EventPattern, Set<string>>()

  constructor(private readonly system: System) {}

  eventFilter(pattern: EventPattern, refuse: LineError): StepFilter {
    expectEventNames(this.system.cluster, pattern, refuse)
    expectEventValues(pattern, refuse)
    const sender = (pattern.message as EventPattern | undefined)?.from
    if (typeof sender === 'string') expectNode(this.system.cluster, sender, refuse)
    const allowsEvent = this.#memoised((given, event) => this.#matches(pattern, given, event))
    if (pattern.choice === undefined) return { allowsEvent }
    const allowsAlternative = (state: State, chosen: ChosenEvent): boolean => {
      const choice = this.#choiceOf(state, chosen)
      const offered = this.#offeredChoices.getOrInsertComputed(pattern, () => new Set<string>())
      if (choice !== undefined) offered.add(choice)
      return choice !== undefined && includesLabel(choice, String(pattern.choice))
    }
    return { allowsEvent, allowsAlternative }
  }

  flowFilter(among: readonly string[] | undefined, refuse: LineError): StepFilter {
    for (const name of among ?? []) expectNode(this.system.cluster, name, refuse)
    const takesPart = (node: unknown): boolean => node === undefined || (among?.includes(node as string) ?? true)
    const isAmong = this.#memoised(({ node, from }) => takesPart(node) && takesPart(from))
    return { allowsEvent: (state, event) => isFlow(KINDS[kindOf(event)]!) && isAmong(state, event) }
  }

  #memoised(test: (given: EventPattern, event: number) => boolean): StepFilter['allowsEvent'] {
    const answers = new Map<number, boolean>()
    return (state, event) =>
      answers.getOrInsertComputed(stepEventKey(this.system, state, event), () =>
        test(this.#eventOf(state, event), event),
      )
  }

  #eventOf(state: State, event: number): EventPattern {
    const key = stepEventKey(this.system, state, event)
    return this.#events.getOrInsertComputed(key, () => {
      const found = stepEventOf(this.system, key)
      // A handler finds the sender in its message, so a line may name it there.
      return 'message' in found ? { ...found, message: { from: found.from, ...found.message } } : { ...found }
    })
  }

  #choiceOf(state: State, chosen: ChosenEvent): string | undefined {
    // With nothing behind the original, its copy is both adjacent and last, and has no label in a schedule.
    if (kindOf(chosen.event) === EVENT.duplicate && this.system.alternativeCount(state, chosen.event) === 1)
      return 'adjacent'
    const event = describe(this.system, state, chosen)
    return 'choice' in event ? event.choice : undefined
  }

  #matches({ choice: _, timer, groups, ...fields }: EventPattern, given: EventPattern, event: number): boolean {
    // A single tick has no `by` of its own.
    if (!matchesPattern({ ...PLAIN_FAULT, ...fields }, { ...PLAIN_FAULT, by: 1, ...given })) return false
    if (groups !== undefined) return matchesGroups(groups as string[][], given)
    if (timer === undefined) return true
    const { timers } = this.system.cluster
    const id = timerOf(event)
    if (typeof timer === 'string') return timer === timers.nameOf(id) || timer === timers.labels[id]
    return matchesPattern(timer, typeof given.timer === 'string' ? { type: given.timer } : given.timer)
  }

  /** A network that repeats and keeps its messages omits deliveries and timeouts that change nothing. */
  idleEvents(state: State): number[] {
    const { system } = this
    const { repeats, keepsIgnored, nodes } = system.cluster
    if (!repeats || !keepsIgnored) return []
    const deliveries = system
      .inFlight(state)
      .flatMap((envelope, i) =>
        isDeliverable(system, state, system.at.network + i) ? eventOf(EVENT.deliver, envelope) : [],
      )
    const timeouts = [...nodes.keys()]
      .filter((node) => system.budgetLeft(state, 'timeout') > 0 && system.locals.canStep(state[node]!))
      .flatMap((node) => system.dueTimers(state[node]!, system.nowAt(state, node)).map((id) => timeoutEvent(node, id)))
    return [...deliveries, ...timeouts]
  }

  pendingTimers(state: State, among: readonly string[] | undefined): string[] {
    const { cluster, locals } = this.system
    return cluster.nodes.flatMap(({ id: name }, node) => {
      const timers = among?.includes(name) === false ? [] : cluster.timers.in(locals.timersOf(state[node]!))
      return timers.map((id) => `${cluster.timers.nameOf(id)} at ${name}`)
    })
  }

  keyOf(state: State): string {
    const words = Int32Array.from(state)
    normalise(this.system, words, words.length)
    return words.join()
  }

  findObstacle(pattern: EventPattern, state: State, refuse: LineError): LineObstacle | undefined {
    const { system } = this
    const isMeant = (event: number): boolean => this.#matches(pattern, this.#eventOf(state, event), event)
    return (
      this.#findMisfit(pattern, refuse) ??
      this.#findAbsentChoice(pattern, refuse) ??
      this.#findAbsentTimer(pattern) ??
      findSpentBudget(system, pattern, state) ??
      findNodeObstacle(system, pattern, state) ??
      findUndeliverable(system, pattern, state, isMeant)
    )
  }

  /** Only the messages themselves tell which fields they have. An optional one is legitimate, but so rare that it proves nothing. */
  #findMisfit(pattern: EventPattern, refuse: LineError): LineObstacle | undefined {
    for (const [field, tag] of Object.entries(TAGS)) {
      const wanted = (pattern[field] as EventPattern | undefined)?.[tag]
      const seen = [...this.#events.values()].map((event) => event[field] as EventPattern | undefined)
      const misfit = findMisfit(
        // A timer may be given by its name or label.
        typeof pattern[field] === 'object' ? pattern[field] : undefined,
        seen.filter((value) => wanted === undefined || value?.[tag] === wanted),
      )
      if (misfit === undefined) continue
      if ('valueType' in misfit)
        return {
          text: `no such ${field} has a value of type ${misfit.valueType} in ${misfit.field}`,
          doubt: 'undecided',
        }
      const { field: given, meant } = misfit
      if (meant !== undefined) throw refuse(`expected a field of the ${field}, got ${given}; did you mean ${meant}?`)
      return { text: `no such ${field} has a field ${given}`, doubt: 'undecided' }
    }
    return undefined
  }

  #findAbsentChoice(pattern: EventPattern, refuse: LineError): LineObstacle | undefined {
    const labels = this.#offeredChoices.get(pattern)
    if (labels === undefined) return undefined
    const offered = [...labels].sort()
    const meant = findMeantName(String(pattern.choice), offered)
    if (meant !== undefined) throw refuse(`expected a choice, got ${pattern.choice}; did you mean ${meant}?`)
    const text = offered.length === 0 ? 'it has no choices' : `its choices are ${shownNames(offered)}`
    // A label that was never offered may as well be a mistake.
    return { text, doubt: 'undecided' }
  }

  /** The label of a timer with data cannot be checked before that timer is set. */
  #findAbsentTimer({ timer }: EventPattern): LineObstacle | undefined {
    if (typeof timer !== 'string' || !timer.includes('(') || this.system.cluster.timers.labels.includes(timer))
      return undefined
    return { text: `no timer has the label ${timer}; name it as an object, { type, … }`, doubt: 'undecided' }
  }

  patternText(pattern: EventPattern): string {
    return partialEventText(pattern, true)
  }

  stepText(state: State, event: number): string {
    // The script does not take this step, so an error of its handler is for the other searches to report.
    const count = catchModelError(() => this.system.alternativeCount(state, event))
    const choices = Array.from({ length: typeof count === 'number' ? count : 0 }, (_, alternative) =>
      this.#choiceOf(state, { event, alternative }),
    )
    return partialEventText(
      { ...this.#scheduled(state, event), choice: choices.filter((each) => each !== undefined) },
      true,
    )
  }

  briefTexts(state: State, events: readonly number[]): string[] {
    const isFault = (event: number): boolean => KINDS[kindOf(event)]!.isFault
    const steps = events.filter((event) => !isFault(event)).map((event) => this.#scheduled(state, event))
    return [
      ...briefStepTexts(steps),
      ...briefFaultTexts(events.filter(isFault).map((event) => KINDS[kindOf(event)]!.type)),
    ]
  }

  #scheduled(state: State, event: number): EventPattern {
    return { ...describe(this.system, state, { event, alternative: 0 }, false) }
  }

  isSimilar({ type }: EventPattern, event: number): boolean {
    return KINDS[kindOf(event)]!.type === type
  }
}

/** A single group is a whole side. Of several, each is a part of a different side. Their order counts only if the partition is one-way. */
function matchesGroups(wanted: readonly (readonly string[])[], { groups, oneWay }: EventPattern): boolean {
  const sides = groups as readonly (readonly string[])[]
  const fits = (group: readonly string[], side: readonly string[] = []): boolean =>
    group.every((node) => side.includes(node)) && (wanted.length > 1 || side.every((node) => group.includes(node)))
  return oneWay ? wanted.every((group, i) => fits(group, sides[i])) : matchesInAnyOrder(wanted, sides, fits)
}
