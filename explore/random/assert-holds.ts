/** Helpers for user tests that generate `schedules` with fast-check. */
import type { HistoryChecker } from '../../checkers/index.js'
import { checkOptionNames, knownName } from '../../kernel/base/index.js'
import {
  isHistoryProperty,
  isLiveness,
  isQuiescenceProperty,
  isReachability,
} from '../../kernel/base/property-kinds/index.js'
import { maskText } from '../../kernel/base/secrets/index.js'
import { type Run, replayEnabled, type ScheduledEvent, System } from '../../kernel/index.js'
import { EVENT_TYPES } from '../../kernel/system/index.js'
import { rememberSecretsOfProtocol } from '../../kernel/user-code/source/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { AnyProperty, Property } from '../../properties/kinds/index.js'
import { propertyTitle, recordTrace, renderTrace, type Trace, traceProperty } from '../../traces/index.js'
import { Judge, needsEveryPrefix } from '../judging/judge.js'
import { explain } from '../judging/recorded.js'
import {
  AnswerProbe,
  continueStall,
  endsInStall,
  isProvedStall,
  listedStall,
  stallTrace,
} from '../liveness/progress/index.js'
import {
  generatedDepthOf,
  knownProtocol,
  type RunView,
  SCHEDULE_OPTIONS,
  type ScheduleOptions,
  shrinkSourceOf,
} from '../walks/schedules.js'
import { unreachedEndOf } from './unreached-end.js'

/** Thrown when a run violates a property. The message draws the run up to the violation, and explains it. */
export class Violation extends Error {
  override readonly name = 'Violation'
  constructor(
    message: string,
    /** The step after which the property is violated; 0 is the initial state. */
    readonly step: number,
  ) {
    super(message)
  }
}

const RENDERING = { width: 100, ascii: false, color: false }

/** Judges memoise their results, so runs of the same system share one. */
const judges = new WeakMap<System, Judge>()

/** The runs for which `assertHolds` has found a violation. */
const violatingRuns = new WeakSet<Run>()

/** Why a run does not pass. The error is made on demand, because drawing a stall shrinks it first. */
interface Failure {
  readonly verdict: 'invalid' | 'unknown'
  toError(): Error
}

/**
 * Throws a `Violation` if the run violates one of the properties, whatever their options `only` and `expectation` say. It also
 * throws if a verdict is `unknown`. No finite run can violate a `sometimes` or a liveness property, so these are rejected.
 * `await fc.assert(fc.property(schedules(protocol), (run) => assertHolds(run, property)))`
 */
export function assertHolds(run: Run, property: Property<never>, ...others: readonly Property<never>[]): void {
  const judge = judges.get(run.system) ?? new Judge(run.system)
  judges.set(run.system, judge)
  let undecided: Failure | undefined
  for (const each of [property, ...others].map(violableProperty)) {
    const failure = failureOf(run, each, judge)
    if (failure?.verdict === 'invalid') {
      violatingRuns.add(run)
      throw errorOf(run, failure)
    }
    if (failure !== undefined && mayFailAsUndecided(run, each, judge)) undecided ??= failure
    // What a property reports about its own answers belongs to no one run, so it gives shrinking nothing to go by.
    const reservation = shrinkSourceOf(run) === undefined ? judge.undecidedReasonOf(each) : undefined
    if (reservation !== undefined) undecided ??= unknownFailure(each, reservation)
  }
  if (undecided !== undefined) throw errorOf(run, undecided)
}

function errorOf({ system }: Run, failure: Failure): Error {
  rememberSecretsOfProtocol(system.cluster.protocol)
  return failure.toError()
}

function violableProperty(given: Property<never>): AnyProperty {
  const known = given as unknown as AnyProperty
  if (typeof known?.kind !== 'string')
    throw new TypeError(`expected a property, as from always(…) or history(…), got ${describeValue(known)}`)
  if (isReachability(known))
    throw new TypeError(`expected a property that a run can violate, got the ${known.kind} '${known.name}'`)
  if (isLiveness(known))
    throw new TypeError(
      `expected a property that a run can violate, got the ${known.kind} '${known.name}': no run that ends can`,
    )
  return known
}

/**
 * fast-check shrinks to any candidate that throws. So an undecided candidate fails only in place of a run that was undecided too,
 * and a real failure stays one. Nothing passes by this: the test has already failed.
 */
function mayFailAsUndecided(run: Run, property: AnyProperty, judge: Judge): boolean {
  const source = shrinkSourceOf(run)
  // The source is judged here, since fast-check skips it when it replays a path.
  return (
    source === undefined || (!violatingRuns.has(source) && failureOf(source, property, judge)?.verdict === 'unknown')
  )
}

function failureOf(run: Run, property: AnyProperty, judge: Judge): Failure | undefined {
  const step = judge.failsAt(run, property)
  if (step !== undefined) return violation('invalid', step, () => violationTrace(run.prefix(step), property, judge))
  if (isHistoryProperty(property)) return undecidedHistory(run, property, property.checker, judge)
  if (!isQuiescenceProperty(property)) return undefined
  return endsInStall(run, property, judge) ? stallFailure(run, property, judge) : unjudgedEnd(run, property, judge)
}

/** As in `check`, a history that only awaits an answer passes if its run can go on to one that does. */
function undecidedHistory(run: Run, property: AnyProperty, checker: HistoryChecker, judge: Judge): Failure | undefined {
  const answers = new AnswerProbe(judge, checker)
  for (const state of needsEveryPrefix(checker) ? run.states : [run.last]) {
    const reason = answers.undecidedReason(state)
    if (reason !== undefined) return unknownFailure(property, reason)
  }
  return undefined
}

/**
 * A `finally` is judged only in a quiescent state, so a run that ends with work left says nothing about it. As in `check`, such
 * a run is continued without further faults, and must be able to reach an end in which the property holds. This one cannot.
 */
function stallFailure(run: Run, property: AnyProperty, judge: Judge): Failure | undefined {
  const stall = continueStall(listedStall(run, property), property)
  // If a generated run could reach the violating end by itself, the failure is left to such a run. Otherwise fast-check would
  // shrink every counterexample to a prefix that stops before the violation.
  if (stall.endsViolated && stall.run.length <= generatedDepthOf(run.system)) {
    const withinBounds = replayEnabled(run.system, stall.run.schedule())
    if (judge.failsAt(withinBounds, property) !== undefined) return undefined
  }
  return violation(isProvedStall(stall) ? 'invalid' : 'unknown', run.length, () =>
    stallTrace(run, property, { modelFile: null, seed: null, run: null }),
  )
}

/** A run can finish well if the property holds while only timers are left. If no run gets further, that must not be the only test. */
function unjudgedEnd(run: Run, property: AnyProperty, judge: Judge): Failure | undefined {
  const end = unreachedEndOf(run, property, judge)
  if (end === undefined) return undefined
  if (end.type === 'too-distant')
    return unknownFailure(
      property,
      'no run becomes quiescent within the depth and the bounds, and beyond them only ends that violate it were found',
    )
  const { stall } = end
  const drawn = (): Trace =>
    stall.endsViolated
      ? violationTrace(stall.run, property, new Judge(stall.run.system))
      : stallTrace(stall.run, property, { modelFile: null, seed: null, run: null })
  const preface =
    'No run becomes quiescent within the depth and the bounds, so this one was continued without further faults.'
  return violation('invalid', run.length, drawn, preface)
}

const violationTrace = (failing: Run, property: AnyProperty, judge: Judge): Trace =>
  recordTrace(failing, {
    modelFile: null,
    property: traceProperty(property),
    minimality: 'unshrunk',
    origin: { seed: null, run: null, steps: failing.length, isFromTest: true },
    ...explain(failing, property, judge),
  })

const violation = (verdict: Failure['verdict'], step: number, trace: () => Trace, preface = ''): Failure => ({
  verdict,
  toError: () => new Violation(`${preface}\n${renderTrace(trace(), RENDERING)}`, step),
})

const unknownFailure = (property: AnyProperty, reason: string): Failure => ({
  verdict: 'unknown',
  toError: () => new Error(maskText(`the verdict on '${propertyTitle(property)}' is unknown: ${reason}`)),
})

/**
 * Replays a schedule: the result of `run.schedule()`, or the events of a trace file. Events that are not enabled, for
 * example because the model has changed, are skipped.
 */
export function runOf<P extends { readonly name: string }>(
  protocol: P,
  schedule: readonly ScheduledEvent[],
  options: Omit<ScheduleOptions, 'depth' | 'scheduler'> = {},
): Run<RunView<P>> {
  // It takes the options that the schedule was generated with.
  checkOptionNames('runOf', options, SCHEDULE_OPTIONS)
  for (const { type } of schedule) knownName('type of event', type, EVENT_TYPES)
  return replayEnabled(new System(knownProtocol(protocol), options), schedule) as Run<RunView<P>>
}
