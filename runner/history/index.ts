/** `history`: its input files, their verdicts and its result. */
export { chunksOf } from './bytes.js'
export type { HistoryCore, LaneNote, LaneOperation, LaneRow } from './core.js'
export { checkNamed, expectKnown, type HistoryFlags, isolationChecks } from './flags.js'
export { historyInput, readSource } from './input.js'
export { historyJson } from './json.js'
export { CONVERT_MODES, CONVERT_OPTIONS, HISTORY_MODES, HISTORY_OPTIONS } from './options.js'
export type { FileOutcome } from './outcome.js'
export type { HistoryOutput } from './result.js'
export { concludeHistories, type HistoryRun, historyRunJson, runHistory } from './run.js'
export { historySourceOf } from './sources.js'
export { ownSpecificationOf } from './specification.js'
export {
  coveredAnomalies,
  type IsolationPart,
  type NamedAnomaly,
  type PartRow,
  type TransactionsOutcome,
  undecidedLevels,
} from './transactions.js'
