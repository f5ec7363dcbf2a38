/** The job that finds what a change to a model gained and cost, for `check` and `exhaust`. */

import { compareCosts } from '../../../explore/analyses/costs/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import { BaseModel, isViolatedByBase } from '../../../explore/verdicts/inherited/index.js'
import { isUntestedGuarantee } from '../../../explore/verdicts/unexercised/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, modelKind, protocolName, System } from '../../../kernel/index.js'
import { isRepaired, sourceOfProperty } from '../../../properties/kinds/origin/index.js'
import { changedBaseOf } from '../../loading/changed-base.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { loadWireTarget, type WireTarget, wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import type { ChangeOutput } from '../../summary/change-result.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'

/** The state limit of a search for the violation by the base. */
const BASE_STATES = 200_000

declare module '../../workers/messages.js' {
  interface CommandJobs {
    /** The target's properties are those that may have been gained. */
    change: { readonly type: 'change'; readonly target: WireTarget }
  }
  interface Answers {
    change: ChangeOutput
  }
}

interface ChangeRequest {
  readonly target: Target
  readonly faults: FaultBudgets
  /** The passes that rest on a complete search, and on no assumption. */
  readonly proved: readonly PropertyVerdict[]
  /** All verdicts of the configuration. */
  readonly verdicts: readonly PropertyVerdict[]
}

/** Returns no field if the target is not a changed model, or nothing differs. The result depends on no seed or budget. */
export async function measureChange(
  pool: WorkerPool,
  { target, faults, proved, verdicts }: ChangeRequest,
  stop: Stop,
): Promise<{ readonly change?: ChangeOutput }> {
  if (target.caughtBy !== null || stop.reason() !== undefined || changedBaseOf(target.suite) === undefined) return {}
  // Where the change never gets into a situation that the contract describes, another property may hold for that reason alone.
  const properties = (verdicts.some(isUntestedGuarantee) ? [] : proved).flatMap((each) =>
    (each.inherited?.status === 'not-violated' || isRepaired(target.suite, each.name)) && !isReachability(each)
      ? each.name
      : [],
  )
  reportPhase({ name: 'comparison with the base' })
  const job = pool.run({ type: 'change', target: { ...wireTarget(target, faults), properties } })
  const result = await awaitJob(pool, job, stop)
  return 'answer' in result && result.answer.gained.length + result.answer.costs.length > 0
    ? { change: result.answer }
    : {}
}

/** A base that cannot run in the changed configuration has nothing to compare. */
export async function answerChange(target: WireTarget, shouldStop: () => boolean): Promise<ChangeOutput> {
  const { suite, protocol, properties, options } = await loadWireTarget(target)
  const system = new System(protocol, options)
  const base = new BaseModel(changedBaseOf(suite)!, system)
  const limits = { states: BASE_STATES, shouldStop }
  // The base must violate both versions of the property, since a weakened one is no gain.
  const gained = properties.filter((own) =>
    [sourceOfProperty(suite, own)?.property ?? own, own].every(
      (property) => catchModelError(() => isViolatedByBase(base, system, property, limits)) === true,
    ),
  )
  const original = { protocol: base.protocolFor(system), options: base.optionsFor(system) }
  const costs = modelKind(protocol).hasNetwork
    ? catchModelError(() => compareCosts({ protocol, options }, original, shouldStop))
    : []
  return {
    base: protocolName(base.protocol),
    gained: gained.map(({ name }) => name),
    costs: costs instanceof ModelError ? [] : costs,
  }
}
