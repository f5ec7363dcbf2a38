/**
 * Turns an unfair cycle that violates a liveness property into a fair one, by local search over the steps before it.
 *
 * Such a cycle starves some events, and taking them usually ends it: an old message repairs the damage, or a client's next request
 * does. The same events are often harmless at an earlier point, or can be lost. So the search mutates the stem, takes every starved
 * event that the cycle survives, and keeps the mutation if few events remain starved.
 */
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { isPersistence } from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, eventOf, kindOf, operandOf, type Run, type State } from '../../../kernel/index.js'
import { wideAlternatives } from '../../../kernel/system/draws/index.js'
import { isEnabled } from '../../../kernel/system/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import { findSimilarMessageEvent } from '../../../traces/follow/index.js'
import type { Judge } from '../../judging/judge.js'
import type { LassoRun } from '../graph/concretise.js'
import { hasObligation } from './goal.js'

type Choice = Run['choices'][number]

/** The search ends after this many mutations without an improvement. */
const MUTATIONS_MAX = 150
/** It also ends after this many steps, which a long cycle reaches first. */
const STEPS_MAX = 50_000
const REMOVAL_PERCENT = 40
/** The cost of a run is its length, plus this for each starved event. */
const STARVED_EVENT_COST = 6
/** A mutation is also kept if it raises the cost by less than a random amount below this, so that the search can cross plateaus. */
const COST_TOLERANCE = 4

/** The first turns of a cycle may still change a node's state or the order of the messages in flight. */
const TURNS_MAX = 4
/** Periodic timers can be taken forever, so taking the starved events needs a limit. */
const SETTLING_STEPS_MAX = 80

/** The enabled events that a fairness assumption can cover. */
export function fairEvents({ system, last }: Run): number[] {
  const [steps, faults]: [number[], number[]] = [[], []]
  system.enabled(last, steps, faults)
  return [...steps, ...faults.filter((event) => KINDS[kindOf(event)]!.isRecovery)]
}

interface Settled {
  readonly run: Run
  /** The number of enabled events that would end the cycle. */
  readonly starved: number
}

export class LassoRepair {
  /** Steps taken so far. */
  steps = 0
  readonly #stem: Run
  readonly #cycle: readonly Choice[]

  constructor(
    { run, start }: LassoRun,
    readonly property: LivenessProperty<AnyView>,
    readonly judge: Judge,
    readonly random: () => number,
  ) {
    this.#stem = run.prefix(start)
    this.#cycle = run.choices.slice(start)
  }

  /** Yields runs that lead to the cycle, and after which it starves no event. The caller must verify their fairness. */
  *candidates(): Generator<Run> {
    if (this.#followCycle(this.#stem.last) === undefined) return
    let [stem, cost, lowestCost] = [this.#stem, Infinity, Infinity]
    for (
      let left = MUTATIONS_MAX, mutated = stem;
      left > 0 && this.steps < STEPS_MAX;
      left--, mutated = this.#mutate(stem)
    ) {
      const settled = this.#settle(mutated)
      if (settled === undefined) continue
      if (settled.starved === 0) yield settled.run
      // Among equally unfair runs, shorter ones have fewer events that could end the cycle.
      const newCost = settled.starved * STARVED_EVENT_COST + settled.run.length
      if (newCost > cost + this.#below(COST_TOLERANCE)) continue
      ;[stem, cost] = [mutated, newCost]
      if (cost < lowestCost) [lowestCost, left] = [cost, MUTATIONS_MAX]
    }
  }

  /** Removes a step, or inserts an enabled event other than a fault. Later steps are kept where they are still possible. */
  #mutate(stem: Run): Run {
    const position = this.#below(stem.length + 1)
    const run = stem.prefix(position)
    const rest = stem.choices.slice(position)
    if (this.#below(100) < REMOVAL_PERCENT) rest.shift()
    else {
      const enabled = this.#enabledIn(run.last)
      // The kind is drawn first, so that the many messages in flight do not crowd out requests and timers.
      const kinds = [...new Set(enabled.map(kindOf))].filter((kind) => !KINDS[kind]!.isFault)
      const kind = kinds[this.#below(kinds.length)]
      const events = enabled.filter((event) => kindOf(event) === kind)
      if (events.length > 0) rest.unshift({ event: events[this.#below(events.length)]!, alternative: 0 })
    }
    for (const original of rest) {
      const choice = this.#similarTo(original, run.last)
      if (choice !== undefined) run.take(choice)
    }
    return run
  }

  /** Takes starved events in random order as long as the cycle survives. Returns `undefined` if the stem leads to no violating cycle. */
  #settle(stem: Run): Settled | undefined {
    const { system } = stem
    let cycle = this.#followCycle(stem.last)
    if (cycle === undefined) return undefined
    const run = stem.prefix(stem.length)
    const harmful: number[] = []
    while (run.length < stem.length + SETTLING_STEPS_MAX) {
      const events = this.#untriedEvents(run, cycle, harmful)
      if (events.length === 0) break
      const event = events[this.#below(events.length)]!
      const sample = wideAlternatives(system, run.last, event, this.random)
      const index = this.#below(sample?.length ?? system.alternativeCount(run.last, event))
      const alternative = sample?.[index] ?? index
      const surviving = this.#followCycle(system.successor(run.last, event, alternative))
      if (surviving === undefined) harmful.push(event)
      else {
        run.take({ event, alternative })
        cycle = surviving
      }
    }
    if (!hasObligation(run, this.property, this.judge)) return undefined
    return { run, starved: fairEvents(run).filter((event) => harmful.includes(event)).length }
  }

  /** The starved events that are not known to end the cycle. If there are none, the losses of the starved messages. */
  #untriedEvents(run: Run, cycle: readonly number[], harmful: readonly number[]): number[] {
    const starved = fairEvents(run).filter((event) => !cycle.includes(event))
    const untried = starved.filter((event) => !harmful.includes(event))
    if (untried.length > 0) return untried
    const isStarved = (loss: number): boolean => starved.includes(eventOf(EVENT.deliver, operandOf(loss)))
    return this.#enabledIn(run.last).filter(
      (event) => KINDS[kindOf(event)]!.losesMessage && isStarved(event) && !harmful.includes(event),
    )
  }

  /** Repeats the cycle's steps from a state. Returns the events taken, if a state recurs and the property is violated in between. */
  #followCycle(from: State): number[] | undefined {
    const events: number[] = []
    let state = from
    for (let turn = 0; turn < TURNS_MAX; turn++) {
      const states = [state]
      for (const original of this.#cycle) {
        const choice = this.#similarTo(original, state)
        if (choice === undefined) continue
        state = this.judge.system.successor(state, choice.event, choice.alternative)
        events.push(choice.event)
        states.push(state)
      }
      if (states.length === 1) return undefined
      if (isSameState(states[0]!, state)) return this.#isViolating(states) ? events : undefined
    }
    return undefined
  }

  #isViolating(cycle: readonly State[]): boolean {
    const fails = (state: State): boolean => this.judge.answer(this.property, state) !== true
    return isPersistence(this.property) ? cycle.some(fails) : cycle.every(fails)
  }

  #similarTo({ event: original, alternative }: Choice, state: State): Choice | undefined {
    const { system } = this.judge
    this.steps++
    const event = isEnabled(system, state, original)
      ? original
      : KINDS[kindOf(original)]!.of === 'message'
        ? findSimilarMessageEvent(system, original, this.#enabledIn(state))
        : undefined
    if (event === undefined) return undefined
    // A drawn alternative is negative, and only its choices mean something in another state.
    const label = alternative < 0 ? system.native!.labelOf(alternative) : undefined
    const drawn = label === undefined ? undefined : system.native!.withLabel(state[0]!, operandOf(event), label, true)
    const similar = drawn ?? wideAlternatives(system, state, event)?.[0]
    return { event, alternative: similar ?? Math.max(0, alternative) % system.alternativeCount(state, event) }
  }

  #enabledIn(state: State): number[] {
    const events: number[] = []
    this.judge.system.enabled(state, events, events)
    return events
  }

  #below(count: number): number {
    return Math.floor(this.random() * count)
  }
}

/** Sensitive to the order of the messages in flight, which a cycle reproduces from its second turn on. */
export const isSameState = (a: State, b: State): boolean => a.length === b.length && a.every((word, i) => word === b[i])
