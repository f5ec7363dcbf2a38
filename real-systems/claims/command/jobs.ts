/** Answers the jobs of `claims`, in a worker thread or in the calling thread. */
import { createModelJobHandler } from '../../../runner/model-worker/internal.js'
import type { JobHandler } from '../../../runner/workers/index.js'
import { type ExperimentName, experiments } from '../statements/data/index.js'

export interface ExperimentRequest {
  readonly experiment: ExperimentName
  readonly seed: number
}

export function createClaimsHandler(): JobHandler {
  const answerOnModel = createModelJobHandler()
  return async (job, context) => {
    if (job.type !== 'custom') return answerOnModel(job, context)
    const { experiment, seed } = job.request as ExperimentRequest
    return experiments[experiment](seed)
  }
}
