/** Searches beyond the named configurations of a suite without a full check of them, for `--vary` and for a test of its own. */

import type { Suite } from '../../../properties/kinds/index.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { withinLimit } from '../../workers/within-limit.js'
import { withAssumptionsTried } from '../assuming/beyond-trial.js'
import { BEYOND } from '../beyond/policy.js'
import { EffectWatch } from '../change/index.js'
import { worldContextOf } from '../check-targets.js'
import { traceSaver } from '../counterexamples/save-traces.js'
import type { CheckFlags } from '../options.js'
import { safetyPhases } from '../phases/index.js'
import { checkPlan } from '../plan.js'
import type { PlannedTarget } from '../planned-targets.js'
import { TargetCheck } from '../target-check.js'
import type { RaisedBoundsOutcome, TargetOutcome, WorldsOutcome } from '../target-outcome.js'
import type { WorldContext } from './findings.js'
import type { WorldsPlan } from './plan.js'
import { BoundsSearch } from './raised-search.js'
import { RaisableBounds } from './raised-target.js'
import { WorldSearch } from './search.js'

/** All are absent if the suite gets neither worlds nor raised bounds. */
export interface SearchedWorlds {
  /** Absent if one of them has failed the suite. */
  readonly worlds?: WorldsOutcome | undefined
  /** For each configuration whose bounds were raised. */
  readonly raisedBounds?: readonly RaisedBoundsOutcome[] | undefined
  /** The check of a world, or with raised bounds, that has not passed. */
  readonly failedWorld?: TargetOutcome | undefined
}

/** `named` are the configurations whose bounds are raised. */
export async function searchWorlds(
  pool: WorkerPool,
  suite: Suite,
  { worlds: plan, named = [] }: { readonly worlds?: WorldsPlan | undefined; readonly named?: readonly PlannedTarget[] },
  stop: Stop,
  usesDatabase = false,
): Promise<SearchedWorlds> {
  if (plan === undefined) return {}
  const context = worldContextOf({ pool, stop })
  const configs = plan.suites.find(([first]) => first!.suite === suite)
  const worlds = configs && new WorldSearch(configs, plan, context)
  if (usesDatabase) await worlds?.take('saved')
  await worlds?.take('second round')
  if (worlds?.findings.failure !== undefined)
    return {
      failedWorld: await withAssumptionsTried(worlds.findings.failure, { plan, raisable: [], outcomes: [] }, context),
    }
  const { raisedBounds, findings, raisable = [], outcomes = [] } = await searchBounds(suite, named, plan, context)
  const found = findings?.failure ?? worlds?.findings.reported ?? findings?.reported
  const failedWorld = found && (await withAssumptionsTried(found, { plan, raisable, outcomes }, context))
  return { worlds: worlds?.outcome, raisedBounds, failedWorld }
}

/** The first round of each configuration shows which bounds it draws on, and whether it is small enough for a search. */
async function searchBounds(suite: Suite, named: readonly PlannedTarget[], worlds: WorldsPlan, context: WorldContext) {
  const { pool, stop } = context
  const configs = named
    .filter(({ target }) => target.suite === suite && BEYOND.raisedBounds.appliesTo(target))
    .filter(({ target }) => Object.keys(new RaisableBounds(target).declared).length > 0)
  if (configs.length === 0 || suite.worlds === false) return {}
  const phases = safetyPhases(() => false)
  const rounds = configs.map(({ target, plan }) => new TargetCheck({ pool, target, plan, stop }, phases).nextRound())
  const outcomes = (await Promise.all(rounds)).map(({ outcome }) => outcome)
  const search = new BoundsSearch(configs, worlds, context)
  await search.take('second round', outcomes)
  return {
    raisedBounds: outcomes.flatMap((each) => search.addTo(each).raisedBounds ?? []),
    findings: search.findings,
    raisable: configs,
    outcomes,
  }
}

/** Tries the generated worlds of the suite that `word` names. A failure is saved as in a check. */
export function runWorlds(word: string, flags: CheckFlags, pool: WorkerPool): Promise<SearchedWorlds> {
  const makePlan = () => checkPlan([word], flags)
  return withinLimit(pool, [word], flags, makePlan, async ({ groups, worlds, usesDatabase }, stop) => {
    const { targets } = groups[0]!
    const effects = new EffectWatch(pool, targets)
    const searched = await searchWorlds(pool, targets[0]!.suite, { worlds }, stop, usesDatabase)
    effects.end()
    if (searched.failedWorld !== undefined) traceSaver({ ...flags, isOverview: false })(searched.failedWorld)
    return searched
  })
}
