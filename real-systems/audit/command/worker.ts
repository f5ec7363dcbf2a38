/** Entry point of the worker threads that decide audit questions. */
import { answerJobs } from '../../../runner/workers/index.js'
import { createAuditHandler } from './jobs.js'

export const startAuditWorker = (): void => answerJobs(createAuditHandler())
