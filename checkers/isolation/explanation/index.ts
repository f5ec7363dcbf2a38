/**
 * Explains why a history violates a level that has already been refuted.
 *
 * A cycle of certain dependencies is used directly. Otherwise `minimise.ts` shrinks the history by delta debugging
 * (Zeller & Hildebrandt, 2002), and `prove.ts` searches for a readable proof. Both have work limits. Start with
 * `evidence.ts`, then `explain.ts`.
 */
export { cachedAnomalies, certainEvidence } from './certain-cycle.js'
export {
  type CoreTransaction,
  coreOfPart,
  type IsolationEvidence,
  liftContradiction,
  referencedTransactions,
  type Subhistory,
  subhistoryOf,
} from './evidence.js'
export { explainIsolation, explainWithAnomaly, explainWithTransactions } from './explain.js'
export { minimise, partOfTransactions } from './minimise.js'
export { anomalyName } from './naming.js'
export { findNearbyRefutation } from './neighbours.js'
export { prove } from './prove.js'
export { hiddenStepCount, stepText } from './wording.js'
