/** Replaces a counterexample that an inherited expectation excuses with one that it does not, if the runs have one. */
import { isLiveness } from '../../properties/index.js'
import { inheritedExpectation, needsComparison } from '../counterexamples/inherited.js'
import { wireTarget } from '../loading/wire-target.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './plan.js'
import type { CheckedProperty } from './result.js'
import { concludeTarget, type TargetOutcome, toError } from './target-outcome.js'

export async function unmaskViolations(
  pool: WorkerPool,
  outcome: TargetOutcome,
  { faults, scheduler, seed, depth }: SamplingPlan,
  stop: Stop,
): Promise<TargetOutcome> {
  const { target } = outcome
  const counterexamples = new Map(outcome.counterexamples)
  const isExcused = ({ name, verdict }: CheckedProperty): boolean =>
    needsComparison(target, name) &&
    inheritedExpectation(target, name, verdict, counterexamples.get(name))?.status === 'applies'
  const excused = outcome.properties.filter((property) => !isLiveness(property) && isExcused(property))
  if (excused.length === 0 || outcome.error !== undefined || stop.reason() !== undefined) return outcome
  const wire = wireTarget(target, faults, scheduler)
  const unmask = async (property: CheckedProperty): Promise<CheckedProperty> => {
    if (!excused.includes(property)) return property
    const job = pool.run({ type: 'masked', target: wire, request: { property: property.name, seed, depth } })
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    if ('lost' in result || result.answer === null) return property
    counterexamples.set(property.name, result.answer)
    const { searchedSteps: _, guided: __, ...sampled } = property
    return { ...sampled, run: result.answer.origin.run! }
  }
  try {
    return { ...outcome, properties: await Promise.all(outcome.properties.map(unmask)), counterexamples }
  } catch (error) {
    return concludeTarget({ ...outcome, error: toError(error) })
  }
}
