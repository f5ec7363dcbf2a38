/** Runs jobs in the calling thread. Suite objects need this, because functions cannot be sent to a worker thread. */
import { rememberEnvironment } from '../../kernel/base/secrets/index.js'
import { currentHost } from '../host/index.js'
import { type Executor, type JobAnswer, type JobHandler, type ProgressListener, WorkerLost } from './executor.js'
import type { Job } from './messages.js'

export class InlineExecutor implements Executor {
  isAlive = true

  constructor(
    private readonly handler: Promise<JobHandler>,
    private readonly shouldStop: (job: Job) => boolean,
  ) {}

  async run(job: Job, onProgress: ProgressListener): Promise<JobAnswer> {
    const handle = await this.handler
    // Yield between jobs, so that timers and abort signals can fire.
    await currentHost().threads.yield()
    if (!this.isAlive) throw new WorkerLost('the pool was closed')
    return handle(job, { onProgress, shouldStop: () => !this.isAlive || this.shouldStop(job) }).finally(
      rememberEnvironment,
    )
  }

  async close(): Promise<void> {
    this.isAlive = false
  }
}
