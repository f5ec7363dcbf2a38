/**
 * Searches for a version order that satisfies a level. Used above causal consistency, and for weaker levels if reads
 * are ambiguous.
 *
 * Starts from the known edges (`polygraph/`) and an order close to the observed one. The SAT solver resolves only the
 * conflicts, with acyclicity as its theory (Pearce & Kelly, "A dynamic topological sort algorithm for directed acyclic
 * graphs", 2006). NP-complete, but database histories leave few choices. Assumes no single-read flaws. Start with
 * `search.ts`.
 */
export { hasCommittedWitness } from './committed-witness.js'
export { decideBySearch, hasReachedMemoryLimit } from './search.js'
export { hasSerialWitness } from './serial-witness.js'
