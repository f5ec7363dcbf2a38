/**
 * Transaction isolation levels, from read uncommitted to strict serializability.
 *
 * `observations/` matches reads to writes by value; ambiguous reads require a search. A level is violated by a
 * dependency cycle that it forbids: Adya, "Weak consistency" (1999). Levels up to causal are decided by near-linear
 * inference (`weak-levels/`). Stronger ones search for a version order (`version-order/`), which is NP-complete but
 * usually tightly constrained. `explanation/` shrinks and explains violations. Start with `levels/levels.ts`, then
 * `judge.ts`.
 */
export { checkHistory, type IsolationOptions, isolation, type Transactional } from './check.js'
export { explainIsolation, explainWithTransactions, type IsolationEvidence } from './explanation/index.js'
export { type IsolationResult, judgeLevel } from './judge.js'
export { judgeLattice, type Lattice, type LatticeLevel, undecidedLattice } from './lattice.js'
export {
  type Definition,
  hierarchyOf,
  type IsolationLevel,
  implies,
  isolationLevels,
  knownLevel,
  levelNamed,
  levelsNear,
} from './levels/index.js'
export { observeItems, UncertainReads, withDistinctPlaceholders } from './observations/index.js'
