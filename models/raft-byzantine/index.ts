/** Raft with one lying server, and a variant with a planted bug. */
export { type Config, configs, fields } from './configs.js'
export { type RaftByzantine, raftByzantine } from './model.js'
export { skipsLogComparison } from './variants.js'
