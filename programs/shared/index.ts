/** What simulations and implementations share. */
export { firstDivergence, HistoryTree, historyKeyOf, type RecordedInput, stepsUpTo } from './history-tree.js'
