/**
 * Consistency levels of single reads and writes, from linearizability down to the four session guarantees.
 *
 * Each level delegates to another folder; causal consistency uses `isolation/` on one-step transactions. Assumes
 * registers or lists. See `levels.ts` for the hierarchy and its sources.
 */
export { causal } from './causal.js'
export { consistency } from './checker.js'
export { type ConsistencyLevel, consistencyLevels, impliesConsistency, knownConsistencyLevel } from './levels.js'
