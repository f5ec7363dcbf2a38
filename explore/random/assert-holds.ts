/** Helpers for user tests that generate `schedules` with fast-check. */
import { checkOptionNames, knownName } from '../../kernel/base/index.js'
import { isLiveness, isQuiescenceProperty, isReachability } from '../../kernel/base/property-kinds/index.js'
import { type Run, replayEnabled, type ScheduledEvent, System } from '../../kernel/index.js'
import { EVENT_TYPES } from '../../kernel/system/index.js'
import { rememberSecretsOfProtocol } from '../../kernel/user-code/source/index.js'
import { describeValue } from '../../kernel/value/index.js'
import type { AnyProperty, Property } from '../../properties/index.js'
import { recordTrace, renderTrace, traceProperty } from '../../traces/index.js'
import { Judge } from '../judging/judge.js'
import { explain } from '../judging/recorded.js'
import { continueStall, endsInStall, listedStall, stallTrace } from '../liveness/progress/index.js'
import {
  generatedDepthOf,
  knownProtocol,
  type RunView,
  SCHEDULE_OPTIONS,
  type ScheduleOptions,
} from '../walks/schedules.js'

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

/**
 * Throws a `Violation` if the run violates one of the properties, whatever their options `only` and `expectation` say. No finite
 * run can violate a `sometimes` or a liveness property, so these are rejected.
 * `await fc.assert(fc.property(schedules(protocol), (run) => assertHolds(run, property)))`
 */
export function assertHolds(run: Run, property: Property<never>, ...others: readonly Property<never>[]): void {
  for (const each of [property, ...others]) assertOneHolds(run, each as unknown as AnyProperty)
}

function assertOneHolds(run: Run, known: AnyProperty): void {
  if (typeof known?.kind !== 'string')
    throw new TypeError(`expected a property, as from always(…) or history(…), got ${describeValue(known)}`)
  if (isReachability(known))
    throw new TypeError(`expected a property that a run can violate, got the ${known.kind} '${known.name}'`)
  if (isLiveness(known))
    throw new TypeError(
      `expected a property that a run can violate, got the ${known.kind} '${known.name}': no run that ends can`,
    )
  const judge = judges.get(run.system) ?? new Judge(run.system)
  judges.set(run.system, judge)
  const step = judge.failsAt(run, known)
  if (step === undefined) {
    if (isQuiescenceProperty(known)) assertCanFinish(run, known, judge)
    return
  }
  rememberSecretsOfProtocol(run.system.cluster.protocol)
  const failing = run.prefix(step)
  const trace = recordTrace(failing, {
    modelFile: null,
    property: traceProperty(known),
    minimality: 'unshrunk',
    origin: { seed: null, run: null, steps: step, isFromTest: true },
    ...explain(failing, known, judge),
  })
  throw new Violation(`\n${renderTrace(trace, RENDERING)}`, step)
}

/**
 * A `finally` is judged only in a quiescent state, so a run that ends with work left says nothing about it. As in `check`, such
 * a run is continued without further faults, and must be able to reach an end in which the property holds.
 */
function assertCanFinish(run: Run, property: AnyProperty, judge: Judge): void {
  if (!endsInStall(run, property, judge)) return
  const { run: continued, endsViolated } = continueStall(listedStall(run, property), property)
  // If a generated run could reach the violating end by itself, the failure is left to such a run. Otherwise fast-check would
  // shrink every counterexample to a prefix that stops before the violation.
  if (endsViolated && continued.length <= generatedDepthOf(run.system)) {
    const withinBounds = replayEnabled(run.system, continued.schedule())
    if (judge.failsAt(withinBounds, property) !== undefined) return
  }
  rememberSecretsOfProtocol(run.system.cluster.protocol)
  const trace = stallTrace(run, property, { modelFile: null, seed: null, run: null })
  throw new Violation(`\n${renderTrace(trace, RENDERING)}`, run.length)
}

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
