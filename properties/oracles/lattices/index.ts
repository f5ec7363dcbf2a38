/** Lattices of levels as properties, with the strongest expected levels pinned per configuration. */
export { consistencyLattice } from './consistency.js'
export { isolationLattice } from './isolation.js'
export type { Pinned } from './pinned.js'
export { levelsAmong, type Strongest, strongestDecided, strongestHolding, weakestAmong } from './strongest.js'
