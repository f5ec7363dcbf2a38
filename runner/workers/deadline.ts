/** Waits for jobs under a deadline, because a model may never return. */
import type { Answers, Job } from './messages.js'
import { SHRINK_GRACE_MS, WorkerLost, type WorkerPool } from './pool.js'
import type { Stop } from './stop.js'

/**
 * Extra time for a job after a stop: `graceMs` before it is signalled to finish, then `finishMs` for running user code
 * to return.
 */
interface GracePeriod {
  readonly graceMs?: number
  readonly finishMs: number
}

/** The grace period for shrinking, so that a violation that was found can still be shown. */
export const SHRINK_GRACE: GracePeriod = { graceMs: SHRINK_GRACE_MS, finishMs: 1_000 }

/**
 * Resolves with the job's answer, or with the reason why there is none. Without `grace`, a stop abandons the job at
 * once.
 */
export async function awaitJob<T>(
  pool: WorkerPool,
  answer: Promise<T>,
  stop: Stop,
  grace?: GracePeriod,
): Promise<{ readonly answer: T } | { readonly lost: string }> {
  const timeUp = stop.promise.then(async (lost) => {
    if (grace === undefined) return { lost }
    await delay(grace.graceMs ?? 0)
    pool.finishEarly()
    await delay(grace.finishMs)
    return { lost }
  })
  try {
    return await Promise.race([answer.then((value) => ({ answer: value })), timeUp])
  } catch (error) {
    if (error instanceof WorkerLost) return { lost: error.message }
    throw error
  }
}

/** Where jobs run, and what ends the wait for them. */
export interface JobRunner {
  readonly pool: WorkerPool
  readonly stop: Stop
}

/** Runs a job for a caller that needs no reason if there is no answer, because of a stop or a lost worker. */
export async function answerTo<T extends Job['type']>(
  { pool, stop }: JobRunner,
  job: Job & { type: T },
  grace?: GracePeriod,
): Promise<Answers[T] | undefined> {
  const result = await awaitJob(pool, pool.run<T>(job), stop, grace)
  return 'answer' in result ? result.answer : undefined
}

/** The same for a job that only prepares or saves work. Its error is ignored too, because that work meets it again, and reports it. */
export const tryJob = <T extends Job['type']>(
  runner: JobRunner,
  job: Job & { type: T },
): Promise<Answers[T] | undefined> => answerTo<T>(runner, job).catch(() => undefined)

const delay = (ms: number): Promise<void> =>
  new Promise((settle) => {
    // A browser's timer is a number, and keeps nothing alive.
    setTimeout(settle, ms).unref?.()
  })

interface Batches<B> {
  readonly start: number
  readonly runs: number
  readonly window: number
  /** Starts a batch of at most `left` runs, beginning with run `start`. */
  readonly begin: (start: number, left: number) => { readonly count: number; readonly batch: Promise<B> }
  /** Consumes a batch. Returns true if no more are needed. */
  readonly take: (batch: B) => boolean
  /** How long a stop waits for the batches in flight, if they can end early. Default: they are abandoned. */
  readonly finishMs?: number
}

/** Consumes batches in run order, whatever order they finish in. Returns the reason if it was stopped early. */
export async function consumeBatches<B extends object>(
  { start, runs, window, begin, take, finishMs }: Batches<B>,
  stop: Stop,
): Promise<string | undefined> {
  const end = start + runs
  const inFlight: Promise<B>[] = []
  const timeUp =
    finishMs === undefined ? stop.promise : stop.promise.then((reason) => delay(finishMs).then(() => reason))
  let next = start
  for (;;) {
    while (inFlight.length < window && next < end && stop.reason() === undefined) {
      const { count, batch } = begin(next, end - next)
      batch.catch(() => {}) // it may never be awaited
      inFlight.push(batch)
      next += count
    }
    const first = inFlight.shift()
    if (!first) return next < end ? stop.reason() : undefined
    try {
      const batch = await Promise.race([first, timeUp])
      if (typeof batch === 'string') return batch
      if (take(batch)) return undefined
    } catch (error) {
      if (error instanceof WorkerLost) return error.message
      throw error
    }
  }
}
