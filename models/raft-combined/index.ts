/** Raft with its common extensions combined, and variants with bugs that were reported in libraries. */

export { type Config, configs } from './configs.js'
export { fields } from './fields.js'
export { raftCombined } from './model.js'
export type { Request } from './operations.js'
export { type Context, Peer, type RaftCombined, Roster, type Step } from './state.js'
export { acceptsEarlierIncarnation, keepsPurgedMembership, trustsTrailingEntries } from './variants.js'
