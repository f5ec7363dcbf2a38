/**
 * Why is there no linearization? As data, and in English.
 *
 * Three answers, the shorter the better: operations each of which must come before the next, in a cycle (`conflict.ts`,
 * after Gibbons & Korach, "Testing shared memories" (1997)); the smallest part of the history that is bad by itself
 * (`core.ts`); and the longest orders that go well, with what stands in the way of everything else (`prefixes.ts`).
 * Assumes that the object has been found illegal. Greedy, and limited in what it tries: a part may not be the smallest
 * there is. Read next: `evidence.ts`, then `refutation.ts`, which puts them together.
 */
export { coreOf, reduced } from './core.js'
export {
  type LinearizabilityEvidence,
  type LinearizableEvidence,
  type Linearization,
  type NotLinearizableEvidence,
  operationNamer,
  stateText,
} from './evidence.js'
export { explainLinearizability } from './explain.js'
export type { Orders } from './farthest.js'
export { longestOf, type OperationIndex, prefixOf } from './prefixes.js'
export { type Illegal, invalid, lazily, withCore } from './refutation.js'
