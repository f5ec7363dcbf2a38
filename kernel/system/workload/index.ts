/** The entries of a workload, and the listed workloads that an open one stands for. */
export { guardOpenEntries, isOpenEntry, optionsIn } from '../../protocol/open-entries.js'
export { optionOf } from '../events.js'
export {
  CLIENTS_MAX,
  listedOperationsOf,
  OPERATIONS_MAX,
  operationsOf,
  type WorkloadEntry,
  workloadCountOf,
} from './entries.js'
export {
  hasBlockedOption,
  hasListedWork,
  isBlocked,
  isListedInvocation,
  type Listing,
  openEntriesLeft,
} from './listings.js'
