/** The worker threads of an audit. */
import type { WireTarget } from '../../../runner/loading/index.js'
import { WorkerPool } from '../../../runner/workers/index.js'
import type { Question } from '../promise.js'
import type { AuditAnswer } from './answer.js'

export interface AuditRequest {
  readonly question: Question
  readonly faults: WireTarget['faults']
}

export const createAuditPool = (size: number): WorkerPool =>
  new WorkerPool(size, undefined, {
    script: 'real-systems/audit/command/worker',
    loadHandler: async () => (await import('./jobs.js')).createAuditHandler(),
  })

export const decideInPool = (pool: WorkerPool, request: AuditRequest): Promise<AuditAnswer> =>
  pool.run({ type: 'custom', request }) as Promise<AuditAnswer>
