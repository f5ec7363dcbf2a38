/** Collects, from the answers of a pool's jobs, whether the change of each variant or edited copy took effect. */
import { type ComparedSteps, hasOtherSettings } from '../../../explore/analyses/differences/index.js'
import { FIRST_LATE_RUN } from '../../../explore/index.js'
import { type Budgets, modelKind, protocolName } from '../../../kernel/index.js'
import { previousModelOf } from '../../loading/changed-base.js'
import type { Target } from '../../loading/targets.js'
import type { WireTarget } from '../../loading/wire-target.js'
import type { ChangeEffect } from '../../summary/change-result.js'
import type { WorkerPool } from '../../workers/pool.js'
import { isJudgingJob, type JudgingJob, type WithComparedSteps } from './compared-steps.js'

interface Answer {
  readonly type: JudgingJob['type']
  /** The first run, if the job is a batch that a worker may have started ahead of need. */
  readonly start: number | undefined
  /** Absent if the job compared no steps. */
  readonly compared: ComparedSteps | undefined
}

interface Work {
  /** The run after the last one that counts. */
  readonly runsEnd?: number
  /** Whether a search saw every state. */
  readonly isComplete: boolean
  /** Whether steps may have been taken that no answer covers. */
  readonly hasGaps: boolean
}

const keyOf = ({ reference: { file, suite, variant }, config }: Pick<WireTarget, 'reference' | 'config'>): string =>
  JSON.stringify([file, suite, variant, config])

const isChanged = ({ suite, protocol }: Target): boolean =>
  protocol === suite.protocol && modelKind(protocol).hasNetwork && previousModelOf(suite) !== undefined

const differs = ({ compared }: Answer): boolean => compared !== undefined && compared.differing.length > 0

function speculativeStartOf(job: JudgingJob): number | undefined {
  const start = job.type === 'batch' ? job.request.start : 0
  return start > 0 && start < FIRST_LATE_RUN ? start : undefined
}

export class EffectWatch {
  readonly #answers = new Map<string, Answer[]>()

  /** Watches the jobs of these targets until `end`. A configuration is compared until its first difference. */
  constructor(
    private readonly pool: WorkerPool,
    targets: readonly Target[],
  ) {
    for (const target of targets.filter(isChanged)) this.#answers.set(keyOf(target), [])
    const isOpen = (job: JudgingJob): boolean =>
      this.#answers
        .get(keyOf(job.target))
        ?.every((each) => job.type === 'scopes' || each.start !== undefined || !differs(each)) ?? false
    // A world is no configuration of the check, so whoever asked for it reads the comparison from its answer.
    const hasDiffered = ({ target: { reference }, hasDiffered: inWorld }: JudgingJob & { type: 'world' }): boolean =>
      inWorld === true ||
      targets.some(({ config }) =>
        this.#answers.get(keyOf({ reference, config }))?.some((each) => each.start === undefined && differs(each)),
      )
    if (this.#answers.size === 0) return
    pool.watch('comparesSteps', {
      isSelected: (job) =>
        isJudgingJob(job) && !job.target.isWorld && (job.type === 'world' ? !hasDiffered(job) : isOpen(job)),
      onAnswer: (job, answer) => {
        // A search that was skipped answers null.
        if (!isJudgingJob(job) || job.type === 'world' || job.target.isWorld || answer === null) return
        const { comparedSteps: compared } = answer as WithComparedSteps
        this.#answers.get(keyOf(job.target))?.push({ type: job.type, start: speculativeStartOf(job), compared })
      },
    })
  }

  end(): void {
    this.pool.watch('comparesSteps', undefined)
  }

  /** Returns no field unless the target is a changed model. */
  effectOf(target: Target, { runsEnd = 0, isComplete, hasGaps }: Work): { readonly changeEffect?: ChangeEffect } {
    const answers = this.#answers.get(keyOf(target))?.filter(({ start }) => start === undefined || start < runsEnd)
    if (answers === undefined || !isChanged(target)) return {}
    const { suite, protocol, config, exhaustive } = target
    const base = previousModelOf(suite)!
    const effect = (difference: ChangeEffect['difference']) => ({
      changeEffect: { base: protocolName(base), difference, complete: isComplete && difference !== 'unknown' },
    })
    if (answers.some(differs)) return effect('steps')
    const isCovered = answers.every(({ compared }) => compared !== undefined && !compared.isStopped)
    if (hasGaps || !isCovered || answers.length === 0) return effect('unknown')
    // Fields that are given on the command line replace those of the first configuration.
    const name =
      exhaustive?.config ?? (typeof config === 'string' ? config : Object.keys(protocol.definition.configs)[0]!)
    return effect(hasOtherSettings(protocol, base, name) ? 'settings' : 'none')
  }

  /** The smaller scopes in which a step differed, or `undefined` if they were not all compared. */
  differingScopesOf(target: Target): readonly Budgets[] | undefined {
    const compared = this.#answers.get(keyOf(target))?.findLast(({ type }) => type === 'scopes')?.compared
    return compared?.isStopped ? undefined : compared?.differing
  }
}
