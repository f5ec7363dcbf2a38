/** Values, errors and names that checkers share with the kernel. */

export { checkOptionNames, describeArgument, knownName, normalizeName, type OptionShape } from './arguments.js'
export { type CitingText, withCitations } from './citations.js'
export { errorsFieldOf } from './error-budget.js'
export { LimitExceeded, stringifyThrown } from './errors.js'
export { explainOrElse, explanationFailure } from './explanation-failure.js'
export type { EventType, History, HistoryEvent, Value } from './history-event.js'
export { announce, type DeclaredKind, setLoadListener } from './load-listener.js'
export { firstIndexWhere } from './lookup.js'
export { MinHeap } from './min-heap.js'
export { findTypo, nearestName, noSuchName, shownNames, suggestName } from './nearest.js'
export { forgetModels, onReload, preventReload } from './reload.js'
export { quoteShellWord } from './shell.js'
export { listText, textOrJson } from './text.js'
export { ArgumentError, UsageError } from './usage-error.js'
export {
  hasPlainPrototype,
  initialOf,
  isList,
  isRecord,
  sameValue,
  showValue,
  valueKey,
  WHOLE_VALUE_LENGTH_MAX,
  withDistinctValues,
} from './value.js'
export {
  NARROW_OUTCOMES_MAX,
  stepsOfWideWork,
  TooManyOutcomes,
  TooWideForAnySearch,
  wideWorkOf,
  wideWorkSpent,
  workOfDraw,
} from './wide-work.js'
