/** `history`: its input files, their verdicts and its result. */
export { chunksOf } from './bytes.js'
export type { HistoryCore, LaneNote, LaneOperation, LaneRow } from './core.js'
export { checkNamed, expectKnown, type HistoryFlags, isolationChecks } from './flags.js'
export { historyInput, readSource } from './input.js'
export { historyJson } from './json.js'
export { judgeHistoryFile, withoutWitnessOrders } from './judge.js'
export { missingModelError } from './missing-model.js'
export { CONVERT_MODES, CONVERT_OPTIONS, HISTORY_MODES, HISTORY_OPTIONS } from './options.js'
export type { FileOutcome, JudgedFile } from './outcome.js'
export type { HistoryOutput } from './result.js'
export { concludeHistories, type HistoryRun, historyRunJson, judgeHistories, runHistory } from './run.js'
export { rememberRecordedSecrets } from './secrets.js'
export { groupedPaths, historySourceOf } from './sources.js'
export { ownSpecificationOf, specificationOf } from './specification.js'
export {
  coveredAnomalies,
  type IsolationPart,
  type NamedAnomaly,
  type PartRow,
  type TransactionsOutcome,
  undecidedLevels,
} from './transactions.js'
