/** The first search of a check, which looks for a violation in all configurations of a suite together. */
export type { SearchedConfiguration } from './configuration-search.js'
export { CALL_WORK, workOfStep } from './configuration-search.js'
export {
  type ConfirmedViolation,
  confirmedViolations,
  FirstSearch,
  type FirstSearchRequest,
  type FirstSearchResult,
} from './first-search.js'
