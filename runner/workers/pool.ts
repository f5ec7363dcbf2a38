/** A first-in, first-out job queue, served by worker threads or by the calling thread. */
import { WORKERS_MAX } from '../platform/address-space.js'
import { currentEnvironment } from '../platform/environment.js'
import {
  type Executor,
  FINISH,
  type JobAnswer,
  mustFinish,
  type ProgressListener,
  type WorkerKind,
} from './executor.js'
import { InlineExecutor } from './inline-executor.js'
import type { Answers, Job, ProgressOf, WorkerSetup } from './messages.js'
import { resumptionKeyOf } from './resumption.js'
import type { Stop } from './stop.js'
import { ThreadExecutor } from './thread-executor.js'
import { areThreadsKept, retireThread, takeWarmThread } from './warm-threads.js'

export { WorkerLost } from './executor.js'

/** Extra time for shrinking after a stop, so that a violation that was found can still be shown. */
export const SHRINK_GRACE_MS = 2_000

/**
 * Starting a thread costs as much as a small check, so a pool has only one until the process has spent this much CPU time
 * on its jobs, or has waited this long for them.
 */
const SINGLE_THREAD = { cpuMs: 300, wallMs: 1_500, pollMs: 25 }

const cpuMs = (): number => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Answers a job, by calling `execute` or without it. */
export type JobInterceptor = (job: Job, execute: () => Promise<JobAnswer>) => Promise<JobAnswer>

/** A field of a job that asks for an addition to its answer: the code that it reaches, or a comparison with the base. */
type WatchFlag = 'watchesLines' | 'comparesSteps'

interface JobWatcher {
  /** Default: every job gets the flag. */
  readonly isSelected?: (job: Job) => boolean
  /** Receives the answers of all jobs. */
  readonly onAnswer?: (job: Job, answer: JobAnswer) => void
}

interface QueuedJob {
  readonly job: Job
  readonly resolve: (answer: JobAnswer) => void
  readonly reject: (error: unknown) => void
  readonly onProgress: ProgressListener
}

export class WorkerPool {
  /** Maximum number of jobs that run at once. */
  readonly size: number
  readonly #inProcess = currentEnvironment().inProcess === true
  #idle: Executor[] = []
  readonly #busy = new Set<Executor>()
  /** By the key of resumable work: who has it. */
  readonly #owners = new Map<string, Executor>()
  readonly #queue: QueuedJob[] = []
  /** Shared memory, because a worker reads no messages while it shrinks or searches. */
  readonly #finishEarly = new Int32Array(new SharedArrayBuffer(4))
  #stop: Stop | undefined
  #stoppedAt: number | undefined
  #isClosed = false
  #threadsMax = 1
  #growthTimer: NodeJS.Timeout | undefined
  #interceptor: JobInterceptor = (_, execute) => execute()
  readonly #watchers = new Map<WatchFlag, JobWatcher>()

  /** Executors start on demand. `memoryLimitBytes` bounds the heap of each worker thread. */
  constructor(
    size: number,
    readonly memoryLimitBytes: number | undefined,
    readonly kind: WorkerKind,
  ) {
    this.size = this.#inProcess ? 1 : Math.min(size, WORKERS_MAX)
  }

  /** Starts an executor early, so that it loads its modules and `preload` while the caller plans. */
  prepare(preload: WorkerSetup['preload']): void {
    this.#idle.push(this.#start(preload))
  }

  /** Lets in-process jobs poll `stop`: they block the timers that would otherwise call `finishEarly`. */
  observe(stop: Stop): void {
    this.#stop = stop
    void stop.promise.then(() => {
      Atomics.compareExchange(this.#finishEarly, 0, FINISH.none, FINISH.batches)
      // The jobs that a stop still needs must not wait for one that hangs.
      this.#grow()
    })
  }

  /** Passes all later jobs through `interceptor`. */
  intercept(interceptor: JobInterceptor): void {
    this.#interceptor = interceptor
  }

  /** Sets the flag on later jobs. The watcher replaces the flag's earlier one, and `undefined` ends the watch. */
  watch(flag: WatchFlag, watcher: JobWatcher | undefined): void {
    if (watcher === undefined) this.#watchers.delete(flag)
    else this.#watchers.set(flag, watcher)
  }

  run<T extends Job['type']>(
    job: Job & { type: T },
    onProgress: (progress: ProgressOf<T>) => void = () => {},
  ): Promise<Answers[T]> {
    const execute = (): Promise<JobAnswer> =>
      new Promise((resolve, reject) => {
        const flags = [...this.#watchers].filter(([, { isSelected }]) => isSelected?.(job) ?? true)
        this.#queue.push({
          job: { ...Object.fromEntries(flags.map(([flag]) => [flag, true])), ...job },
          resolve,
          reject,
          onProgress: onProgress as ProgressListener,
        })
        this.#dispatch()
      })
    const answer = this.#interceptor(job, execute)
    // The caller handles a failure.
    for (const { onAnswer } of this.#watchers.values())
      answer.then(
        (value) => onAnswer?.(job, value),
        () => {},
      )
    return answer as Promise<Answers[T]>
  }

  /** Makes running and future jobs return partial results. */
  finishEarly(): void {
    Atomics.store(this.#finishEarly, 0, FINISH.all)
  }

  /** Runs `action`, and closes the pool however it ends. */
  async use<T>(action: (pool: WorkerPool) => Promise<T>): Promise<T> {
    try {
      return await action(this)
    } finally {
      await this.close()
    }
  }

  /** Terminates all workers, even inside user code, unless the process keeps them warm. Unfinished jobs never settle. */
  async close(): Promise<void> {
    this.#isClosed = true
    clearInterval(this.#growthTimer)
    const release = (executor: Executor): Promise<void> => {
      if (!(areThreadsKept() && executor instanceof ThreadExecutor)) return executor.close()
      this.finishEarly()
      return retireThread(this.kind.script, executor)
    }
    await Promise.all([...this.#idle, ...this.#busy].map(release))
  }

  #growLater(): NodeJS.Timeout {
    const [cpuStart, wallStart] = [cpuMs(), performance.now()]
    return setInterval(() => {
      if (cpuMs() - cpuStart < SINGLE_THREAD.cpuMs && performance.now() - wallStart < SINGLE_THREAD.wallMs) return
      this.#grow()
    }, SINGLE_THREAD.pollMs).unref()
  }

  #grow(): void {
    clearInterval(this.#growthTimer)
    this.#threadsMax = this.size
    this.#dispatch()
  }

  #dispatch(): void {
    if (this.#threadsMax < this.size && !this.#isClosed) this.#growthTimer ??= this.#growLater()
    this.#idle = this.#idle.filter(({ isAlive }) => isAlive)
    while (this.#queue.length > 0 && this.#busy.size < this.#threadsMax && !this.#isClosed) {
      const queued = this.#queue.shift()!
      void this.#execute(this.#takeExecutor(queued.job), queued)
    }
  }

  /** Prefers the one that can resume the job, but does not wait for it: its current job may be much longer than the repeated work. */
  #takeExecutor(job: Job): Executor {
    const key = resumptionKeyOf(job)
    const owner = key === undefined ? undefined : this.#owners.get(key)
    const executor = this.#idle.find((each) => each === owner) ?? this.#idle.at(-1) ?? this.#start()
    this.#idle = this.#idle.filter((each) => each !== executor)
    if (key !== undefined) this.#owners.set(key, executor)
    return executor
  }

  async #execute(executor: Executor, { job, resolve, reject, onProgress }: QueuedJob): Promise<void> {
    this.#busy.add(executor)
    const [result] = await Promise.allSettled([executor.run(job, onProgress)])
    if (this.#isClosed) return
    this.#busy.delete(executor)
    this.#idle.push(executor)
    if (result.status === 'fulfilled') resolve(result.value)
    else reject(result.reason)
    this.#dispatch()
  }

  #start(preload?: WorkerSetup['preload']): Executor {
    if (this.#inProcess) return new InlineExecutor(this.kind.loadHandler(), (job) => this.#shouldStop(job))
    const [{ script }, finishEarly] = [this.kind, this.#finishEarly]
    return (
      takeWarmThread(script)?.adopt(finishEarly) ??
      new ThreadExecutor(script, { finishEarly, preload }, this.memoryLimitBytes)
    )
  }

  #shouldStop(job: Job): boolean {
    if (mustFinish(this.#finishEarly, job)) return true
    if (this.#stop?.reason() === undefined) return false
    this.#stoppedAt ??= performance.now()
    return job.type !== 'counterexample' || performance.now() - this.#stoppedAt > SHRINK_GRACE_MS
  }
}
