/** Derives what fixed random values and the bounds on time and timeouts kept from happening in a proof. */
import type { DeadlineSearch } from '../../../explore/bounded/index.js'
import type { SearchReport } from '../../../explore/exhaustive/index.js'
import type { DiagnosticReport } from '../../../kernel/guards/index.js'
import { addedTimersOf } from '../../../kernel/internal.js'
import { count } from '../../../traces/render/index.js'
import { declaredHorizonOf } from '../../loading/declared-horizon.js'
import type { Target } from '../../loading/targets.js'
import type { PassEvidence } from '../../summary/index.js'
import { programLimitsOf } from '../streams/facts.js'

interface Proof {
  readonly target: Target
  /** The names of the properties that are proved. */
  readonly proved: readonly string[]
  /** The search with the declared horizon. */
  readonly search: Pick<SearchReport, 'deadlines' | 'activity' | 'freeTimerStates' | 'diagnostics'> | undefined
  /** Those of the other work on the target, such as a liveness search. */
  readonly diagnostics?: DiagnosticReport | undefined
  readonly laterSearches?: readonly DeadlineSearch[] | undefined
}

/** The proof reaches as far as the last search that repeats all of it. `states` is present if that is a later one. */
export function limitProof({
  target,
  proved,
  search,
  diagnostics,
  laterSearches = [],
}: Proof): Pick<PassEvidence, 'limits' | 'states'> {
  if (proved.length === 0) return {}
  const later = laterSearches.findLast((each) => proved.every((name) => each.proved.includes(name)))
  const lastTick = later?.horizon ?? declaredHorizonOf(target)
  const deadline = (later ?? search)?.deadlines?.[0]
  const unfiredTimers = (later ?? search?.activity)?.unfiredTimers ?? []
  const searchedTick = laterSearches.at(-1)?.horizon ?? 0
  const slowHandler = slowHandlerOf(laterSearches)
  const missedDeadline = missedDeadlineOf(laterSearches)
  const limits = {
    ...programLimitsOf([search?.diagnostics, diagnostics]),
    ...(lastTick !== undefined && { lastTick }),
    ...(deadline !== undefined && { deadline }),
    ...(searchedTick > (lastTick ?? 0) && { searchedTick }),
    ...(slowHandler !== undefined && { slowHandler }),
    ...(missedDeadline !== undefined && { missedDeadline }),
    ...(search?.freeTimerStates !== undefined && { countedTimers: addedTimersOf(target.protocol.definition) }),
    ...(unfiredTimers.length > 0 && { unfiredTimers }),
  }
  return { ...(Object.keys(limits).length > 0 && { limits }), ...(later && { states: later.states }) }
}

const isSearch = (stops: DeadlineSearch['stops']): boolean => stops === 'every tick' || stops === 'deadlines'

const missedDeadlineOf = (searches: readonly DeadlineSearch[]): number | undefined =>
  searches.findLast(({ missedDeadline }) => missedDeadline !== undefined)?.missedDeadline

/** The handler that ended the searches early, if one did. */
const slowHandlerOf = (searches: readonly DeadlineSearch[]): string | undefined =>
  searches.findLast(({ slowHandler }) => slowHandler !== undefined)?.slowHandler

/** Example: `all 73 states up to tick 6`, `runs with leaps up to tick 100000000000`. Empty if no search went past the horizon. */
export function laterStatesText(searches: readonly DeadlineSearch[] = []): string[] {
  const complete = searches.findLast(({ isComplete }) => isComplete)
  const partial = searches.findLast(({ stops, horizon }) => isSearch(stops) && horizon > (complete?.horizon ?? 0))
  const leaping = searches.findLast(({ stops }) => stops === 'random')
  const [slowHandler, missedDeadline] = [slowHandlerOf(searches), missedDeadlineOf(searches)]
  return [
    ...(complete === undefined ? [] : [`all ${count(complete.states, 'state')} up to tick ${complete.horizon}`]),
    ...(partial === undefined ? [] : [`some states up to tick ${partial.horizon}`]),
    ...(leaping === undefined ? [] : [`runs with leaps up to tick ${leaping.horizon}`]),
    ...(slowHandler === undefined ? [] : [`no further because ${slowHandler} gets slower as time passes`]),
    ...(missedDeadline === undefined ? [] : [`but not the deadline at tick ${missedDeadline}`]),
  ]
}

/** Whether a handler ran in a search past the horizon. */
export const hasRunLater = (searches: readonly DeadlineSearch[] | undefined, handler: string): boolean =>
  searches?.some(({ handlersNever }) => handlersNever?.includes(handler) === false) === true
