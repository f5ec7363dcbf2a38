/** Entry point of the worker threads of `claims`. */
import { answerJobs } from '../../../runner/workers/index.js'
import { createClaimsHandler } from './jobs.js'

export const startClaimsWorker = (): void => answerJobs(createClaimsHandler())
