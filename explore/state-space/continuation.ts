/**
 * The fault-free continuation of a system: no further fault occurs, and the bounds that only keep a search finite are
 * lifted. Timers fire and nodes recover whatever is left of their budgets, and time goes on past the horizon.
 * Messages do not age, which only adds behaviours, and keeps a wait for a recovery from letting one expire.
 * For liveness, only the events that its fairness forces are taken.
 */
import { BUDGETS, type BudgetName, EVENT, eventOfBudget, RECOVERIES } from '../../kernel/base/events/index.js'
import {
  type ChosenEvent,
  eventOf,
  kindOf,
  ModelError,
  mayBeQuiescent,
  type State,
  type System,
  timeoutEvent,
} from '../../kernel/index.js'
import { keptDeliveries, ticksUntilWork } from '../../kernel/internal.js'
import { NOTHING_AGED } from '../../kernel/system/time/index.js'
import { isListedInvocation, type Listing, openEntriesLeft } from '../../kernel/system/workload/index.js'

export interface ContinuationOptions {
  /** Whether a client may give up, if the configuration allows that. */
  readonly mayGiveUp: boolean
  /** Whether the goal may depend on a step or a recovery. */
  readonly mayRelyOn: (event: number) => boolean
  /** Whether the goal depends on the time, so that every tick matters. */
  readonly goalReadsTime: () => boolean
  /** Names of timers that never fire, because the goal must not rely on them. */
  readonly ignoredTimers?: readonly string[]
}

export class Continuation {
  /** In an open workload, the options that the clients invoke. Default: any. */
  listing: Listing | undefined
  readonly #recoveries: ReadonlySet<number>
  /** The position of each counted budget, and its constant value: 1 for a recovery, otherwise 0. */
  readonly #budgets: readonly (readonly [slot: number, value: number])[]

  constructor(
    readonly system: System,
    readonly options: ContinuationOptions,
    readonly onError: (error: ModelError) => void,
  ) {
    const recoveries: readonly BudgetName[] = options.mayGiveUp ? [...RECOVERIES, 'giveUp'] : RECOVERIES
    this.#recoveries = new Set(recoveries.map((name) => eventOfBudget(name).kind))
    this.#budgets = BUDGETS.map((name) => [system.at.budgets[name], Number(recoveries.includes(name))] as const).filter(
      ([slot]) => slot >= 0,
    )
  }

  /** Returns the state without its remaining budgets and ages. The other methods expect such states. */
  enter(state: State): State {
    return this.#resetBudgets([...state])
  }

  /**
   * Returns the enabled events, in an order that depends only on the state's content. With `prefersWork`, time passes only
   * if nothing else can happen. That is far cheaper, because deciding on a tick calls the handler of every other event.
   */
  events(state: State, prefersWork = false): number[] {
    const { system } = this
    const { cluster, locals } = system
    const steps: number[] = []
    const faults: number[] = []
    system.enabled(state, steps, faults)
    const events = steps.filter((event) => kindOf(event) !== EVENT.timeout && this.#isListed(state, event))
    for (const event of faults) if (this.#recoveries.has(kindOf(event))) events.push(event)
    const work = prefersWork ? events.filter(this.options.mayRelyOn).filter((event) => !isTimeEvent(event)) : []
    if (work.length > 0) return work
    for (let node = 0; node < cluster.nodes.length; node++) {
      if (!locals.canStep(state[node]!)) continue
      for (const timer of system.dueTimers(state[node]!, system.nowAt(state, node)))
        if (!this.options.ignoredTimers?.includes(cluster.timers.nameOf(timer))) events.push(timeoutEvent(node, timer))
    }
    // A tick that nothing can observe yet is left for later, which keeps a loop that ignores the clock finite.
    if (cluster.clock !== null && system.timeAt(state) >= cluster.clock.horizon && this.#isTimeRead(state, events))
      events.push(eventOf(EVENT.tick, 0))
    return events.filter(this.options.mayRelyOn)
  }

  /** Whether what is learnt about this state holds whatever the listing, so that it may be remembered. */
  isIndependentOfListing(state: State): boolean {
    return this.listing === undefined || openEntriesLeft(this.system, state).length === 0
  }

  /** Returns the number of alternatives of an event, or 0 if its handler fails. */
  alternativeCount(state: State, event: number): number {
    return this.#unlessFailing(() => this.system.alternativeCount(state, event)) ?? 0
  }

  /** Returns `undefined` if a handler or an observer fails. */
  after(state: State, { event, alternative }: ChosenEvent): State | undefined {
    const { system } = this
    return this.#unlessFailing(() => this.#resetBudgets(system.successor(state, event, alternative) as number[]))
  }

  /** Returns the state at the tick at which a waiting state has work again. Any other state is returned as it is. */
  skipIdleTicks(state: State): State {
    const { system } = this
    const { ignoredTimers = [], goalReadsTime } = this.options
    const time = system.timeAt(state)
    if (goalReadsTime() || !mayBeQuiescent(system, state)) return state
    const ticks = ticksUntilWork(system, state, ignoredTimers) ?? 0
    // Work that is due after one tick may be due now as well.
    return ticks > 1 ? system.withTime(state, time + ticks) : state
  }

  /** Yields `undefined` for an event that cannot be taken. */
  *successors(state: State): Iterable<State | undefined> {
    for (const event of this.events(state)) {
      const count = this.alternativeCount(state, event)
      if (count === 0) yield undefined
      for (let alternative = 0; alternative < count; alternative++) yield this.after(state, { event, alternative })
    }
  }

  #isListed(state: State, event: number): boolean {
    const { listing, system } = this
    return listing === undefined || kindOf(event) !== EVENT.invoke || isListedInvocation(system, state, event, listing)
  }

  #isTimeRead(state: State, events: readonly number[]): boolean {
    const { system } = this
    const later = system.withTime(state, system.timeAt(state) + 1)
    // The reaction of a handler that reads its clock has one id per reading.
    const readsClock = (event: number): boolean =>
      this.#unlessFailing(() => system.alternatives(state, event) !== system.alternatives(later, event)) ?? true
    return this.options.goalReadsTime() || events.some(readsClock) || keptDeliveries(system, state).some(readsClock)
  }

  #unlessFailing<T>(call: () => T): T | undefined {
    try {
      return call()
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      this.onError(error)
      return undefined
    }
  }

  #resetBudgets(state: number[]): State {
    for (const [slot, value] of this.#budgets) state[slot] = value
    if (this.system.ages !== undefined) state[this.system.at.ages] = NOTHING_AGED
    return state
  }
}

/** Whether an event stands for the passing of time, as opposed to work that is waiting to be done. */
export const isTimeEvent = (event: number): boolean => kindOf(event) === EVENT.timeout || kindOf(event) === EVENT.tick
