/** The lines of a protocol's script, which include those of a simulation's. */

import { type EventDefinition, KINDS } from '../../kernel/base/events/index.js'
import { getOrInsert, listText } from '../../kernel/base/index.js'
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
import { isDeliverable, stepEventKey, stepEventOf } from '../../kernel/system/index.js'
import { normalise } from '../state-space/normal.js'
import type { ScriptDialect, EventPattern, LineError, LineObstacle, StepFilter } from './dialect.js'
import { partialEventText } from './event-text.js'
import { findTypoInPattern, matchesInAnyOrder, matchesPattern } from './patterns.js'
import { expectEventNames, expectNode } from './protocol-names.js'
import { findNodeObstacle, findSpentBudget, findUndeliverable } from './protocol-obstacles.js'

/** Deliveries, client operations and the steps of real code need no line. Whatever has a budget does, and so does time. */
const isFlow = ({ budget, kind }: EventDefinition): boolean => budget === null && kind !== EVENT.tick

export class ProtocolDialect implements ScriptDialect {
  /** By `stepEventKey`. */
  readonly #events = new Map<number, EventPattern>()

  constructor(private readonly system: System) {}

  eventFilter(pattern: EventPattern, refuse: LineError): StepFilter {
    expectEventNames(this.system.cluster, pattern, refuse)
    const { choice } = pattern
    return {
      allowsEvent: this.#memoised((given, event) => this.#matches(pattern, given, event)),
      allowsAlternative: (state, chosen) => choice === undefined || this.#choiceOf(state, chosen) === choice,
    }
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
      getOrInsert(answers, stepEventKey(this.system, state, event), () => test(this.#eventOf(state, event), event))
  }

  #eventOf(state: State, event: number): EventPattern {
    const key = stepEventKey(this.system, state, event)
    return getOrInsert(this.#events, key, () => ({ ...stepEventOf(this.system, key) }))
  }

  #choiceOf(state: State, chosen: ChosenEvent): string | undefined {
    const event = describe(this.system, state, chosen)
    return 'choice' in event ? event.choice : undefined
  }

  #matches({ choice: _, timer, groups, ...fields }: EventPattern, given: EventPattern, event: number): boolean {
    // An event leaves out the flags that are not set.
    if (!matchesPattern(fields, { unsynced: false, oneWay: false, ...given })) return false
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

  keyOf(state: State): string {
    const words = Int32Array.from(state)
    normalise(this.system, words, words.length)
    return words.join()
  }

  findObstacle(pattern: EventPattern, state: State, refuse: LineError): LineObstacle | undefined {
    const { system } = this
    const type = (pattern.message as EventPattern | undefined)?.type
    const seen = [...this.#events.values()].filter(
      ({ message }) => type === undefined || (message as EventPattern | undefined)?.type === type,
    )
    for (const field of ['message', 'operation', 'timer']) {
      const values = seen.map((event) => event[field])
      const typo = findTypoInPattern(pattern[field], values)
      if (typo) throw refuse(`expected a field of the ${field}, got ${typo.given}; did you mean ${typo.meant}?`)
    }
    const isMeant = (event: number): boolean => this.#matches(pattern, this.#eventOf(state, event), event)
    return (
      findSpentBudget(system, pattern, state) ??
      findNodeObstacle(system, pattern, state) ??
      findUndeliverable(system, pattern, state, isMeant)
    )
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

  /** Steps that differ only in their node share a text. Faults are many and alike, so only their types are named. */
  briefTexts(state: State, events: readonly number[]): string[] {
    const nodesByStep = new Map<
      string,
      { readonly field: string; readonly rest: EventPattern; readonly nodes: Set<unknown> }
    >()
    const faults = new Set<string>()
    for (const event of events) {
      const { isFault, type } = KINDS[kindOf(event)]!
      if (isFault) faults.add(type)
      else {
        const { to, node, ...rest } = this.#scheduled(state, event)
        const field = to === undefined ? 'node' : 'to'
        getOrInsert(nodesByStep, partialEventText(rest, false), () => ({ field, rest, nodes: new Set() })).nodes.add(
          to ?? node,
        )
      }
    }
    return [
      ...[...nodesByStep.values()].map(({ field, rest, nodes }) =>
        partialEventText({ ...rest, [field]: [...nodes].join(', ') || undefined }, false),
      ),
      ...(faults.size === 0 ? [] : [`the ${faults.size === 1 ? 'fault' : 'faults'} ${listText([...faults])}`]),
    ]
  }

  #scheduled(state: State, event: number): EventPattern {
    return { ...describe(this.system, state, { event, alternative: 0 }, false) }
  }

  isSimilar({ type }: EventPattern, event: number): boolean {
    return KINDS[kindOf(event)]!.type === type
  }
}

/** One group is enough to name a partition. Their order counts only if it is one-way. */
function matchesGroups(wanted: readonly (readonly string[])[], { groups, oneWay }: EventPattern): boolean {
  const given = groups as readonly (readonly string[])[]
  const isSame = (a: readonly string[], b: readonly string[] = []): boolean =>
    a.every((node) => b.includes(node)) && b.every((node) => a.includes(node))
  return oneWay ? wanted.every((group, i) => isSame(group, given[i])) : matchesInAnyOrder(wanted, given, isSame)
}
