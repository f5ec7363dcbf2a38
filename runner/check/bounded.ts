/** The bounded search of a check, which follows the random runs of each round. */
import type { BoundedSearch } from '../../explore/bounded/index.js'
import type { CoverageReport, PropertyVerdict } from '../../explore/index.js'
import { noProgressVerdict } from '../../explore/progress/index.js'
import { isLiveness } from '../../properties/index.js'
import { searchErrorOf } from '../counterexamples/assertions.js'
import type { Target } from '../loading/targets.js'
import type { WireTarget } from '../loading/wire-target.js'
import { warn } from '../platform/environment.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SamplingPlan } from './budgets.js'
import type { CheckedProperty } from './result.js'
import { type Attempt, hasWitness, toError } from './target-outcome.js'

/** Searches for the witnesses that the runs missed; for a planted bug, only for the one that must catch it. */
export async function searchOpenProperties(
  pool: WorkerPool,
  { caughtBy }: Target,
  wire: WireTarget,
  { searchStates: states, restrictionStates, skipsSymbolic = false }: SamplingPlan,
  stop: Stop,
  verdicts: readonly PropertyVerdict[],
): Promise<Attempt<BoundedSearch>> {
  const properties = verdicts
    .filter(
      (property) => !hasWitness(property) && !isLiveness(property) && (caughtBy ?? property.name) === property.name,
    )
    .map(({ name }) => name)
  if (properties.length === 0 || states === 0 || stop.reason() !== undefined) return {}
  try {
    const job = pool.run({ type: 'bounded', target: { ...wire, properties }, states, restrictionStates, skipsSymbolic })
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    if ('lost' in result) {
      const hasPass = verdicts.some(({ verdict }) => verdict === 'valid')
      if (hasPass && stop.reason() === undefined)
        warn(`the search after the random runs did not finish: ${result.lost}`)
      return {}
    }
    // A search that had already found a violation reports a model error instead of throwing it.
    return { value: result.answer ?? undefined, error: searchErrorOf(result.answer?.requested) }
  } catch (error) {
    return { error: toError(error) }
  }
}

export function mergeSearch(
  verdicts: readonly PropertyVerdict[],
  searched: BoundedSearch | undefined,
): readonly CheckedProperty[] {
  if (searched === undefined) return verdicts
  const { decided, requested } = searched
  return verdicts.map((property) => {
    if (hasWitness(property)) return property
    if (property.cause === 'limit' && requested.unreachable.includes(property.name))
      return { ...property, reason: `${property.reason}, and no reachable state satisfies it` }
    const found = decided.find(({ name }) => name === property.name)
    if (found === undefined && !requested.stalled.includes(property.name)) return property
    const { reason: _, cause: __, run: ___, ...known } = property
    if (found === undefined) return { ...known, ...noProgressVerdict(property, requested.probeErrors[property.name]) }
    return { ...known, verdict: found.verdict, searchedSteps: found.length }
  })
}

/** Even a complete search may leave a property open: a symbolic one does not judge every kind. */
export function isSettledBy(searched: BoundedSearch | undefined, verdicts: readonly PropertyVerdict[]): boolean {
  if (searched?.requested.isComplete !== true) return false
  const { holding, unreachable } = searched.requested
  return verdicts.every((each) => hasWitness(each) || holding.includes(each.name) || unreachable.includes(each.name))
}

/** The few runs before a proof may miss a handler that the search ran. */
export function withoutSearchedHandlers(coverage: CoverageReport, searched: BoundedSearch | undefined): CoverageReport {
  if (searched?.requested.isComplete !== true) return coverage
  const { handlersNever } = searched.requested
  return { ...coverage, handlersNever: coverage.handlersNever.filter((name) => handlersNever.includes(name)) }
}

/** A later search leaves out the properties that an earlier one decided. */
export function withEarlierSearch(
  later: BoundedSearch | undefined,
  earlier: BoundedSearch | undefined,
): BoundedSearch | undefined {
  if (later === undefined || earlier === undefined) return later ?? earlier
  const { stalled, probeErrors } = earlier.requested
  return {
    ...later,
    requested: {
      ...later.requested,
      stalled: [...new Set([...stalled, ...later.requested.stalled])],
      probeErrors: { ...probeErrors, ...later.requested.probeErrors },
    },
    decided: [...earlier.decided, ...later.decided],
    counterexamples: new Map([...earlier.counterexamples, ...later.counterexamples]),
  }
}
