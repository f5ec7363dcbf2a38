/** Scenarios stay within the declared bounds, so a target that passes them is also tried just beyond those. */
import { isShipped } from '../../../kernel/index.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { checkBeyondBounds } from '../beyond-bounds.js'
import { safetyPhases } from '../phases/index.js'
import { TargetCheck } from '../target-check.js'
import type { BeyondBounds } from '../target-outcome.js'
import type { VaryPlan, VaryTarget } from './plan.js'

/** Gives each named configuration of a user's protocol its first round, and looks beyond the bounds of those that it proves. */
export async function checkNeighbours(
  pool: WorkerPool,
  varied: VaryTarget,
  { named }: VaryPlan,
  stop: Stop,
): Promise<BeyondBounds[]> {
  if (varied.caughtBy !== null || isShipped(varied.protocol)) return []
  const found = named.map(async ({ target: whole, plan }): Promise<BeyondBounds[]> => {
    const properties = whole.properties.filter((property) => varied.properties.includes(property))
    if (whole.protocol !== varied.protocol || properties.length === 0) return []
    const target = { ...whole, properties, notSampled: [] }
    const { outcome } = await new TargetCheck({ pool, target, plan, stop }, safetyPhases()).nextRound()
    const { beyondBounds } = await checkBeyondBounds(pool, outcome, plan, stop)
    return beyondBounds === undefined ? [] : [beyondBounds]
  })
  return (await Promise.all(found)).flat()
}
