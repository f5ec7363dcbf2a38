/** Collects the code that the jobs of a pool reach in a user's model, to name the lines that never ran. */

import type { UnreachedLines } from '../../../explore/analyses/causes/index.js'
import { FIRST_LATE_RUN } from '../../../explore/index.js'
import { modelKind } from '../../../kernel/index.js'
import type { Target } from '../../loading/targets.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import type { JobAnswer } from '../../workers/executor.js'
import type { Job } from '../../workers/messages.js'
import type { WorkerPool } from '../../workers/pool.js'
import { FIRST_ROUND } from '../rounds.js'
import { isWatchedJob, type ReachedSites, type WithReached } from './reached-sites.js'

/** `unmeasured` if the model has no instrumented copy that behaves like it. */
export type LineCoverage = readonly UnreachedLines[] | 'unmeasured'

export interface WithUnreached {
  /** By each target of a suite, for all its configurations together. */
  readonly unreached?: ReadonlyMap<Target, LineCoverage>
}

interface Outcome {
  readonly target: Target
  readonly asExpected: boolean | null
  readonly interrupted?: string | undefined
  readonly isCutShort?: boolean
  readonly error?: unknown
  readonly runs?: number
  readonly worlds?: { readonly generated: number }
}

const suiteKey = ({ reference }: Pick<WireTarget, 'reference'>): string =>
  JSON.stringify([reference.file, reference.suite, reference.variant])

export class LineWatch {
  readonly #answers: {
    readonly job: Job & { readonly target: WireTarget }
    readonly reached?: ReachedSites | undefined
  }[] = []

  readonly #deferred: Job[] = []

  #mayEndEarly = false

  /** Create it before the pool gets its first job. */
  constructor(readonly pool: WorkerPool) {
    const isDeferred = (job: Job): boolean => this.#mayEndEarly && isEarlyJob(job)
    const listener = (job: Job, answer: JobAnswer): void => {
      // A search that was skipped answers null.
      if (!isWatchedJob(job) || answer === null) return
      if (isDeferred(job)) this.#deferred.push(job)
      else this.#answers.push({ job, reached: (answer as WithReached).reached })
    }
    pool.watch('watchesLines', { onAnswer: listener, isSelected: (job) => !isDeferred(job) })
  }

  /**
   * For `--bail`, which usually ends in the first runs, and then shows no lines. Those jobs are repeated with probes only after a
   * pass. A machine would answer the repetition from its caches, without running any code.
   */
  deferEarlyJobs(targets: readonly Target[]): void {
    this.#mayEndEarly = targets.every(({ protocol }) => modelKind(protocol).hasNetwork)
  }

  async #repeatDeferred(isWanted: (target: WireTarget) => boolean): Promise<void> {
    this.#mayEndEarly = false
    const jobs = this.#deferred
      .splice(0)
      .filter(isWatchedJob)
      .filter(({ target }) => isWanted(target))
    await Promise.all(jobs.map((job) => this.pool.run(job).catch(() => this.#answers.push({ job }))))
  }

  /**
   * Suites may share code, so a line counts as reached if any of them reached it, and is listed for only one. There are no lines
   * for a suite that failed or was stopped, and all are unmeasured unless the reached code is known for all work.
   */
  async unreached(outcomes: readonly Outcome[]): Promise<Required<WithUnreached>> {
    const unreached = new Map<Target, LineCoverage>()
    const ofSuite = (key: string) => outcomes.filter(({ target }) => suiteKey(target) === key)
    const isModel = ({ target }: Outcome): boolean => target.protocol.definition.runtime === undefined
    if (this.#mayEndEarly && outcomes.some(hasFailedOrStopped)) return { unreached }
    reportPhase({ name: 'lines that never ran' })
    await this.#repeatDeferred((target) => ofSuite(suiteKey(target)).some(isModel))
    const answers = this.#answers.filter(({ job }) => !isDiscarded(job, ofSuite(suiteKey(job.target))))
    const modelAnswers = answers.filter(({ job }) => ofSuite(suiteKey(job.target)).some(isModel))
    const isMeasured = modelAnswers.every(({ reached }) => reached !== undefined)
    const all: Record<string, number[]> = {}
    for (const [digest, sites] of modelAnswers.flatMap(({ reached }) => Object.entries(reached ?? {})))
      all[digest] = [...new Set([...(all[digest] ?? []), ...sites])]
    const listed = new Set<string>()
    for (const key of new Set(outcomes.map(({ target }) => suiteKey(target)))) {
      const own = ofSuite(key)
      if (!modelAnswers.some(({ job }) => suiteKey(job.target) === key)) continue
      if (own.some(hasFailedOrStopped)) continue
      const { reference } = own[0]!.target
      const lines = isMeasured
        ? await this.pool.run({ type: 'unreached', reference, reached: all }).catch(() => undefined)
        : undefined
      const fresh = lines?.filter((each) => !listed.has(JSON.stringify(each)))
      for (const each of fresh ?? []) listed.add(JSON.stringify(each))
      for (const { target } of own) unreached.set(target, fresh ?? 'unmeasured')
    }
    return { unreached }
  }
}

/** Workers start batches and worlds ahead of need. How many of those are never used depends on their number. */
function isDiscarded(job: Job, outcomes: readonly Outcome[]): boolean {
  if (job.type === 'world') return outcomes.every(({ worlds }) => job.request.index >= (worlds?.generated ?? 0))
  if (job.type !== 'batch' || job.request.start >= FIRST_LATE_RUN || job.target.isWorld) return false
  const isOwn = ({ target }: Outcome): boolean => JSON.stringify(target.config) === JSON.stringify(job.target.config)
  return outcomes.filter(isOwn).every(({ runs = 0 }) => job.request.start >= runs)
}

const hasFailedOrStopped = ({ asExpected, interrupted, isCutShort, error }: Outcome): boolean =>
  asExpected === false || Boolean(interrupted || isCutShort || error)

const isEarlyJob = (job: Job): boolean =>
  job.type === 'replayWitnesses' ||
  (job.type === 'batch' && job.request.start < FIRST_ROUND.runs) ||
  (job.type === 'bounded' && job.states <= FIRST_ROUND.states)
