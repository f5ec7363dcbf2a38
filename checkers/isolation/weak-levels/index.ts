/**
 * Does a history keep read uncommitted, read committed, read atomic or causal?
 *
 * Who could know of a write, and read an older one, says that the write came later: such orders are gathered until they
 * make a cycle or nothing new follows. Sources: Biswas & Enea, "On the complexity of checking transactional
 * consistency" (2019); Møldrup & Pavlogiannis, "AWDIT: an optimal weak database isolation tester" (2025). Assumes that
 * it is known who read from whom. A round takes O(n^1.5) up to read atomic, and O(n × sessions) for causal; few are
 * needed. Read next: `decide.ts`, then `read-atomic.ts`.
 */
export { decideWeak, decideWeakLevels, isWeakLevel, type WeakLevel, weakLevels } from './decide.js'
