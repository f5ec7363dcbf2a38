/** The worker threads of `claims`. They run models, and also the experiments on generated data. */
import { WorkerPool } from '../../../runner/workers/index.js'
import type { ExperimentFinding } from '../statements/data/index.js'
import type { ExperimentRequest } from './jobs.js'

export const createClaimsPool = (size: number): WorkerPool =>
  new WorkerPool(size, undefined, {
    script: 'real-systems/claims/command/worker',
    loadHandler: async () => (await import('./jobs.js')).createClaimsHandler(),
  })

export const experimentInPool = (pool: WorkerPool, request: ExperimentRequest): Promise<ExperimentFinding> =>
  pool.run({ type: 'custom', request }) as Promise<ExperimentFinding>
