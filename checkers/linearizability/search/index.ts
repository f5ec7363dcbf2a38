/**
 * Searches one object's operations for an order that respects real time and satisfies the specification.
 *
 * Source: Wing & Gong, "Testing and verifying concurrent objects" (1993); Lowe, "Testing for linearizability" (2017):
 * depth-first search with a visited set. The header of `search.ts` lists our extensions and why they are sound. Assumes
 * one object; `partition.ts` partitions a history. Exponential in the number of concurrent operations and linear in the
 * total. Start with `problem.ts`, then `search.ts`. `replay.ts` confirms the order that is found.
 */
export { type ObjectPartition, partitionOperations, partitionTable, problemOfObject, problemsOf } from './partition.js'
export { callOf, isCompleted, isPassive, type Problem, problemOf } from './problem.js'
export { describeOrderFlaw, findLinearizationFlaw, findReplayFlaw, type OrderFlaw } from './replay.js'
export { Search } from './search.js'
export { Interrupted, REJECTED } from './transitions.js'
