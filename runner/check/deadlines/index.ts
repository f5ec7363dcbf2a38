/** What a report says of the bounds on time: the limits of a proof, and the searches that went past them. */
export { hasRunLater, laterStatesText, limitProof } from './proof-limits.js'
