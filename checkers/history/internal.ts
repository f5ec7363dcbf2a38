/** Exports for other folders. They are not part of the public `index.ts`. */
export { namesAccepting } from './accepted-operations.js'
export { eachLine, lineOf } from './bytes/lines.js'
export { defaultCheckFor, findUnsupportedQuery, isTransactional, nilReadNotes } from './check-defaults.js'
export {
  edgeSentences,
  explainWithCitations,
  type HistoryCitation,
  type HistoryExplanation,
  type HistorySentence,
  historyCitationText,
} from './citations.js'
export { isNemesis, isNumberingNote } from './clients.js'
export { convertHistory, writtenFormats } from './convert.js'
export { describeEmptyRemovals, describeFailedReads } from './failed-reads.js'
export { isReadName } from './formats/index.js'
export { describeInitialValues, findInitialValues } from './initial-values.js'
export { copyResults, findBlankReads, findMissingResults, isSameRun } from './missing-results.js'
export { originOf, rememberOrigin } from './origins.js'
export { placeOfTransaction, placeText } from './places.js'
export { expandRangeReads } from './range-reads.js'
export { openText, readRecorded } from './read.js'
export { Collector, type Recorded } from './recorded.js'
export { peek, sourceLocation } from './source.js'
export { isLogStepList, isTransaction } from './steps.js'
export { ABSENT } from './table.js'
export { Times } from './time.js'
export { transactionsOf } from './transactions.js'
