/**
 * Decides whether a check was too small to show that a saved failure is fixed. That its steps now pass may not be enough: an edit of
 * a constant moves a bug to a later time, which only the searches beyond the horizon reach.
 */
import { PROOF_STATES } from '../../../explore/index.js'
import { lastTickOf, type Trace } from '../../../traces/index.js'
import { isJudgedPastHorizon } from '../beyond/policy.js'
import { RUNS_DEFAULT } from '../options.js'
import type { SamplingPlan } from '../sampling-plan.js'
import type { TargetOutcome } from '../target-outcome.js'

export interface CheckEffort {
  readonly plan: SamplingPlan
  /** Whether a time limit or a signal has ended the check. */
  readonly isStopped: boolean
}

/** Returns the reason to keep the failure, or `undefined` if the check's pass counts. */
export function reducedEffort(
  trace: Trace,
  outcome: TargetOutcome,
  isProved: boolean,
  { plan, isStopped }: CheckEffort,
): string | undefined {
  // A proof ends at the clock's horizon. What lies beyond gets searches of its own, which have the check's limits.
  const needsLaterSearch = dependsOnUnprovedTime(trace, outcome)
  if (isProved && !needsLaterSearch) return undefined
  if (isStopped || outcome.error !== undefined) return 'the check did not finish'
  const needsSearch = needsLaterSearch || trace.origin.run === null
  const flags = Object.entries({
    '--states': needsSearch && plan.hasGivenStates === true && plan.searchStates < PROOF_STATES,
    '--runs': needsLaterSearch && plan.defaults?.runs === false && plan.runs < RUNS_DEFAULT,
    '--quick': needsLaterSearch && outcome.hasEndedQuickly === true,
    '--depth': !plan.mayDeepen && plan.depth < trace.steps.length,
  }).flatMap(([flag, isTooSmall]) => (isTooSmall ? [flag] : []))
  return flags.length === 0 ? undefined : `with ${flags.join(' and ')}, the check may be too small to find it again`
}

/** Whether time passes in the trace, and no later search has proved its property up to its last tick. */
function dependsOnUnprovedTime(trace: Trace, { target, laterSearches = [] }: TargetOutcome): boolean {
  const { name } = trace.property
  const lastTick = lastTickOf(trace) ?? 0
  const isJudgedLater = target.properties.some((each) => each.name === name && isJudgedPastHorizon(target, each))
  const isProvedLater = laterSearches.some(({ horizon, proved }) => horizon >= lastTick && proved.includes(name))
  return lastTick > 0 && isJudgedLater && !isProvedLater
}
