/**
 * Decides whether a check was too small to show that a saved failure is fixed. That its steps now pass is not enough, since an edit
 * may have moved the bug to another run or a later time. Only a check that looks as far as the one that found it can tell.
 */
import { PROOF_STATES } from '../../../explore/index.js'
import { lastTickOf, type Trace } from '../../../traces/index.js'
import { isJudgedPastHorizon } from '../../deadlines/index.js'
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
  const dependsOnTime =
    (lastTickOf(trace) ?? 0) > 0 &&
    outcome.target.properties.some(
      (each) => each.name === trace.property.name && isJudgedPastHorizon(outcome.target, each),
    )
  if (isProved && !dependsOnTime) return undefined
  if (isStopped || outcome.error !== undefined) return 'the check did not finish'
  const { run } = trace.origin
  const needsSearch = run === null || dependsOnTime
  const flags = Object.entries({
    '--quick': outcome.hasEndedQuickly === true && (needsSearch || outcome.runs <= run),
    '--states': needsSearch && plan.hasGivenStates === true && plan.searchStates < PROOF_STATES,
    '--runs': run !== null && plan.defaults?.runs === false && plan.runs <= run,
    '--depth': !plan.mayDeepen && plan.depth < trace.steps.length,
  }).flatMap(([flag, isTooSmall]) => (isTooSmall ? [flag] : []))
  return flags.length === 0 ? undefined : `with ${flags.join(' and ')}, the check may be too small to find it again`
}
