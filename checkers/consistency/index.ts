/**
 * Consistency levels of single reads and writes, from linearizability down to the four session guarantees.
 *
 * Each level delegates to another folder; causal consistency uses `isolation/` on one-step transactions. Assumes
 * registers or lists. See `../consistency-levels.ts` for the hierarchy and its sources.
 */

export {
  type ConsistencyLevel,
  consistencyLevels,
  impliesConsistency,
  knownConsistencyLevel,
} from '../consistency-levels.js'
export { causal } from './causal.js'
export { consistency } from './checker.js'
