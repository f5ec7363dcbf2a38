/**
 * Runs the searches of one target, and turns a failed assertion into a counterexample.
 *
 * An assertion in the user's code fails by throwing, so it ends a search like any other error of the model. But it is a
 * violation, and the user needs the run that leads to it. So this file wraps everything that may throw one: the
 * scripts, the search itself, and the searches past the clock's horizon. It then has a worker reproduce the failure,
 * and reports the trace under the property `assertions hold`. If that does not succeed, the failure stays an error.
 */
import { exhaustVerdictOf, type SearchReport } from '../../explore/exhaustive/index.js'
import { PROOF_STATES } from '../../explore/index.js'
import { failedAssertionOf } from '../../kernel/vocabulary/assertions/index.js'
import { ASSERTIONS_HOLD } from '../../properties/internal.js'
import { summariseTarget } from '../check/target-outcome.js'
import { traceAssertion, withAssertionVerdict } from '../counterexamples/assertions.js'
import { expected, hasOnlyScripts } from '../loading/targets.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { withLaterHorizons } from './deadlines.js'
import type { SearchPlan } from './plan.js'
import { withScripts } from './scripts.js'
import { type ExhaustOutcome, exhaustTarget } from './search.js'

export async function exhaustWithAssertions(
  pool: WorkerPool,
  plan: SearchPlan,
  stop: Stop,
  onProgress: (report: SearchReport) => void,
): Promise<ExhaustOutcome> {
  const begin = performance.now()
  /** The latest progress report. If the search throws, this is all that is known of the states that it has judged. */
  let last: SearchReport | undefined
  let thrown: unknown
  const search = async (): Promise<ExhaustOutcome> => {
    if (hasOnlyScripts(plan.target)) return unsearchedOutcome(plan, undefined, begin)
    const declared = await exhaustTarget(pool, plan, stop, (report) => {
      last = report
      onProgress(report)
    })
    return withLaterHorizons(pool, plan, declared, stop)
  }
  const outcome = await withScripts({ pool, stop }, plan, search).catch((error: unknown) => {
    thrown = error
    const failedAssertion = failedAssertionOf(error)
    if (failedAssertion === undefined) throw error
    return unsearchedOutcome(plan, last && { ...last, end: 'stop', failedAssertion }, begin)
  })
  const { target, report } = outcome
  // A search that has already found a violation does not throw, but returns the failed assertion in its report.
  const failed = report?.failedAssertion ?? failedAssertionOf(thrown)
  const options = { faults: plan.faults, proofStates: PROOF_STATES, origin: { seed: null, run: null } }
  const trace = await traceAssertion(pool, target, failed, options, stop)
  if (trace === undefined && thrown !== undefined) throw thrown
  if (trace === undefined) return outcome
  const properties = withAssertionVerdict(target, outcome.properties, { length: trace.steps.length })
  // The failure is now reported as a violation, and must not appear as an error too.
  const { error: _, ...rest } = report ?? {}
  return {
    ...outcome,
    ...summariseTarget(target, properties),
    report: report && (rest as SearchReport),
    properties,
    counterexamples: new Map([[ASSERTIONS_HOLD, trace], ...outcome.counterexamples]),
    interrupted: undefined,
  }
}

/**
 * The outcome of a search that returned no result, because it threw a failed assertion, or because the target has only
 * scripts. `report` is its last progress report, and is undefined if no state was judged.
 */
function unsearchedOutcome(
  { target, request, isDeclared }: SearchPlan,
  report: SearchReport | undefined,
  begin: number,
): ExhaustOutcome {
  const properties = target.properties.map((each) => exhaustVerdictOf(each, report, expected(target, each), undefined))
  return {
    target,
    ...summariseTarget(target, properties),
    limits: request.limits,
    isDeclared,
    report,
    properties,
    counterexamples: new Map(),
    interrupted: undefined,
    seconds: (performance.now() - begin) / 1000,
  }
}
