/**
 * Gives a configuration fewer runs and steps if they are costly. Limits are counted in runs, but time goes by steps and by their extra
 * work (see `kernel/run/extra-work/meter.ts`). The configurations with the longest runs would otherwise take most of a file's effort, and
 * one whose states grow at every step would take hours.
 */
import { allowanceOfSteps, type ExtraWork, totalOf } from '../../kernel/run/extra-work/index.js'
import { totalStepsOf } from './guided/plan.js'
import { BATCH_RUNS, runAllowanceOf } from './phases/runs.js'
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

interface MadeRuns {
  readonly runs: number
  readonly steps: number
  readonly extraWork: ExtraWork
  readonly guidedWork: number
}

/**
 * Lowers the runs and the guided steps that no flag gave to what their allowances pay for, at the rate of the runs that have been made.
 * Returns the same plan if they pay for all. A guided search cannot use a meter of its own, since it may replace its system at any time.
 */
export function withAffordableWork<Plan extends SamplingPlan>(plan: Plan, made: MadeRuns): Plan {
  const [runs, guided] = [affordableRuns(plan, made), affordableGuided(plan, made)]
  return runs === plan.runs && guided === plan.guided ? plan : { ...plan, runs, guided }
}

function affordableRuns(plan: SamplingPlan, { runs, extraWork }: MadeRuns): number {
  const work = totalOf(extraWork)
  if (work === 0) return plan.runs
  return Math.min(plan.runs, Math.max(runs, Math.floor((runAllowanceOf(plan, plan.runs) * runs) / work)))
}

function affordableGuided({ guided, depth }: SamplingPlan, made: MadeRuns): SamplingPlan['guided'] {
  if (guided === undefined || guided.isRequested || guided.steps === 0 || made.guidedWork === 0) return guided
  const part = (allowanceOfSteps(guided.steps) * made.steps) / (made.guidedWork * totalStepsOf(guided))
  if (part >= 1) return guided
  // A search finishes the rollout that it has begun, so it gets no steps unless they pay for the longest one.
  const fewer = (steps = 0): number => (steps * part < depth ? 0 : Math.ceil(steps * part))
  return { ...guided, steps: fewer(guided.steps), furtherSteps: fewer(guided.furtherSteps) }
}

/** Larger numbers become whole batches, because the shards after the first have logged only whole batches for a merge to reuse. */
function roundRuns(runs: number): number {
  const unit = runs > BATCH_RUNS ? BATCH_RUNS : ROUNDING_RUNS
  return unit * Math.round(runs / unit)
}
