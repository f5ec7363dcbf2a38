/** Derives what the bounds on time and timeouts kept from happening in a proof. */
import type { LaterSearch } from '../../explore/analyses/bounded/index.js'
import type { SearchReport } from '../../explore/exhaustive/index.js'
import { addedTimersOf } from '../../kernel/internal.js'
import { buildCluster } from '../../kernel/system/index.js'
import { count } from '../../traces/render/index.js'
import type { Target } from '../loading/targets.js'
import type { PassEvidence } from '../summary/index.js'

interface Proof {
  readonly target: Target
  /** The names of the properties that are proved. */
  readonly proved: readonly string[]
  /** The search with the declared horizon. */
  readonly search: Pick<SearchReport, 'deadlines' | 'activity' | 'freeTimerStates'> | undefined
  readonly laterSearches?: readonly LaterSearch[] | undefined
}

/** The proof reaches as far as the last search that repeats all of it. `states` is present if that is a later one. */
export function limitProof({
  target,
  proved,
  search,
  laterSearches = [],
}: Proof): Pick<PassEvidence, 'limits' | 'states'> {
  if (proved.length === 0) return {}
  const later = laterSearches.findLast((each) => proved.every((name) => each.proved.includes(name)))
  const lastTick = later?.horizon ?? declaredHorizonOf(target)
  const deadline = (later ?? search)?.deadlines?.[0]
  const unfiredTimers = (later ?? search?.activity)?.unfiredTimers ?? []
  const limits = {
    ...(lastTick !== undefined && { lastTick }),
    ...(deadline !== undefined && { deadline }),
    ...(search?.freeTimerStates !== undefined && { countedTimers: addedTimersOf(target.protocol.definition) }),
    ...(unfiredTimers.length > 0 && { unfiredTimers }),
  }
  return { ...(Object.keys(limits).length > 0 && { limits }), ...(later && { states: later.states }) }
}

const declaredHorizonOf = ({ protocol, config, workload }: Target): number | undefined =>
  protocol.definition.clock && buildCluster(protocol, { config, ...(workload && { workload }) }).clock?.horizon

/** Example: `all 73 states up to tick 6`. Empty if no search went past the horizon. */
export function laterStatesText(searches: readonly LaterSearch[] = []): string[] {
  const [complete, last] = [searches.findLast(({ isComplete }) => isComplete), searches.at(-1)]
  return [
    ...(complete === undefined ? [] : [`all ${count(complete.states, 'state')} up to tick ${complete.horizon}`]),
    ...(last === complete ? [] : [`some states up to tick ${last!.horizon}`]),
  ]
}

/** Whether a handler ran in a search past the horizon. */
export const hasRunLater = (searches: readonly LaterSearch[] | undefined, handler: string): boolean =>
  searches?.some(({ handlersNever }) => handlersNever?.includes(handler) === false) === true
