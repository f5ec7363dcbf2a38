/** Raft with membership changes, and a variant with a planted bug. */

export { sequence } from '../shared/sequence.js'
export { reconfigure } from './changes.js'
export { type Config, changesIn, configs, conflict, fields, type Request } from './configs.js'
export { raftMembership } from './model.js'
export { among } from './released.js'
export { Change, type Context, fail, isMembershipCommitted, Member, membersIn, membersOf, next, protocol,
  type RaftMembership, role, type Step, variant } from './state.js'
export { overlappingChanges } from './variants.js'
