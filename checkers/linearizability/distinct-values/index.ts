/**
 * Is there a linearization, where each value is written, added, enqueued or pushed once? Then nothing need be searched.
 *
 * Who used a value is known, so that it is known when the object held it for certain; a history is legal if these times
 * fit. Sources: Gibbons & Korach, "Testing shared memories" (1997), for registers; Henzinger, Sezgin & Vafeiadis,
 * "Aspect-oriented linearizability proofs" (2013), for queues; Lee & Mathur, "Efficient decrease-and-conquer
 * linearizability monitoring" (2025), for the rest. Assumes that the specification is one of those that come with
 * Faultline. O(n log n). Read next: `judge.ts`, which chooses the algorithm, then `columns.ts` and `register.ts`.
 */
export { type ColumnsVerdict, type DistinctValuesVerdict, judgeColumns, judgeDistinctValues } from './judge.js'
export { operationsAbout } from './table-columns.js'
