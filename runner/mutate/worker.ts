/** Entry point of the worker threads that check mutants. */
import { answerJobs } from '../workers/worker-loop.js'
import { createMutationHandler } from './jobs.js'

export const startMutationWorker = (): void => answerJobs(createMutationHandler())
