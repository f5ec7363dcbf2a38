/** Replaces a counterexample that an inherited expectation excuses with one that it does not, if the runs have one. */
import { findMaskedViolations } from '../counterexamples/masked.js'
import { wireTarget } from '../loading/wire-target.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './budgets.js'
import type { CheckedProperty } from './result.js'
import { concludeTarget, type TargetOutcome, toError } from './target-outcome.js'

export async function unmaskViolations(
  pool: WorkerPool,
  outcome: TargetOutcome,
  { faults, scheduler, seed, depth }: SamplingPlan,
  stop: Stop,
): Promise<TargetOutcome> {
  if (outcome.error !== undefined) return outcome
  try {
    const wire = wireTarget(outcome.target, faults, scheduler)
    const masked = await findMaskedViolations(pool, outcome, { wire, seed, depth }, stop)
    const properties = outcome.properties.map((property): CheckedProperty => {
      const trace = masked.get(property.name)
      if (trace === undefined) return property
      const { searchedSteps: _, guided: __, ...sampled } = property
      return { ...sampled, run: trace.origin.run! }
    })
    return { ...outcome, properties, counterexamples: new Map([...outcome.counterexamples, ...masked]) }
  } catch (error) {
    return concludeTarget({ ...outcome, error: toError(error) })
  }
}
