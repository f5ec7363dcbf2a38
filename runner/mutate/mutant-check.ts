/** Checks one mutant, with growing effort, until it is caught or has passed what a default check would do. */
import { type Mutant, mutantId, type OutcomeComparison } from '../../explore/mutation/index.js'
import { findLostWitness } from './lost-witness.js'
import {
  type ConfigBaseline,
  estimatedCost,
  isCheap,
  isFinalTrial,
  type OriginalTrial,
  type OriginalTrials,
} from './original.js'
import type { MutantOutput } from './result.js'
import { JobAborted, type TimedPool } from './timed-pool.js'
import {
  type Effort,
  findViolation,
  isAsExpected,
  type TrialProperty,
  type TrialResult,
  type TrialSetting,
} from './trial.js'

export interface MutationContext {
  readonly pool: TimedPool
  readonly original: OriginalTrials
  /** Cheapest first. */
  readonly baselines: readonly ConfigBaseline[]
  readonly seed: number
  /** The CPU limit of a mutant's job, given the time that the original's took. */
  readonly timeLimitMs: (originalMs: number) => number
}

/** Once a mutant is caught without a violation, larger configurations are only sampled for one. */
const SEARCH_AFTER_CATCH_STATES = 20_000

/** Bounds the sampling of large configurations for a mutant that is accepted or already caught. See `estimatedCost`. */
const OPTIONAL_SAMPLING_BUDGET = 1.5

type Decision = Omit<MutantOutput, 'id'>

/** A property that the original has as expected and the mutant does not, though a longer trial might change that. */
interface SuspectedLoss {
  readonly baseline: ConfigBaseline
  readonly property: TrialProperty
}

export class MutantCheck {
  readonly id: string
  /** Set once the mutant is caught, timed out or was stopped. */
  decision: Decision | undefined
  /** Set if a limit left a property undecided in a default check. The mutant is then neither caught nor a survivor. */
  inconclusive: Required<Pick<Decision, 'config' | 'property' | 'reason'>> | undefined
  readonly comparisons: { readonly config: string; readonly comparison: OutcomeComparison }[] = []
  /** The configurations in which a default check might still catch it. */
  readonly #open: Set<ConfigBaseline>
  #suspected: SuspectedLoss[] = []
  #config: string | undefined

  constructor(
    readonly mutant: Mutant,
    private readonly context: MutationContext,
  ) {
    this.id = mutantId(mutant)
    this.#open = new Set(context.baselines)
  }

  get openConfigs(): string[] {
    return [...this.#open].map(({ config }) => config)
  }

  /** The configurations in which the mutant changes a call of the original. */
  get affected(): ConfigBaseline[] {
    return this.context.baselines.filter(({ trial }) => trial.affectedIds.has(this.id))
  }

  /**
   * The short trials. A lost witness or a crash does not end them, because a violation says more. `isListed` tells whether
   * the suite has an acceptance for the mutant.
   */
  checkBriefly(isListed: boolean): Promise<void> {
    return this.#guarded(async () => {
      const { affected } = this
      for (const baseline of this.#open)
        if (!affected.includes(baseline) && isFinalTrial(baseline.trial)) this.#open.delete(baseline)
      let left = OPTIONAL_SAMPLING_BUDGET
      for (const effort of ['shallow', 'screen', undefined] as const)
        for (const baseline of affected) {
          if (effort === undefined && baseline.effort === 'sample' && (isListed || this.decision !== undefined)) {
            if (left <= 0) continue
            left -= estimatedCost(baseline, 'sample')
          }
          const isSearchSaved = this.decision !== undefined && baseline.states > SEARCH_AFTER_CATCH_STATES
          await this.#check(baseline, effort ?? (isSearchSaved ? 'sample' : baseline.effort), baseline.trial)
          if (this.decision?.status === 'violation') return
        }
    })
  }

  /** Compares outcomes in every affected configuration whose own are known. */
  compare(): Promise<void> {
    return this.#guarded(async () => {
      const { pool, timeLimitMs } = this.context
      for (const { config, outcomes: known, outcomesCpuMs } of this.affected) {
        if (known === undefined) continue
        this.#config = config
        const job = { type: 'compare', config, mutant: this.mutant, known } as const
        const { answer } = await pool.run(job, timeLimitMs(5 * outcomesCpuMs))
        // Two empty sets of outcomes are equal whatever the mutant does.
        const isVacuous = answer.kind === 'same' && known.length === 0
        this.comparisons.push({ config, comparison: isVacuous ? { kind: 'incomplete' } : answer })
      }
    })
  }

  /** Runs the long trials that fit `budget`, in the units of `estimatedCost`. */
  checkDeeply(budget: number): Promise<void> {
    return this.#guarded(async () => {
      const { original } = this.context
      let left = budget
      // A check of one lost property is the cheapest way to a catch. The witness that the original finds first is the surest.
      const [surest] = [...this.#suspected].sort((a, b) => (a.property.run ?? Infinity) - (b.property.run ?? Infinity))
      if (surest !== undefined) {
        const { baseline, property } = surest
        await this.#check(baseline, 'default', baseline.trial, [property.name], 20)
      }
      for (const effort of ['deep', 'default'] as const)
        for (const baseline of this.#open) {
          if (this.decision !== undefined) return
          const cost = estimatedCost(baseline, effort)
          if (cost > left || (effort === 'deep' && isCheap(baseline) && estimatedCost(baseline, 'default') <= left))
            continue
          const reference = await original.passing(baseline.config, effort)
          if (reference.affectedIds.has(this.id)) {
            left -= cost
            await this.#check(baseline, effort, reference)
          } else if (isFinalTrial(reference)) this.#open.delete(baseline)
        }
    })
  }

  /** Throws `JobAborted` if the trial does not finish. `originalMs` is the time of the original's. */
  async trial(
    setting: TrialSetting,
    effort: Effort,
    originalMs: number,
    properties?: readonly string[],
  ): Promise<TrialResult> {
    const { pool, seed, timeLimitMs } = this.context
    const request = { ...setting, effort, seed, properties }
    return (await pool.run({ type: 'mutant', mutant: this.mutant, request }, timeLimitMs(originalMs))).answer
  }

  /** `scale` is how many times longer than `reference` the trial is. */
  async #check(
    baseline: ConfigBaseline,
    effort: Effort,
    reference: OriginalTrial,
    properties?: readonly string[],
    scale = 1,
  ): Promise<void> {
    const { config } = baseline
    this.#config = config
    const trial = await this.trial({ config }, effort, scale * reference.cpuMs, properties)
    const violated = findViolation(trial, reference)
    if (violated !== undefined)
      this.decision = {
        status: 'violation',
        config,
        property: violated.name,
        ...(violated.cause === 'no-progress' && { reason: 'makes no progress' }),
      }
    else if (trial.error !== undefined) this.decision ??= { status: 'crash', config, reason: trial.error }
    else if (effort !== 'shallow' && effort !== 'screen') {
      const unexpected = trial.properties.filter((each) => !isAsExpected(each))
      const lost = findLostWitness(trial, [baseline.trial, reference])
      const cutShort = unexpected.find(({ isFinal }) => isFinal)
      if (lost !== undefined) this.decision ??= { status: 'witness-lost', config, ...lost }
      else if (cutShort !== undefined)
        this.inconclusive ??= { config, property: cutShort.name, reason: 'is left undecided by a limit of the check' }
      else if (properties === undefined && isFinalTrial(trial)) this.#open.delete(baseline)
      const isRechecked = (each: SuspectedLoss): boolean =>
        each.baseline === baseline && trial.properties.some(({ name }) => name === each.property.name)
      const suspected = reference.properties
        .filter((each) => isAsExpected(each) && unexpected.some(({ name }) => name === each.name))
        .map((property) => ({ baseline, property }))
      this.#suspected = [...this.#suspected.filter((each) => !isRechecked(each)), ...suspected]
    }
  }

  /** A timeout never counts as a catch, but does not undo an earlier one. */
  async #guarded(action: () => Promise<void>): Promise<void> {
    try {
      if (this.decision === undefined) await action()
    } catch (error) {
      if (!(error instanceof JobAborted)) throw error
      this.decision ??= error.isStop
        ? { status: 'undecided', reason: error.message }
        : { status: 'timed-out', reason: error.message, ...(this.#config !== undefined && { config: this.#config }) }
    }
  }
}
