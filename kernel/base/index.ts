/** Values, errors and names that checkers share with the kernel. */
export { type CitingText, withCitations } from './citations.js'
export { withDefaultSettings } from './default-settings.js'
export type { EventType, History, HistoryEvent, Value } from './event.js'
export { firstIndexWhere, getOrInsert } from './lookup.js'
export { MinHeap } from './min-heap.js'
export { findTypo, nearestName, noSuchName, shownNames, suggestName } from './nearest.js'
export { quoteShellWord } from './shell.js'
export { hasPlainPrototype, initialOf, isList, isRecord, sameValue, showValue, valueKey } from './value.js'
