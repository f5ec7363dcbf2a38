/** Scales the default budgets of a check to the measured cost of a simulation's background work. */
import { DEPTH_DEFAULT } from '../../explore/index.js'
import type { Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './budgets.js'

const RUNS_MIN = 10
const BATCH_RUNS = 3

export async function withBackgroundBudgets(
  pool: WorkerPool,
  target: Target,
  plan: SamplingPlan,
  stop: Stop,
): Promise<SamplingPlan> {
  if (plan.defaults === undefined || !target.protocol.definition.runtime?.adaptsBudgets) return plan
  // The first batch reports the same error.
  const job = pool.run({ type: 'cost', target: wireTarget(target, plan.faults, plan.scheduler) }).catch(() => 1)
  const result = await awaitJob(pool, job, stop)
  const cost = 'answer' in result ? result.answer : 1
  return cost === 1 ? plan : scaleBudgets(plan, cost)
}

/** `cost` is that of a run, as a multiple of an ordinary one. Only the budgets that are defaults change. */
export function scaleBudgets(plan: SamplingPlan, cost: number): SamplingPlan {
  const { defaults, guided } = plan
  // A search replays the run up to each branch, so the length of runs counts twice. One that is smaller than a
  // run would not get past the start of the workers, and would still probe each of its states for progress.
  const forSearch = (budget: number): number => {
    const scaled = Math.ceil(budget / cost ** 2)
    return scaled < DEPTH_DEFAULT ? 0 : scaled
  }
  const guidedSteps = forSearch(guided?.steps ?? 0)
  return {
    ...plan,
    batchRuns: BATCH_RUNS,
    firstRound: undefined,
    // Another worker would start a server of its own, and repeat the pilot run.
    window: 1,
    ...(defaults?.runs && { runs: Math.max(Math.min(RUNS_MIN, plan.runs), Math.ceil(plan.runs / cost)) }),
    ...(defaults?.states && {
      searchStates: forSearch(plan.searchStates),
      restrictionStates: forSearch(plan.restrictionStates),
      proofStates: forSearch(plan.proofStates),
    }),
    ...(guided?.isRequested === false && {
      guided: guidedSteps === 0 ? undefined : { ...guided, steps: guidedSteps },
    }),
  }
}
