/** Collects the code that the jobs of a pool reach in a user's model, to name the lines that never ran. */
import type { UnreachedLines } from '../../explore/causes/index.js'
import { FIRST_LATE_RUN } from '../../explore/index.js'
import type { Target } from '../loading/targets.js'
import type { WireTarget } from '../loading/wire-target.js'
import type { Job } from '../workers/messages.js'
import type { WorkerPool } from '../workers/pool.js'
import { isWatchedJob, type ReachedSites, type WithReached } from './reached-sites.js'

export interface WithUnreached {
  /** By each target of a suite, for all its configurations together. */
  readonly unreached?: ReadonlyMap<Target, readonly UnreachedLines[]>
}

interface Outcome {
  readonly target: Target
  readonly asExpected: boolean | null
  readonly interrupted?: string | undefined
  readonly isCutShort?: boolean
  readonly error?: unknown
  readonly runs?: number
}

const suiteKey = ({ reference }: Pick<WireTarget, 'reference'>): string =>
  JSON.stringify([reference.file, reference.suite, reference.variant])

export class LineWatch {
  readonly #answers: {
    readonly job: Job & { readonly target: WireTarget }
    readonly reached?: ReachedSites | undefined
  }[] = []

  /** Create it before the pool gets its first job. */
  constructor(readonly pool: WorkerPool) {
    pool.watchLines((job, answer) => {
      // A search that was skipped answers null.
      if (isWatchedJob(job) && answer !== null) this.#answers.push({ job, reached: (answer as WithReached).reached })
    })
  }

  /**
   * Suites may share code, so a line counts as reached if any of them reached it, and is listed for only one. There are no lines
   * for a suite that failed or was stopped, and none at all unless the reached code is known for all work.
   */
  async unreached(outcomes: readonly Outcome[]): Promise<Required<WithUnreached>> {
    const unreached = new Map<Target, readonly UnreachedLines[]>()
    const ofSuite = (key: string) => outcomes.filter(({ target }) => suiteKey(target) === key)
    const answers = this.#answers.filter(({ job }) => !isDiscarded(job, ofSuite(suiteKey(job.target))))
    const isModel = ({ target }: Outcome): boolean => target.protocol.definition.runtime === undefined
    const modelAnswers = answers.filter(({ job }) => ofSuite(suiteKey(job.target)).some(isModel))
    if (modelAnswers.some(({ reached }) => reached === undefined)) return { unreached }
    const all: Record<string, number[]> = {}
    for (const [digest, sites] of modelAnswers.flatMap(({ reached }) => Object.entries(reached!)))
      all[digest] = [...new Set([...(all[digest] ?? []), ...sites])]
    const listed = new Set<string>()
    for (const key of new Set(outcomes.map(({ target }) => suiteKey(target)))) {
      const own = ofSuite(key)
      if (!modelAnswers.some(({ job }) => suiteKey(job.target) === key)) continue
      if (own.some((each) => each.asExpected === false || each.interrupted || each.isCutShort || each.error)) continue
      const { reference } = own[0]!.target
      const lines = await this.pool.run({ type: 'unreached', reference, reached: all }).catch(() => [])
      const fresh = lines.filter((each) => !listed.has(JSON.stringify(each)))
      for (const each of fresh) listed.add(JSON.stringify(each))
      for (const { target } of own) unreached.set(target, fresh)
    }
    return { unreached }
  }
}

/** Workers start batches ahead of need. How many of those are never used depends on their number. */
function isDiscarded(job: Job, outcomes: readonly Outcome[]): boolean {
  if (job.type !== 'batch' || job.request.start >= FIRST_LATE_RUN) return false
  const isOwn = ({ target }: Outcome): boolean => JSON.stringify(target.config) === JSON.stringify(job.target.config)
  return outcomes.filter(isOwn).every(({ runs = 0 }) => job.request.start >= runs)
}
