/**
 * Gives a configuration fewer runs if they are costly. Limits are counted in runs, but time goes by steps and by the size of the
 * states. The configurations with the longest runs would otherwise take most of a file's effort, and one whose states grow at every
 * step would take hours.
 */
import { DEPTH_DEFAULT } from '../../explore/index.js'
import { ELEMENTS_PER_STEP } from '../../explore/judging/coverage/index.js'
import { BATCH_RUNS } from './phases/runs.js'
import type { SamplingPlan } from './sampling-plan.js'

/** The length of run that a share allows for. If the runs are twice as long on average, about half as many are made. */
const STEPS_PER_RUN = 30
const ROUNDING_RUNS = 100

/** Lowers the number of runs in a small share, in proportion to the average length of the runs that have been made. */
export function withRunsByWork(
  plan: SamplingPlan,
  made: { readonly runs: number; readonly steps: number },
): SamplingPlan {
  if (plan.runsMin === undefined || made.steps <= STEPS_PER_RUN * made.runs) return plan
  const affordable = (plan.runs * STEPS_PER_RUN * made.runs) / made.steps
  return { ...plan, runs: Math.min(plan.runs, Math.max(plan.runsMin, made.runs, roundRuns(affordable))) }
}

/** A run may spend as much time on large values as the longest one does on its steps. */
const ELEMENTS_PER_RUN = DEPTH_DEFAULT * ELEMENTS_PER_STEP

interface MadeRuns {
  readonly runs: number
  readonly largeElements: number
}

export const hasLargeStates = ({ runs, largeElements }: MadeRuns): boolean => largeElements > ELEMENTS_PER_RUN * runs

/** Lowers the runs and the guided steps that no flag gave, in proportion to the large values in the runs that have been made. */
export function withWorkBySize(plan: SamplingPlan, made: MadeRuns): SamplingPlan {
  if (!hasLargeStates(made)) return plan
  const part = (ELEMENTS_PER_RUN * made.runs) / made.largeElements
  const { runs, guided, goal } = plan
  const fewer = (steps = 0): number => Math.ceil(steps * part)
  return {
    ...plan,
    runs: goal.makesAllRuns ? runs : Math.min(runs, Math.max(made.runs, roundRuns(runs * part))),
    ...(guided?.isRequested === false && {
      guided: { ...guided, steps: fewer(guided.steps), furtherSteps: fewer(guided.furtherSteps) },
    }),
  }
}

/** Larger numbers become whole batches, because the shards after the first have logged only whole batches for a merge to reuse. */
function roundRuns(runs: number): number {
  const unit = runs > BATCH_RUNS ? BATCH_RUNS : ROUNDING_RUNS
  return unit * Math.round(runs / unit)
}
