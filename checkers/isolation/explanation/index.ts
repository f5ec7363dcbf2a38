/**
 * Why does a history not keep a level? A few transactions that contradict each other, and the contradiction, step by
 * step.
 *
 * Where a cycle is certain, it is the evidence. Otherwise transactions and steps are left out as long as the rest is
 * still bad (`minimise.ts`: delta debugging, Zeller & Hildebrandt (2002)), and for what is left a proof is looked for
 * that a person can follow (`prove.ts`). Assumes that the level has been refuted. Limited in what it tries, so that it
 * ends soon. Read next: `evidence.ts`, then `explain.ts`.
 */
export { anomaliesIn, certainEvidence } from './certain-cycle.js'
export {
  type CoreTransaction,
  coreOfPart,
  type IsolationEvidence,
  inTheWhole,
  namedIn,
  type Subhistory,
  subhistoryOf,
} from './evidence.js'
export { explainIsolation } from './explain.js'
export { minimise, partOfTransactions } from './minimise.js'
export { anomalyName } from './naming.js'
export { refutedNearby } from './neighbours.js'
export { prove } from './prove.js'
export { introduction } from './wording.js'
