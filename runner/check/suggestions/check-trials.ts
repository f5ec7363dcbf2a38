/** Selects the targets of a check for which its report suggests more faults, and tries those. */

import type { Target } from '../../loading/targets.js'
import type { WorkerPool } from '../../workers/index.js'
import { hasThrown } from '../counterexamples/assertions.js'
import type { CheckContext } from '../report-context.js'
import type { TargetOutcome } from '../target-outcome.js'
import type { CheckedSetting, FailingFaults } from '../wording/unchecked.js'
import { findFailingFaults } from './fault-trial.js'

export interface FaultTrials {
  /** By the target that the suggested command names. Absent if nothing was tried. */
  readonly failingFaults?: ReadonlyMap<Target, FailingFaults>
}

export const settingOf = ({ target, budgets, activity }: TargetOutcome): CheckedSetting => ({
  target,
  budgets,
  activity,
})

/** The configurations of a whole suite share one suggestion. */
export function trySuggestedFaults(
  pool: WorkerPool,
  outcomes: readonly TargetOutcome[],
  { groups = [], faults }: CheckContext,
): Promise<Map<Target, FailingFaults>> {
  const suites = groups.flatMap(({ isWholeSuite, targets }) => {
    const own = outcomes.filter(({ target }) => targets.includes(target) && target.caughtBy === null)
    return isWholeSuite ? [own] : own.map((outcome) => [outcome])
  })
  // After a stop, the user is waiting for the report. A model that throws anyway says nothing about further faults.
  const isFinished = (outcome: TargetOutcome): boolean =>
    outcome.error === undefined && outcome.interrupted === undefined && !hasThrown(outcome)
  const finished = suites.filter((own) => own.length > 0 && own.every(isFinished))
  return findFailingFaults(
    pool,
    finished.map((own) => own.map(settingOf)),
    faults,
  )
}
