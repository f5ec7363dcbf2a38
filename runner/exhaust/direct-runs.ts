/**
 * Makes the direct runs of a target before its search, and withdraws the passes that they put in doubt.
 *
 * A search caches the results of handlers and merges equal values. If the user's code is impure, or can tell equal
 * values apart, a proof is therefore not about that code. Direct runs call the code without either shortcut, and so
 * detect that.
 */
import type { ExhaustVerdict } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { traceProperty } from '../../traces/index.js'
import { PHASE_BUDGETS } from '../check/budgets.js'
import { runDirectly, withoutMisjudged } from '../check/direct-runs.js'
import { summariseTarget } from '../check/target-outcome.js'
import { expected, type Target } from '../loading/targets.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SearchPlan } from './plan.js'
import type { ExhaustOutcome } from './search.js'

export async function withDirectRuns<Outcome extends ExhaustOutcome>(
  workers: { readonly pool: WorkerPool; readonly stop: Stop },
  { target, faults }: SearchPlan,
  search: (target: Target) => Promise<Outcome>,
): Promise<Outcome> {
  const direct = await runDirectly(workers, target, faults, PHASE_BUDGETS.direct.default)
  const outcome = await search(withoutMisjudged(target, direct))
  if (direct === undefined || direct.doubts.length === 0) return { ...outcome, direct }
  const verdicts = new Map<string, ExhaustVerdict>(outcome.properties.map((each) => [each.name, each]))
  for (const property of target.properties) {
    const doubt = direct.doubts.find((each) => each.property === property.name)
    const found = verdicts.get(property.name)
    // A doubt withdraws only a result that rests on the absence of a run. A violation or witness that the search found
    // stands.
    if (doubt === undefined || found?.length !== undefined) continue
    const expectation = expected(target, property) ?? toModel(target.protocol).defaultExpectation
    verdicts.set(property.name, { ...traceProperty(property), expected: expectation, ...doubt.gap })
  }
  const properties = [...verdicts.values()]
  return { ...outcome, ...summariseTarget(target, properties), target, properties, direct }
}
