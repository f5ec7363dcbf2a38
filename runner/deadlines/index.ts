/** What lies beyond the bounds on time: the search past deadlines, and the limits that a proof states. */
export { answerDeadlineJob } from './job.js'
export { hasRunLater, laterStatesText, limitProof } from './proof-limits.js'
