/** Runs the faults that a report is about to suggest, so that the suggested command does not end in an error in the model. */

import { DEPTH_DEFAULT } from '../../../explore/index.js'
import { isShipped, ModelError } from '../../../kernel/index.js'
import { allowanceOfRuns } from '../../../kernel/run/extra-work/index.js'
import type { BudgetName } from '../../../kernel/system/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { awaitJob, type Stop, stopControl, type WorkerPool } from '../../workers/index.js'
import { type CheckedSetting, type FailingFaults, suggestedFaults, withSuggestedFaults } from '../wording/unchecked.js'

/** Runs per trial. Real code is much slower than handlers. */
const RUNS = { handlers: 200, realCode: 10 }
const SEED = 1
/** For all trials together. A handler may never return under a new fault, and that must not hold up the report. */
const TIME_LIMIT_MS = 3_000

/**
 * Each element of `suites` holds the configurations that share one suggestion. `faults` are the overrides of the check. Shipped
 * models are not run, since the catalogue's tests cover them.
 */
export async function findFailingFaults(
  pool: WorkerPool,
  suites: readonly (readonly CheckedSetting[])[],
  faults: FaultBudgets,
): Promise<Map<Target, FailingFaults>> {
  reportPhase({ name: 'trial of other faults' })
  const failing = new Map<Target, FailingFaults>()
  const stop = stopControl(TIME_LIMIT_MS, 0)
  try {
    for (const checked of suites) {
      const { target } = checked[0]!
      const kinds = isShipped(target.protocol) ? [] : suggestedFaults(checked)
      const errorWith = (added: readonly BudgetName[]) =>
        optionalPart(
          'a trial of the suggested faults',
          tryFaults(pool, target, withSuggestedFaults(faults, added), stop),
        )
      if (kinds.length > 0 && (await errorWith(kinds)) !== undefined)
        failing.set(target, await isolate(kinds, errorWith))
    }
  } finally {
    stop.release()
  }
  return failing
}

/** Adds one kind at a time, so the kinds that are not returned have also been run together. */
async function isolate(
  kinds: readonly BudgetName[],
  errorWith: (kinds: readonly BudgetName[]) => Promise<ModelError | undefined>,
): Promise<FailingFaults> {
  const handled: BudgetName[] = []
  const failing = new Map<BudgetName, string>()
  for (const kind of kinds) {
    const error = await errorWith([...handled, kind])
    if (error === undefined) handled.push(kind)
    else failing.set(kind, error.place)
  }
  return failing
}

/** Returns the error in which a run ends. A failed assertion is a violation, which the user wants to see. */
async function tryFaults(
  pool: WorkerPool,
  target: Target,
  faults: FaultBudgets,
  stop: Stop,
): Promise<ModelError | undefined> {
  if (stop.reason() !== undefined) return undefined
  const count = target.protocol.definition.runtime === undefined ? RUNS.handlers : RUNS.realCode
  const request = {
    seed: SEED,
    start: 0,
    count,
    depth: DEPTH_DEFAULT,
    open: [],
    statesBelow: 0,
    extraWorkMax: allowanceOfRuns(count),
  }
  try {
    await awaitJob(pool, pool.run({ type: 'trial', target: wireTarget(target, faults), request }), stop)
    return undefined
  } catch (error) {
    if (!(error instanceof ModelError)) throw error
    return error.assertion === undefined && error.missingTool === undefined ? error : undefined
  }
}
