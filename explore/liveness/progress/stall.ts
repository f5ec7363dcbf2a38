/** A stall is a reachable state from which no progress was found. This builds the run that shows one. */
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { isLiveness, isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, isQuiescent, kindOf, Run, replayExactly, timerOf } from '../../../kernel/index.js'
import { listedRun, ticksUntilWork, undecidedWaitIn } from '../../../kernel/internal.js'
import { wideAlternatives } from '../../../kernel/system/draws/index.js'
import { TIME_MAX, tickOf } from '../../../kernel/system/time/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { shrinkRun } from '../../../traces/index.js'
import { Judge } from '../../judging/judge.js'
import { isTimeEvent } from '../../state-space/continuation.js'
import { type LassoRun, withoutTimeoutBound } from '../graph/concretise.js'
import { lassoFlaw } from '../graph/lasso-run.js'
import { hasObligation, mayRelyOn, progressGoal, terminationGoal, weakestGoal } from './goal.js'
import { listingsFrom } from './listings.js'
import { type ProbeEffort, ProgressProbe } from './probe.js'
import { StateSet } from './state-set.js'
import { WideAllowance } from './wide-allowance.js'

export interface Stall {
  /** The steps to the stalled state, followed by some of its fault-free continuation. Timeouts are unlimited. */
  readonly run: Run
  /** The number of steps to the stalled state. */
  readonly stalledAt: number
  /** Present if the stall is proved to be a violation: the steps after this one repeat forever. */
  readonly cycleStart?: number
  /** Present if the stall is proved to be a violation in another way: the run ends quiescent, and violates a `finally`. */
  readonly endsViolated?: true
  /** Present if the run ends in an undecided wait, which this describes. */
  readonly wait?: string
}

export const isProvedStall = ({ cycleStart, endsViolated }: Stall): boolean =>
  cycleStart !== undefined || endsViolated === true

/** Maximum steps of the continuation in which a state must recur. */
const LASSO_STEPS_MAX = 500
/** Steps of the continuation that are shown if none does. */
const SHOWN_STEPS = 4
/** Time passes at the latest after this many other steps, so that an endless exchange does not starve the timers. */
const WORK_STEPS_MAX = 16
/** Maximum number of deadlines beyond the horizon that a counterexample waits for. */
const DEADLINES_MAX = 8
/** Each workload with an unproved stall costs a probe of full length, so only this many are tried in the hope of a proof. */
const UNPROVED_WORKLOADS_MAX = 4

/** Whether the run ends in a stalled state. For a `finally`, an undecided wait is one. */
export const endsInStall = (run: Run, property: AnyProperty, judge: Judge): boolean =>
  (isQuiescenceProperty(property) && undecidedWaitIn(run.system, run.last) !== undefined) ||
  stallTest(property, judge, 'full')(run)

function stallTest(
  property: AnyProperty,
  judge: Judge,
  effort: ProbeEffort,
  goalOf = progressGoal,
): (run: Run) => boolean {
  const probe = new ProgressProbe(judge, goalOf([property]), effort)
  return (run) => hasObligation(run, property, judge) && probe.probe(run.last) !== 'reachable'
}

/** Like `endsInStall` for many runs, except that a run may also finish in a quiescent state that violates a `finally`. */
export function nonTerminationTest(property: AnyProperty, judge: Judge, effort: ProbeEffort): (run: Run) => boolean {
  return stallTest(property, judge, effort, terminationGoal)
}

/** Moves a run of an open workload to a listed one in which it is stalled, if possible one in which that can be proved. */
export function listedStall(run: Run, property: AnyProperty): Run {
  if (!run.system.cluster.isOpen) return run
  const system = run.system.copy()
  const { last } = replayExactly(system, run.schedule()).run
  const probe = new ProgressProbe(new Judge(system), progressGoal([property]))
  const unproved: Run[] = []
  for (const listing of listingsFrom(system, last, 'all')) {
    if (probe.probeIn(last, listing) === 'reachable') continue
    const listed = listedRun(run, listing)
    if (isProvedStall(continueStall(listed, property))) return listed
    if (unproved.push(listed) === UNPROVED_WORKLOADS_MAX) break
  }
  return unproved[0] ?? listedRun(run)
}

/** The result has tables of its own, so that extending it does not affect the search. */
function withUnlimitedTimeouts(run: Run): Run {
  const system = withoutTimeoutBound(run.system)
  const isShared = system === run.system && system.cluster.protocol.definition.runtime === undefined
  return replayExactly(isShared ? system.copy() : system, run.schedule()).run
}

/** Continues a run that ends in a stalled state, and tries to prove the violation. */
export function continueStall(stem: Run, property: AnyProperty): Stall {
  const run = withUnlimitedTimeouts(stem)
  const stalledAt = run.length
  const cycleStart = catchModelError(() => closeCycle(run, property))
  const failsAt = isQuiescenceProperty(property) && catchModelError(() => new Judge(run.system).failsAt(run, property))
  if (typeof failsAt === 'number') return { run: run.prefix(failsAt), stalledAt, endsViolated: true }
  if (typeof cycleStart === 'number') return { run, stalledAt, cycleStart }
  const later = catchModelError(() => violateAfterDeadlines(run.prefix(stalledAt), property))
  if (later instanceof Run) return { run: later, stalledAt, endsViolated: true }
  return { run: run.prefix(stalledAt + SHOWN_STEPS), stalledAt }
}

/** Extends a run past the horizon until it has no work left, and returns it if it then violates a `finally`. */
function violateAfterDeadlines(stem: Run, property: AnyProperty): Run | undefined {
  const { cluster } = stem.system
  // A program has the horizon built in.
  const hasProgram = cluster.nodes.some(({ definition }) => definition.runtime !== undefined)
  if (cluster.clock === null || hasProgram || !isQuiescenceProperty(property)) return undefined
  const ignored = new Judge(stem.system).ignoredTimersOf(property)
  for (let run = stem, deadlines = 0; deadlines <= DEADLINES_MAX; deadlines++) {
    if (!new RoundRobin(run, property, ignored).settle()) return undefined
    const { system, states, last } = run
    const schedule = run.schedule().filter((_, i) => states[i]!.join() !== states[i + 1]!.join())
    if (new Judge(system).failsAt(run, property) !== undefined) return replayExactly(system, schedule).run
    const ticks = ticksUntilWork(system, last, ignored)
    if (ticks === undefined || system.timeAt(last) + ticks > TIME_MAX) return undefined
    run = replayExactly(system.copyUntil(system.timeAt(last) + ticks), [...schedule, tickOf(ticks)]).run
  }
  return undefined
}

/** Like `continueStall`, after removing the steps that the stall does not need. */
export function shrinkStall(found: Run, property: AnyProperty, shouldStop: () => boolean = () => false): Stall {
  const stem = withUnlimitedTimeouts(found)
  const judge = new Judge(stem.system)
  const seemsStalled = stallTest(property, judge, 'quick')
  const original = continueStall(stem, property)
  if (!seemsStalled(stem)) return original
  const allowance = new WideAllowance(stem.system)
  const shrunk = shrinkStem(stem, seemsStalled, () => allowance.isSpent || shouldStop())
  // The quick probe may mistake slow progress for none.
  if (!endsInStall(shrunk, property, judge)) return original
  const stall = continueStall(shrunk, property)
  return !isProvedStall(stall) && isProvedStall(original) ? original : stall
}

function shrinkStem(stem: Run, isStalled: (run: Run) => boolean, shouldStop: () => boolean): Run {
  let [low, high] = [0, stem.length]
  // Between faults a stall persists, so bisection finds a step at which it begins.
  while (low < high) {
    const middle = (low + high) >> 1
    if (isStalled(stem.prefix(middle))) high = middle
    else low = middle + 1
  }
  if (high === 0) return stem.prefix(0)
  // A probe remembers the states from which it has reached the goal, so a later call can withdraw the answer of an earlier one.
  if (!isStalled(stem.prefix(high))) return stem
  return shrinkRun(stem.prefix(high), (run) => (isStalled(run) ? run.length : undefined), { shouldStop }).run
}

/** Extends the run by fair, fault-free steps until it is a violating lasso. Returns the length of its stem. */
function closeCycle(run: Run, property: AnyProperty): number | undefined {
  const judge = new Judge(run.system)
  const scheduler = new RoundRobin(run, property, judge.ignoredTimersOf(property))
  const states = new StateSet(run.system)
  const firstVisits: number[] = []
  for (let steps = 0; steps <= LASSO_STEPS_MAX; steps++) {
    const index = states.indexOf(run.last)
    firstVisits[index] ??= run.length
    const start = firstVisits[index]
    const event = scheduler.next()
    if (start < run.length || event === undefined) {
      if (endlessRunFlaw({ run, start }, property, judge) === undefined) return start
      // A later pass may make the cycle fair, but it cannot change what is reachable from it.
      if (event === undefined || !isLiveness(property)) return undefined
    }
    scheduler.take(event)
  }
  return undefined
}

/**
 * Returns why the lasso does not violate the property, if so. It violates a `finally` if, without further faults, no state
 * that is quiescent or satisfies the property can be reached from its cycle.
 */
export function endlessRunFlaw(lasso: LassoRun, property: AnyProperty, judge: Judge): string | undefined {
  if (isLiveness(property)) return lassoFlaw(lasso, property, judge)
  const { run, start } = lasso
  const states = new StateSet(run.system)
  states.add(run.last)
  if (!states.has(run.states[start]!)) return `the state after step ${run.length} is not the one after step ${start}`
  const result = new ProgressProbe(judge, weakestGoal(property), 'normal').probe(run.last)
  return result === 'unreachable' ? undefined : `after step ${start} it may still hold, or the run become quiescent`
}

/** Takes the enabled step or recovery that was taken least recently, and each of its alternatives in turn. */
class RoundRobin {
  readonly #taken = new Map<number, { readonly at: number; readonly count: number }>()
  #workSteps = 0

  constructor(
    readonly run: Run,
    readonly property: AnyProperty,
    readonly ignoredTimers: readonly string[],
  ) {}

  next(): number | undefined {
    const steps: number[] = []
    const faults: number[] = []
    this.run.system.enabled(this.run.last, steps, faults)
    const isIgnored = (event: number): boolean =>
      kindOf(event) === EVENT.timeout &&
      this.ignoredTimers.includes(this.run.system.cluster.timers.nameOf(timerOf(event)))
    const possible = [...faults.filter(isRecovery), ...steps.filter((event) => !isIgnored(event))]
    const events = possible.filter((event) => mayRelyOn(this.property, this.run.system, event))
    const preferred = events.filter((event) => isTimeEvent(event) === this.#workSteps >= WORK_STEPS_MAX)
    const takenAt = (event: number): number => this.#taken.get(event)?.at ?? -1
    return (preferred.length > 0 ? preferred : events).sort((a, b) => takenAt(a) - takenAt(b))[0]
  }

  /** Takes steps until the run is quiescent, and returns whether it got there. */
  settle(): boolean {
    const { run } = this
    for (let steps = 0; !isQuiescent(run.system, run.last, this.ignoredTimers); steps++) {
      const event = this.next()
      if (event === undefined || steps === LASSO_STEPS_MAX) return false
      this.take(event)
    }
    return true
  }

  take(event: number): void {
    const { run } = this
    const count = this.#taken.get(event)?.count ?? 0
    this.#taken.set(event, { at: run.length, count: count + 1 })
    this.#workSteps = isTimeEvent(event) ? 0 : this.#workSteps + 1
    const sample = wideAlternatives(run.system, run.last, event)
    const index = count % (sample?.length ?? run.system.alternativeCount(run.last, event))
    run.take({ event, alternative: sample?.[index] ?? index })
  }
}

export const isRecovery = (event: number): boolean => KINDS[kindOf(event)]!.isRecovery
