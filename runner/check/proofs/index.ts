/** The proofs that a suite requires, and the larger searches with which `check` may reach a proof. */

export { requiresProof } from './requirement.js'
export { withdrawUnprovedPasses } from './withdraw-passes.js'
