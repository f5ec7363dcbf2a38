/**
 * Gives a configuration with long runs fewer of them, if it has only a small share of a file's effort. Shares are
 * counted in runs, but time goes by steps, so the configurations with the longest runs would otherwise take most of it.
 */
import { BATCH_RUNS } from './phases/runs.js'
import type { SamplingPlan } from './sampling-plan.js'

/** The length of run that a share allows for. If the runs are twice as long on average, about half as many are made. */
const STEPS_PER_RUN = 30
const ROUNDING_RUNS = 100

/** Lowers the number of runs in a plan, in proportion to the average length of the runs that have been made. */
export function withRunsByWork(
  plan: SamplingPlan,
  made: { readonly runs: number; readonly steps: number },
): SamplingPlan {
  if (plan.runsMin === undefined || made.steps <= STEPS_PER_RUN * made.runs) return plan
  const affordable = (plan.runs * STEPS_PER_RUN * made.runs) / made.steps
  // Larger numbers are rounded to whole batches, because the shards after the first have logged only whole batches for
  // a merge to reuse.
  const unit = affordable > BATCH_RUNS ? BATCH_RUNS : ROUNDING_RUNS
  return { ...plan, runs: Math.min(plan.runs, Math.max(plan.runsMin, made.runs, unit * Math.round(affordable / unit))) }
}
