/**
 * Computes the reads-from relation and finds single-read anomalies.
 *
 * Reads are matched to writes by value, and a list's longest read determines its append order. Source: Kingsbury &
 * Alvaro, "Elle: inferring isolation anomalies from experimental observations" (2020). List elements must be unique per
 * key; a register value with several writers stays ambiguous. A predicate read becomes one read per row. O(steps + list elements). Start with `observations.ts`,
 * then `observe.ts`.
 */
export { readsByKey, startOffsetsOf, writersByKey } from './by-key.js'
export { withCommittedElementsOnly } from './committed-lists.js'
export type { AccessAt, Flaw, FlawName } from './flaws.js'
export { AMBIGUOUS_WRITER, INITIAL, NEVER, NONE, type Observations, type TransactionHistory } from './observations.js'
export { observe } from './observe.js'
export { observeItems } from './observe-items.js'
export { withDistinctPlaceholders } from './placeholders.js'
export { areCopiesOfRow } from './predicate-reads.js'
export { explainsRead } from './resolver.js'
export {
  finalWrite,
  finalWriteAfter,
  forEachWriterRead,
  predicateMark,
  readAt,
  showsWriterOrder,
  writtenBy,
} from './steps.js'
export { UncertainReads } from './unknown-writes.js'
export { withoutAmbiguousReads, withoutPredicateAntiDependencies } from './views.js'
