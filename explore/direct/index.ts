/** Direct runs: random runs on the very values that a model's code returns, which are compared with what searches compute. */

export {
  compareDirectRuns,
  compareDirectRunsAndCopies,
  type DirectBudget,
  type DirectReport,
  hasOwnCode,
} from './compare.js'
export type { ModelCopy } from './sample-results.js'
