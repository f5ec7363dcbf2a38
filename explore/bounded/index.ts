/** The bounded searches that follow the random runs of `check`: of the requested configuration, then of its restrictions and smaller scopes. */

export type { DeadlineSearch } from './deadline-searcher.js'
export { hasEndlessTimer } from './endless-timers.js'
export { findIdleDeliveries, type IdleDeliveries } from './idle-deliveries.js'
export { type DeadlineRequest, type PastDeadlines, searchPastDeadlines } from './past-deadlines.js'
export type { Restriction } from './restrictions.js'
export { type ProvedScope, proveScopes, type ScopeProofs, type ScopeSearch } from './scopes.js'
export {
  type BoundedSearch,
  type RequestedSearch,
  type RestrictedSearch,
  requestedSearchOf,
  searchBounded,
} from './search.js'
