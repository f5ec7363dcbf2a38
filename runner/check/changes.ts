/**
 * Adds two remarks to the outcome of a variant or an edited copy, after the check has ended. `withEffects` says whether
 * any step differed from the base's, since a pass says little about a change that never took effect. `withChanges` says
 * which guarantees the change gained, and what it costs. `runner/check/change/` computes both.
 */

import { isVerbose } from '../platform/verbose.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { type EffectWatch, measureChange } from './change/index.js'
import { hasUnexpectedViolation } from './goal.js'
import type { CheckPlan } from './plan.js'
import { plannedTargets } from './planned-targets.js'
import { isPassProved, proofConditionOf } from './proof.js'
import { isSkipped } from './skipped.js'
import type { TargetOutcome } from './target-outcome.js'

/** A quick check measures the costs in at most this many configurations of a suite. Each takes as long as its random runs. */
const QUICK_MEASURED_MAX = 3

/**
 * Leaves out the targets that failed or that a violation ended. Which of their jobs had finished by then depends on the
 * number of workers, and the report must not.
 */
export function withEffects(
  effects: EffectWatch,
  checkPlan: CheckPlan,
  outcomes: readonly TargetOutcome[],
): TargetOutcome[] {
  const planned = plannedTargets(checkPlan)
  return outcomes.map((outcome, position) => {
    const { target, properties, error, runs, searched, interrupted, isCutShort, direct } = outcome
    if (outcome.world !== undefined) return outcome
    if (error !== undefined || hasUnexpectedViolation(properties) || properties.some(isSkipped)) return outcome
    const effect = effects.effectOf(target, {
      runsEnd: planned[position]!.plan.start + runs,
      isComplete: searched?.requested.isComplete === true,
      // If a direct run diverges, the code as written takes steps that no search has seen.
      hasGaps: interrupted !== undefined || isCutShort === true || Boolean(direct?.divergent.length),
    })
    return effect.changeEffect ? { ...outcome, ...effect, differingScopes: effects.differingScopesOf(target) } : outcome
  })
}

/**
 * Leaves out the suites that have failed, since it does not matter how fast a wrong design is. A brief text report
 * shows the costs of one configuration, so the others are not measured for it, unless they may have gained a guarantee.
 */
export async function withChanges(
  pool: WorkerPool,
  checkPlan: CheckPlan,
  outcomes: readonly TargetOutcome[],
  stop: Stop,
): Promise<TargetOutcome[]> {
  const planned = plannedTargets(checkPlan)
  const failed = outcomes.filter(({ properties, error }) => error !== undefined || hasUnexpectedViolation(properties))
  if (checkPlan.sampling.goal.stopsAt === 'violation' && failed.length > 0) return [...outcomes]
  const isBrief = checkPlan.isTextOnly === true && !isVerbose()
  const measuredMax = checkPlan.sampling.quick === undefined ? Infinity : QUICK_MEASURED_MAX
  const results: TargetOutcome[] = []
  const measured: TargetOutcome[] = []
  for (const [position, outcome] of outcomes.entries()) {
    const { target, properties, searched, changeEffect } = outcome
    const isOfSuite = (other: TargetOutcome): boolean => other.target.suite === target.suite
    const isUnconditional = proofConditionOf(target, searched?.requested.declarations) === undefined
    const proved = properties.filter(
      (each) => isUnconditional && each.verdict === 'valid' && isPassProved(outcome, each),
    )
    const hasCosts = results.some((other) => isOfSuite(other) && other.change?.costs.length)
    const mayHaveGained = proved.some(({ inherited }) => inherited?.status === 'not-violated')
    const isUnchanged = changeEffect?.difference === 'none'
    const hasEnough = (isBrief && (hasCosts || isUnchanged)) || measured.filter(isOfSuite).length >= measuredMax
    const isDue = outcome.world === undefined && !failed.some(isOfSuite) && (mayHaveGained || !hasEnough)
    if (isDue && !isUnchanged) measured.push(outcome)
    const request = { target, faults: planned[position]?.plan.faults, proved, verdicts: properties }
    results.push({ ...outcome, ...(isDue && (await measureChange(pool, request, stop))) })
  }
  return results
}
