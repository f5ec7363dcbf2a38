/**
 * The log of the jobs that a shard executed. A job's answer depends only on the job, so `merge` can run the ordinary check
 * and take answers from the logs. That makes its report equal to the unsharded one, whatever the logs lack.
 */

import type { BatchResult } from '../../explore/index.js'
import { type BatchCoverage, dropKnownCoverage, mergeCoverage } from '../../explore/judging/coverage/index.js'
import { holdsSecret } from '../../kernel/base/secrets/index.js'
import type { Answers, Job, JobAnswer, JobInterceptor } from '../../runner/workers/index.js'
import { fromPortable, type PathNames, toPortable } from './codec.js'
import { jsonDigest } from './envelope.js'

/** Encoded answers by the key of their job. */
export type JobLog = Record<string, unknown>

type BatchJob = Extract<Job, { type: 'batch' }>

/** Leaves out the fields that depend on the machine or on other batches. */
function jobIdentity(job: Job): object {
  switch (job.type) {
    case 'batch':
      return { ...job, request: { ...job.request, open: undefined, statesBelow: undefined } }
    case 'counterexample':
      return { ...job, request: { ...job.request, workers: undefined } }
    case 'exhaust':
      return { ...job, request: { ...job.request, workers: undefined, memoryLimitBytes: undefined } }
    case 'guided':
      return { ...job, cancel: undefined, hasNextTurn: undefined }
    default:
      return job
  }
}

const keyOf = (job: Job, paths: PathNames): string => jsonDigest(toPortable(jobIdentity(job), paths))

/** Records the jobs of a pool. Jobs that fail are left out, so `merge` repeats them and reports the error itself. */
export class JobRecorder {
  readonly log: JobLog = {}
  /** By target: the run after the last batch that was requested, and the coverage up to it. */
  readonly #progress = new Map<string, { next: number; covered: Promise<BatchCoverage | undefined> }>()

  constructor(private readonly paths: PathNames) {}

  readonly intercept: JobInterceptor = async (job, execute) => {
    if (job.type === 'batch') return this.#recordBatch(job, execute() as Promise<BatchResult>)
    const answer = await execute()
    const isCutShort = job.type === 'exhaust' && (answer as Answers['exhaust']).report.end === 'stop'
    // The values of conditions may be secrets that no state or message holds.
    const isSecret = job.type === 'code' && holdsSecret(answer)
    if (job.type !== 'load' && !isCutShort && !isSecret) this.#add(job, answer)
    return answer
  }

  /**
   * Keeps only the fingerprints that a batch adds to the earlier ones of this shard, which `merge` always consumes first.
   * Whole sketches would take up to a megabyte per batch.
   */
  async #recordBatch(job: BatchJob, answer: Promise<BatchResult>): Promise<BatchResult> {
    const target = JSON.stringify([job.target, job.request.seed])
    // A target that is named twice starts over, and its batches may interleave with those of the first.
    const progress = this.#progress.get(target)
    const before = progress?.next === job.request.start ? progress.covered : undefined
    const recorded = Promise.all([before, answer]).then(([earlier, batch]) => {
      const coverage = earlier === undefined ? batch.coverage : dropKnownCoverage(earlier, batch.coverage)
      if (!batch.isStopped) this.#add(job, { ...batch, coverage })
      return earlier === undefined ? coverage : mergeCoverage(earlier, coverage)
    })
    const covered = recorded.catch(() => undefined)
    this.#progress.set(target, { next: job.request.start + job.request.count, covered })
    await covered
    return answer
  }

  #add(job: Job, answer: JobAnswer): void {
    this.log[keyOf(job, this.paths)] = toPortable(answer, this.paths)
  }
}

/** Answers jobs from the logs. Any other job is reported to `onMissing` and executed. */
export function replayJobs(logs: readonly JobLog[], paths: PathNames, onMissing: (job: Job) => void): JobInterceptor {
  const answers = new Map(logs.flatMap((log) => Object.entries(log)))
  return async (job, execute) => {
    const logged = answers.get(keyOf(job, paths))
    const decoded = logged === undefined ? undefined : (fromPortable(logged, paths) as JobAnswer)
    const answer = job.type === 'batch' && decoded ? restrictToOpenProperties(decoded as BatchResult, job) : decoded
    if (answer !== undefined) return answer
    onMissing(job)
    return execute()
  }
}

/** A shard also evaluates the properties that the earlier runs of other shards have decided. */
function restrictToOpenProperties(batch: BatchResult, { request: { open } }: BatchJob): BatchResult | undefined {
  const findings = batch.findings.filter(({ property }) => open.includes(property))
  return findings.length === open.length ? { ...batch, findings } : undefined
}
