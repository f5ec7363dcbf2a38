/** Runs jobs in a worker thread, which can be terminated even if user code never returns. */

import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { HistoryError } from '../../checkers/history/index.js'
import { stringifyThrown } from '../../kernel/base/index.js'
import { declareSecrets } from '../../kernel/base/secrets/index.js'
import { ModelError } from '../../kernel/index.js'
import { UsageError } from '../platform/errors.js'
import { programUrl } from '../platform/package-paths.js'
import type { ControlMessage, ResetReply } from './control.js'
import { type Executor, type JobAnswer, type ProgressListener, WorkerLost } from './executor.js'
import { createHeartbeat, STALL_MESSAGE, watchHeartbeat } from './heartbeat.js'
import type { AnswerMessage, Job, WireError, WorkerData, WorkerSetup } from './messages.js'

/** Most objects of a run die with it. A young generation above V8's 48 MB needs fewer collections and promotes less. */
const YOUNG_GENERATION_MB = 96

/** Even an idle thread may be stuck, in a timer that the model has left behind. */
const REPLY_TIMEOUT_MS = 2_000

interface RunningJob {
  readonly resolve: (answer: JobAnswer) => void
  readonly reject: (error: unknown) => void
  readonly onProgress: ProgressListener
}

export class ThreadExecutor implements Executor {
  isAlive = true
  readonly #worker: Worker
  #running: RunningJob | undefined
  /** False while a job runs, since the thread then reads no message. */
  #canSaveCode = false
  #onReset: ((obstacle: string | undefined) => void) | undefined

  constructor(script: string, setup: WorkerSetup, memoryLimitBytes: number | undefined) {
    const workerData: WorkerData = { ...setup, heartbeat: createHeartbeat() }
    this.#worker = new Worker(programUrl(script), {
      workerData,
      resourceLimits:
        memoryLimitBytes === undefined
          ? { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB }
          : { maxOldGenerationSizeMb: Math.round(memoryLimitBytes / 2 ** 20) },
      // A worker that inherits this flag (from `node --input-type=module -e …`) refuses to load a file.
      ...(process.execArgv.some((flag) => flag.startsWith('--input-type')) && { execArgv: [] }),
    })
    this.#worker.on('message', (message: (AnswerMessage | ResetReply) & { readonly secrets?: readonly string[] }) => {
      // Some commands load the model only in a worker, and write the report in this thread.
      declareSecrets(message.secrets ?? [])
      if ('obstacle' in message) this.#onReset?.(message.obstacle ?? undefined)
      else this.#receive(message)
    })
    this.#worker.on('error', (error) => this.#fail(error))
    this.#worker.on('exit', () => this.#fail(new Error('it exited without an error')))
    this.#worker.on(
      'exit',
      watchHeartbeat(workerData.heartbeat, () => this.#endStalled()),
    )
    // A worker that has never had a job must not keep the process alive.
    this.#worker.unref()
  }

  run(job: Job, onProgress: ProgressListener): Promise<JobAnswer> {
    const worker = this.#worker
    worker.ref()
    this.#canSaveCode = false
    return new Promise((resolve, reject) => {
      this.#running = { resolve, reject, onProgress }
      worker.postMessage(job)
    })
  }

  /** Makes the thread forget its models, after its current job. Returns a reason if it must be replaced instead. */
  async reset(): Promise<string | undefined> {
    if (!this.isAlive) return 'it has ended'
    const { promise, resolve } = Promise.withResolvers<string | undefined>()
    const timer = setTimeout(resolve, REPLY_TIMEOUT_MS, 'it hangs')
    this.#onReset = resolve
    this.#worker.postMessage({ type: 'reset' } satisfies ControlMessage)
    this.#worker.unref()
    return promise.finally(() => clearTimeout(timer))
  }

  /** Gives a thread that has been reset the flag of its next pool. */
  adopt(finishEarly: WorkerSetup['finishEarly']): this {
    this.#worker.postMessage({ type: 'adopt', finishEarly } satisfies ControlMessage)
    return this
  }

  async close(): Promise<void> {
    if (this.isAlive && this.#canSaveCode) {
      this.#worker.postMessage({ type: 'exit' } satisfies ControlMessage)
      await once(this.#worker, 'exit', { signal: AbortSignal.timeout(REPLY_TIMEOUT_MS) }).catch(() => {})
    }
    await this.#worker.terminate()
  }

  #receive(message: AnswerMessage): void {
    this.#canSaveCode = 'answer' in message && message.hasUnsavedCode
    if ('progress' in message) this.#running?.onProgress(message.progress)
    else if ('answer' in message) this.#running?.resolve(message.answer)
    else this.#running?.reject(restoreError(message.error))
  }

  #endStalled(): void {
    this.isAlive = false
    this.#running?.reject(new ModelError('simulation', STALL_MESSAGE))
    void this.close()
  }

  #fail(error: unknown): void {
    this.isAlive = false
    const isMemory = (error as { code?: string }).code === 'ERR_WORKER_OUT_OF_MEMORY'
    const cause = error instanceof Error ? error.message : stringifyThrown(error)
    this.#running?.reject(new WorkerLost(isMemory ? 'memory limit reached' : `the model ended its thread: ${cause}`))
  }
}

/** Restores the class of an error, which structured cloning loses. */
function restoreError({
  name,
  message,
  place,
  schedule,
  missingTool,
  failedAssertion,
  unmapped,
  stack,
}: WireError): Error {
  if (name === 'ModelError') {
    const error = new ModelError(place ?? '', '')
    error.message = message
    error.schedule = schedule ?? []
    if (missingTool !== undefined) error.missingTool = missingTool
    if (stack !== undefined) error.stack = stack
    if (unmapped !== undefined) error.unmapped = unmapped
    return Object.assign(error, failedAssertion)
  }
  if (name === 'WorkerLost') return new WorkerLost(message)
  if (name === 'HistoryError') {
    const error = new HistoryError({ expected: '', got: '' })
    error.message = message
    return error
  }
  const error = name === 'UsageError' ? new UsageError(message) : new Error(message)
  if (stack !== undefined) error.stack = stack
  return error
}
