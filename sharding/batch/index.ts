/** `worker`: answers jobs from standard input. */
export { JobHost } from './host.js'
export { checkHistoryText } from './inline-history.js'
export { type BatchJob, errorLine, parseJob } from './job.js'
export { inputLines, JOB_BYTES_MAX } from './lines.js'
