/** The last phase of a check: turns the error of a failed assertion into a violation. */
import { failedAssertionOf } from '../../kernel/assertions/index.js'
import { ASSERTIONS_HOLD, isAssertionsProperty } from '../../properties/internal.js'
import { traceAssertion, withAssertionVerdict } from '../counterexamples/assertions.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './budgets.js'
import type { Rerun } from './saved-failures/rerun.js'
import { concludeTarget, type TargetOutcome } from './target-outcome.js'

/** Returns the outcome unchanged unless an assertion failed, in the check or in a saved failure. */
export async function concludeAssertion(
  pool: WorkerPool,
  outcome: TargetOutcome,
  reruns: readonly Rerun[] | undefined,
  plan: SamplingPlan,
  stop: Stop,
): Promise<TargetOutcome> {
  const { error, errorSource, ...rest } = outcome
  const { target } = outcome
  const failed = failedAssertionOf(error)
  const saved = reruns?.find(({ property, trace }) => trace && isAssertionsProperty(target.suite, property))?.trace
  const source = saved === undefined ? errorSource : undefined
  const origin = { seed: source?.guided?.seed ?? (source && plan.seed) ?? null, run: source?.run ?? null }
  const trace = saved ?? (await traceAssertion(pool, target, failed, { ...plan, origin }, stop))
  if (trace === undefined) return outcome
  return concludeTarget({
    ...(failed === undefined ? outcome : rest),
    properties: withAssertionVerdict(target, outcome.properties, source),
    counterexamples: new Map([[ASSERTIONS_HOLD, trace], ...outcome.counterexamples]),
  })
}
