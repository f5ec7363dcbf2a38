/** Runs the jobs of `mutate`, each under a limit on its CPU time. A thread that exceeds it is replaced. */
import type { ProtocolReference } from '../loading/find-protocol.js'
import { WORKERS_MAX } from '../platform/address-space.js'
import { currentEnvironment } from '../platform/environment.js'
import type { WorkerKind } from '../workers/executor.js'
import { WorkerLost, WorkerPool } from '../workers/pool.js'
import { type Stop, TIMER_MAX_MS } from '../workers/stop.js'
import type { MutationAnswers, MutationJob } from './jobs.js'
import { TIME_LIMIT_REASON } from './trial.js'

const MUTATION_WORKER: WorkerKind = {
  script: 'runner/mutate/worker',
  loadHandler: async () => (await import('./jobs.js')).createMutationHandler(),
}
const POLL_MS = 100

/** A job has no result: it ran out of time or memory, or the whole command was stopped. */
export class JobAborted extends Error {
  constructor(
    message: string,
    readonly isStop: boolean,
  ) {
    super(message)
  }
}

interface RunningJob {
  cpuMs: number
  readonly limitMs: number
  readonly abort: (error: JobAborted) => void
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

export class TimedPool {
  readonly size: number
  /** The idle slots, each a pool with one thread. A slot is undefined before its first job, and after an aborted one. */
  readonly #free: (WorkerPool | undefined)[]
  readonly #waiting: ((pool: WorkerPool | undefined) => void)[] = []
  readonly #pools = new Set<WorkerPool>()
  readonly #running = new Set<RunningJob>()
  readonly #timer = setInterval(() => this.#charge(), POLL_MS).unref()
  #chargedUntil = processCpuMs()
  #isClosed = false

  constructor(
    size: number,
    private readonly memoryLimitBytes: number | undefined,
    private readonly reference: ProtocolReference,
    private readonly stop: Stop,
  ) {
    this.size = currentEnvironment().inProcess ? 1 : Math.min(size, WORKERS_MAX)
    this.#free = new Array(this.size).fill(undefined)
    void stop.promise.then((reason) => {
      for (const { abort } of this.#running) abort(new JobAborted(reason, true))
    })
  }

  /** Throws `JobAborted` if the job does not finish. */
  async run<T extends MutationJob['type']>(
    job: MutationJob & { readonly type: T },
    limitMs = Infinity,
  ): Promise<{ readonly answer: MutationAnswers[T]; readonly cpuMs: number }> {
    let pool =
      this.#free.length > 0
        ? this.#free.pop()
        : await new Promise<WorkerPool | undefined>((take) => this.#waiting.push(take))
    try {
      this.#expectRunning()
      if (pool === undefined) {
        pool = new WorkerPool(1, this.memoryLimitBytes, MUTATION_WORKER)
        this.#pools.add(pool)
        // Loading the model does not count towards a mutant's limit.
        await this.#execute(pool, { type: 'prepare' }, Infinity)
      }
      return (await this.#execute(pool, job, limitMs)) as { answer: MutationAnswers[T]; cpuMs: number }
    } catch (error) {
      if (pool !== undefined && this.#pools.delete(pool)) await pool.close()
      pool = undefined
      throw error instanceof WorkerLost ? new JobAborted(error.message, false) : error
    } finally {
      const next = this.#waiting.shift()
      if (next === undefined) this.#free.push(pool)
      else next(pool)
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    clearInterval(this.#timer)
    await Promise.all([...this.#pools].map((pool) => pool.close()))
  }

  #expectRunning(): void {
    const reason = this.#isClosed ? 'stopped' : this.stop.reason()
    if (reason !== undefined) throw new JobAborted(reason, true)
  }

  async #execute(pool: WorkerPool, job: MutationJob, limitMs: number): Promise<{ answer: object; cpuMs: number }> {
    this.#charge()
    let running!: RunningJob
    const aborted = new Promise<never>((_, abort) => {
      running = { cpuMs: 0, limitMs, abort }
    })
    this.#running.add(running)
    // A job in the calling thread blocks the timer, so it polls the limit itself.
    const reason = (): string | undefined => {
      this.#charge()
      return running.cpuMs > limitMs ? 'timed out' : this.stop.reason()
    }
    const isInline = currentEnvironment().inProcess === true
    if (isInline) pool.observe({ reason, promise: new Promise(() => {}) })
    try {
      const request = {
        reference: this.reference,
        job,
        ...(isInline && limitMs <= TIMER_MAX_MS && { callLimitMs: limitMs }),
      }
      const answer = await Promise.race([aborted, pool.run({ type: 'custom', request })])
      // A job that was told to stop returns a partial result.
      this.#expectRunning()
      if (reason() !== undefined) await aborted
      return { answer, cpuMs: running.cpuMs }
    } finally {
      this.#running.delete(running)
    }
  }

  /**
   * Divides the CPU time that the process has used since the last call equally among the running jobs, because Node has no
   * CPU clock per thread. Unlike elapsed time, this does not depend on the load from other processes.
   */
  #charge(): void {
    const now = processCpuMs()
    for (const job of this.#running) {
      job.cpuMs += (now - this.#chargedUntil) / this.#running.size
      if (job.cpuMs > job.limitMs) job.abort(new JobAborted(TIME_LIMIT_REASON, false))
    }
    this.#chargedUntil = now
  }
}
