/**
 * Enumerates the serial runs of a system: without faults, and with each operation invoked only when no other is pending
 * and no message is in flight. Everything else remains a choice: the replica, the order of messages within an
 * operation, and timers, except that a timer from earlier work does not interrupt later work. Runs that deviate less from a default schedule come first.
 */

import type { HistoryEvent } from '../../../checkers/history/index.js'
import {
  EVENT,
  eventOf,
  isQuiescent,
  kindOf,
  nodeOf,
  operandOf,
  type State,
  type System,
} from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import { clientWord } from '../../../kernel/system/index.js'
import { requestsOf } from './requests.js'

export interface EndedOperation {
  readonly operation: WorkloadOperation
  readonly end: HistoryEvent
}

/** Selects the orders to run. */
export interface OrderPlan {
  candidates(done: readonly EndedOperation[]): readonly WorkloadOperation[]
  /** Asked between operations, about a run that has ended at least one. */
  accepts(run: SerialRun): boolean
  isComplete(done: readonly EndedOperation[]): boolean
}

/** What may happen although the run could go on without it. */
export interface TimeAllowance {
  /** Firings of the timers of the nodes in `counted`, apart from those without a delay. */
  readonly countedTimers: number
  readonly counted: ReadonlySet<number>
  readonly timers: number
  /** The latest tick. */
  readonly time: number
}

export const NO_EARLY_TIMERS: TimeAllowance = { countedTimers: 0, counted: new Set(), timers: 0, time: 0 }

export interface SerialRun {
  readonly state: State
  readonly done: readonly EndedOperation[]
  /** Whether an operation left messages in flight, or new timers. */
  readonly hasBackgroundWork: boolean
  /** Whether a key expired before the last operation ended, although there is no clock. */
  readonly hasUntimedExpiry: boolean
  /** Whether a timer has fired that the run did not need. */
  readonly hasEarlyTimer: boolean
  readonly lastStep: SerialStep | undefined
}

/** Names a step without the ids of its system, so that an equal system with other values can repeat it. */
interface SerialStep {
  readonly label: string
  readonly alternative: number
  /** The label of a timeout's alternative. With another clock, deadlines are listed in another order. */
  readonly choice: string | undefined
  /** The number of steps up to this one. */
  readonly count: number
  readonly previous: SerialStep | undefined
}

/** How a repetition differs from its original. */
export interface RunVariation {
  /** Called before each step, with the number of earlier ones. */
  beginStep(count: number): void
  /** Returns the state in which to invoke the operation. */
  beginOperation(state: State, operation: WorkloadOperation): State
}

interface PartialRun extends SerialRun {
  readonly pending?: WorkloadOperation | undefined
  readonly allowance: TimeAllowance
  /** The timers and ticks since the last invocation without which nothing could happen. */
  readonly waits: number
  readonly hasExpired: boolean
  /** The timers that were pending when the current operation or job began. */
  readonly olderTimers: readonly string[]
}

/** What the search must know about the timers of nodes. A program's timer is named by its node and its id. */
export interface TimerFacts {
  /** Whether a timeout of this node has deleted data. */
  isExpiry(node: number, before: State, after: State): boolean
  pendingIn(state: State): readonly string[]
  firedAt(node: number, after: State): string
}

/** Why some serial runs are missing. */
export type SerialGap =
  { readonly kind: 'states' } | { readonly kind: 'stuck'; readonly operation: WorkloadOperation | undefined }

const WAITS_MAX = 200
/** Until then, a wait prefers the timers of programs to ticks and to the timeouts of stores. */
const PREFERRED_WAITS = 20
/** The client words of later incarnations differ by this. Each operation gets its own, and so its own process. */
const INCARNATION = clientWord.abandon(0) - clientWord.end(0)

const INVOCATION = 'invoke'

const isTimed = (event: number): boolean => kindOf(event) === EVENT.timeout || kindOf(event) === EVENT.tick

export class SerialRuns {
  constructor(
    readonly system: System,
    private readonly statesMax: number,
    private readonly timers: TimerFacts,
  ) {}

  /** Yields the quiescent runs that the plan selects, and returns the first gap. The order depends only on the arguments. */
  *search(plan: OrderPlan, allowance: TimeAllowance): Generator<SerialRun, SerialGap | undefined> {
    const seen = new Set<string>()
    let gap: SerialGap | undefined
    let level: PartialRun[] = [this.begin(this.system.initial, allowance)]
    // Deviations are kept as functions, so that a search that ends early never takes their steps.
    const deviations: (() => PartialRun | undefined)[] = []
    for (let next = 0; level.length > 0 || next < deviations.length;) {
      const run = level.pop() ?? deviations[next++]!()
      if (run === undefined) continue
      const key = this.keyOf(run)
      if (seen.has(key) || (run.pending === undefined && run.done.length > 0 && !plan.accepts(run))) continue
      if (seen.add(key).size > this.statesMax) return { kind: 'states' }
      const { isQuiescent, isStuck, defaults, others } = this.choicesOf(run, plan)
      if (isQuiescent) yield run
      if (isStuck) gap ??= { kind: 'stuck', operation: run.pending }
      deviations.push(...others)
      level = [...level, ...defaults.map((take) => take()).reverse()]
    }
    return gap
  }

  /** The run with the default schedule, or the nearest one that ends. */
  first(plan: OrderPlan): SerialRun | undefined {
    const [run] = this.search(plan, NO_EARLY_TIMERS)
    return run
  }

  /**
   * Takes the steps of a run of an equal system for as long as they are possible, and then those of the default schedule,
   * until the same operations have ended and the nodes rest. It never goes back. Returns `undefined` if it gets stuck.
   */
  repeat({ done, lastStep }: SerialRun, start: State, variation: RunVariation): SerialRun | undefined {
    const order = done.map(({ operation: { client, position } }) => requestsOf(this.system)[client]![position]!)
    let script: SerialStep[] = []
    for (let step = lastStep; step !== undefined; step = step.previous) script.push(step)
    let run: PartialRun | undefined = this.begin(start, NO_EARLY_TIMERS)
    for (let count = 0; run !== undefined && count < this.statesMax + (lastStep?.count ?? 0); count++) {
      variation.beginStep(count)
      const step: SerialStep | undefined = script.pop()
      const operation: WorkloadOperation | undefined = order[run.done.length]
      const isIdle: boolean = run.pending === undefined && this.eventsOf(run.state).every(isTimed)
      if (isIdle && operation === undefined && step === undefined) return run
      const invokes: boolean = isIdle && operation !== undefined && (step?.label.startsWith(INVOCATION) ?? true)
      if (invokes) run = { ...run, state: variation.beginOperation(run.state, operation!) }
      const repeated: PartialRun | undefined = step && this.takeAgain(invokes ? this.ready(run, operation!) : run, step)
      if (repeated === undefined) script = []
      if (repeated === undefined && isIdle && operation === undefined) return run
      run = repeated ?? this.choicesOf(run, planOfOrder(order)).defaults[0]?.()
    }
    return undefined
  }

  private takeAgain(run: PartialRun, { label, alternative: original, choice }: SerialStep): PartialRun | undefined {
    const ticks = this.system.cluster.clock === null ? [] : [eventOf(EVENT.tick, 0)]
    const events = [...this.eventsOf(run.state, label.startsWith(INVOCATION)), ...ticks]
    const event = events.find((each) => this.labelOf(each) === label)
    if (event === undefined) return undefined
    const choices = this.timeoutChoicesOf(run.state, event)
    const alternative = choices[original] === choice || !choices.includes(choice) ? original : choices.indexOf(choice)
    return alternative < this.system.alternativeCount(run.state, event) ? this.take(run, event, alternative) : undefined
  }

  private timeoutChoicesOf(state: State, event: number): (string | undefined)[] {
    const { system } = this
    const first = kindOf(event) === EVENT.timeout ? system.alternatives(state, event) : -1
    const length = first < 0 ? 0 : system.reactions.countFrom(first)
    return Array.from({ length }, (_, i) => system.reactions.choiceAt(first, i) ?? undefined)
  }

  private labelOf(event: number): string {
    if (kindOf(event) !== EVENT.deliver) return `${kindOf(event) === EVENT.invoke ? INVOCATION : 'event'} ${event}`
    const { messages } = this.system
    const envelope = operandOf(event)
    const { type, $call, $connection, $sequence } = messages.receivedForm(envelope) as Record<string, unknown>
    return [messages.senderOf(envelope), messages.receiverOf(envelope), type, $call, $connection, $sequence].join()
  }

  private begin(start: State, allowance: TimeAllowance): PartialRun {
    const flags = { hasBackgroundWork: false, hasUntimedExpiry: false, hasExpired: false, hasEarlyTimer: false }
    const [state, olderTimers] = [this.normalise(start), this.timers.pendingIn(start)]
    return { state, done: [], lastStep: undefined, allowance, waits: 0, olderTimers, ...flags }
  }

  private ready(run: PartialRun, operation: WorkloadOperation): PartialRun {
    return { ...run, state: this.withNext(run.state, operation, run.done.length), pending: operation, waits: 0 }
  }

  private choicesOf(run: PartialRun, plan: OrderPlan) {
    const { system } = this
    const { state, pending, done, waits } = run
    const events = this.eventsOf(state)
    const takes = (from: PartialRun, event: number) =>
      Array.from({ length: system.alternativeCount(from.state, event) }, (_, i) => () => this.take(from, event, i))
    const timed = events.filter(isTimed)
    const steps = events.filter((event) => !isTimed(event)).flatMap((event) => takes(run, event))
    const isIdle = steps.length === 0 && pending === undefined
    const from = isIdle ? { ...run, olderTimers: this.timers.pendingIn(state) } : run
    const early = timed.flatMap((event) => this.earlyOptions(from, event, steps.length > 0))
    if (steps.length > 0) return { defaults: steps.slice(0, 1), others: [...steps.slice(1), ...early] }

    const invocations = (pending === undefined ? plan.candidates(done) : []).map((operation) => {
      const ready = this.ready(from, operation)
      return this.eventsOf(ready.state, true).flatMap((event) => takes(ready, event))
    })
    const isComplete = pending === undefined && plan.isComplete(done)
    const isAtRest = isComplete && isQuiescent(system, state)
    const mustWait = pending !== undefined || isComplete !== isAtRest || invocations.some(({ length }) => length === 0)
    const awaited = mustWait && waits < WAITS_MAX ? this.awaitedEvent(timed, waits) : undefined
    const groups =
      awaited === undefined ? invocations : [...invocations, takes({ ...from, waits: waits + 1 }, awaited).slice(0, 1)]
    return {
      isQuiescent: isAtRest,
      isStuck: mustWait && awaited === undefined,
      defaults: groups.flatMap((group) => group.slice(0, 1)),
      others: [...groups.flatMap((group) => group.slice(1)), ...early],
    }
  }

  /** Only the client that `withNext` has prepared can invoke. */
  private eventsOf(state: State, isInvocation = false): number[] {
    const steps: number[] = []
    this.system.enabled(state, steps, [])
    return steps.filter((event) => (kindOf(event) === EVENT.invoke) === isInvocation)
  }

  /** Takes turns, so that a poll cannot starve the timer for which the run waits. Such a tick may pass the horizon. */
  private awaitedEvent(timed: readonly number[], waits: number): number | undefined {
    const { nodes, clock } = this.system.cluster
    const timers = timed.filter((event) => kindOf(event) === EVENT.timeout)
    const ofPrograms = timers.filter((event) => {
      const { runtime } = nodes[nodeOf(event)]!.definition
      return runtime !== undefined && !runtime.isServer
    })
    const ticks = clock === null || (timers.length > 0 && waits < PREFERRED_WAITS) ? [] : [eventOf(EVENT.tick, 0)]
    const events = ofPrograms.length > 0 && waits < PREFERRED_WAITS ? ofPrograms : [...timers, ...ticks]
    return events[waits % events.length]
  }

  /** The ways to take a tick or a timeout that the run does not need. One gives `undefined` if it proves not to be allowed. */
  private earlyOptions(run: PartialRun, event: number, isBusy: boolean): (() => PartialRun | undefined)[] {
    const { system, timers } = this
    const { state, allowance, olderTimers } = run
    if (kindOf(event) === EVENT.tick)
      return system.timeAt(state) < allowance.time ? [() => this.take(run, event, 0)] : []
    const node = nodeOf(event)
    const isCounted = allowance.counted.has(node)
    if (allowance.timers === 0 || (isCounted && allowance.countedTimers === 0)) return []
    return Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => () => {
      const after = this.take(run, event, alternative)
      const fired = timers.firedAt(node, after.state)
      const countedTimers = allowance.countedTimers - Number(isCounted)
      if (countedTimers < 0 || (isBusy && olderTimers.includes(fired))) return undefined
      return { ...after, hasEarlyTimer: true, allowance: { ...allowance, countedTimers, timers: allowance.timers - 1 } }
    })
  }

  private take(before: PartialRun, event: number, alternative: number): PartialRun {
    const { system } = this
    const previous = before.lastStep
    const choice = this.timeoutChoicesOf(before.state, event)[alternative]
    const lastStep = { label: this.labelOf(event), alternative, choice, count: (previous?.count ?? 0) + 1, previous }
    const run = { ...before, lastStep }
    const { at, cluster } = system
    const { pending, done } = run
    const state = this.normalise(system.successor(run.state, event, alternative))
    const isUntimed = kindOf(event) === EVENT.timeout && cluster.clock === null
    const hasExpired = run.hasExpired || (isUntimed && this.timers.isExpiry(nodeOf(event), run.state, state))
    if (pending === undefined || clientWord.isPending(state[at.clients + pending.client]!))
      return { ...run, state, hasExpired }
    const process = pending.client + done.length * cluster.clients.length
    const end = system.histories.eventsOf(state[at.history]!).findLast((each) => each.process === process)!
    const hasNewTimer = this.timers.pendingIn(state).some((timer) => !run.olderTimers.includes(timer))
    return {
      ...run,
      state: this.normalise(state),
      pending: undefined,
      done: [...done, { operation: pending, end }],
      hasBackgroundWork: run.hasBackgroundWork || state.length > at.network || hasNewTimer,
      hasUntimedExpiry: hasExpired,
      hasExpired,
    }
  }

  /** Lifts the bound on timeouts, which the allowance replaces, and lets every client that is not waiting be finished. */
  private normalise(given: State): State {
    const { at, cluster } = this.system
    const state = [...given]
    if (at.budgets.timeout >= 0) state[at.budgets.timeout] = 1
    for (const [client, { length }] of cluster.clients.entries())
      if (!clientWord.isPending(state[at.clients + client]!)) state[at.clients + client] = length
    return state
  }

  private withNext(state: State, { client, position }: WorkloadOperation, count: number): State {
    return state.with(this.system.at.clients + client, position + count * INCARNATION)
  }

  private keyOf({ state, done, allowance, hasExpired, hasUntimedExpiry, waits, olderTimers }: PartialRun): string {
    const { at, cluster } = this.system
    const network = cluster.fifo ? state.slice(at.network) : state.slice(at.network).sort()
    const limits = [allowance.timers, allowance.countedTimers, waits, hasExpired, hasUntimedExpiry, olderTimers]
    return `${state.slice(0, at.network)} ${network} ${done.map(({ operation }) => operation.id)} ${limits}`
  }
}

/** Runs exactly these operations, in this order. */
export const planOfOrder = (order: readonly WorkloadOperation[]): OrderPlan => ({
  candidates: ({ length }) => order.slice(length, length + 1),
  accepts: () => true,
  isComplete: ({ length }) => length === order.length,
})
