/**
 * Lowers the default budgets of a check for a target that runs real code. The defaults suit pure handlers, whose steps
 * are cheap and cached. A simulated program may have background work, such as polling, that makes every run long, or
 * processes that are slow to start. A number of runs, states or guided steps that the user gave is kept.
 */
import { DEPTH_DEFAULT } from '../../explore/index.js'
import type { Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { type JobRunner, tryJob } from '../workers/deadline.js'
import type { SamplingPlan } from './sampling-plan.js'

/** Two workers of a real job queue race in only a small share of the runs, however costly those are. */
const RUNS_MIN = { quick: 10, default: 30 }
const BATCH_RUNS = 3

export async function withBackgroundBudgets(
  runner: JobRunner,
  target: Target,
  plan: SamplingPlan,
): Promise<SamplingPlan> {
  const { adaptsBudgets, runCosts, startCosts, startCost: usualCost = 1 } = target.protocol.definition.runtime ?? {}
  const startCost = startCosts?.get(target.config) ?? usualCost
  if (plan.defaults === undefined) return plan
  if (!adaptsBudgets) return scaleToStart(plan, startCost, runCosts?.get(target.config))
  const cost = (await tryJob(runner, { type: 'cost', target: wireTarget(target, plan.faults, plan.scheduler) })) ?? 1
  return cost === 1
    ? scaleToStart(plan, startCost)
    : scaleBudgets(plan, Math.max(cost, Math.ceil(Math.sqrt(startCost))))
}

/**
 * Scales a plan to `cost`, the relative cost of starting a process. A run starts each process at most once, but a
 * search does so for every branch, so `cost` divides only the budgets of searches. `runCost` divides the runs.
 */
export function scaleToStart(plan: SamplingPlan, cost: number, runCost = 1): SamplingPlan {
  if (cost === 1) return plan
  const smaller = scaled(plan, Math.ceil(plan.runs / runCost), (budget) => Math.ceil(budget / cost))
  return plan.defaults?.runs ? smaller : { ...smaller, window: plan.window }
}

/** `cost` is that of a run, as a multiple of an ordinary one. Only the budgets that are defaults change. */
export function scaleBudgets(plan: SamplingPlan, cost: number): SamplingPlan {
  // A search replays the run up to each branch, so its budget is divided by the square of the cost. If fewer states are
  // left than one run has steps, the search is turned off. It would not get past the start of the program's workers,
  // and would still pay to probe each of its states for progress.
  const forSearch = (budget: number): number => {
    const share = Math.ceil(budget / cost ** 2)
    return share < DEPTH_DEFAULT ? 0 : share
  }
  return scaled(plan, Math.max(Math.min(RUNS_MIN.default, plan.runs), Math.ceil(plan.runs / cost)), forSearch)
}

function scaled(plan: SamplingPlan, runs: number, forSearch: (budget: number) => number): SamplingPlan {
  const { defaults, guided, quick } = plan
  const guidedSteps = forSearch(guided?.steps ?? 0)
  return {
    ...plan,
    batchRuns: BATCH_RUNS,
    firstRound: quick && plan.firstRound,
    quick: quick && {
      runs: defaults?.runs ? Math.max(RUNS_MIN.quick, Math.ceil((quick.runs * runs) / plan.runs)) : quick.runs,
      states: defaults?.states ? forSearch(quick.states) : quick.states,
      guidedSteps: guided?.isRequested ? quick.guidedSteps : forSearch(quick.guidedSteps),
    },
    hasLateRuns: false,
    // Batches go to one worker at a time. Another worker would start a server of its own, and repeat the pilot run.
    window: 1,
    ...(defaults?.runs && { runs }),
    ...(defaults?.states && {
      searchStates: forSearch(plan.searchStates),
      restrictionStates: forSearch(plan.restrictionStates),
      proofStates: forSearch(plan.proofStates),
      scopeStates: 0,
    }),
    ...(guided?.isRequested === false && {
      guided: guidedSteps === 0 ? undefined : { ...guided, steps: guidedSteps },
    }),
  }
}
