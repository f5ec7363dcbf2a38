/** What simulations and implementations share. */

export { awaitSignal } from './await-signal.js'
export { expectedFailuresOf } from './expected-failures.js'
export { limitHeapGrowth } from './heap-growth.js'
export { firstDivergence, HistoryTree, historyKeyOf, type RecordedInput, stepsUpTo } from './history-tree.js'
export { checkCallOptions, expectCount } from './options.js'
export { findConfigLoss } from './whole-config.js'
