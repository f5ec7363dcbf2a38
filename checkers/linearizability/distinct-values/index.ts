/**
 * Linearizability without search, for histories in which each value is written, added, enqueued or pushed once.
 *
 * Distinct values determine the intervals in which the object certainly holds each value, and a history is legal if
 * these are consistent. Sources: Gibbons & Korach, "Testing shared memories" (1997), for registers; Henzinger, Sezgin &
 * Vafeiadis, "Aspect-oriented linearizability proofs" (2013), for queues; Lee & Mathur, "Efficient decrease-and-conquer
 * linearizability monitoring" (2025), for the rest. Assumes a built-in specification. O(n log n).
 * For registers and queues an order is built and replayed (`replay.ts`); if that fails, the search decides.
 * Start with `judge.ts`, which selects the algorithm, then `columns.ts` and `register.ts`.
 */
export { type ColumnsVerdict, type DistinctValuesVerdict, judgeColumns, judgeDistinctValues } from './judge.js'
export { operationsOnValues } from './table-columns.js'
