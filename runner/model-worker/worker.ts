/** Entry point of the worker threads that run models. */
import { workerData } from 'node:worker_threads'
import { onReload } from '../../kernel/base/index.js'
import { currentHost } from '../host/index.js'
import { shippedSuites } from '../loading/shipped.js'
import type { WorkerSetup } from '../workers/messages.js'
import { answerJobs } from '../workers/worker-loop.js'
import { createModelJobHandler } from './jobs.js'

export async function startModelWorker(): Promise<void> {
  const { preload } = workerData as WorkerSetup
  if (preload === 'loader') await currentHost().files.startLoader()
  else if (preload !== undefined) await shippedSuites(preload.shipped)

  let handle = createModelJobHandler()
  onReload(() => {
    handle = createModelJobHandler()
  })
  answerJobs((job, context) => handle(job, context))
}
