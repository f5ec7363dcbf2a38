/**
 * Checks one mutant with increasing effort, until it is caught or has passed the equivalent of a default check. After a violated
 * lemma it goes on without the lemmas, because a variant may waive those, and then has only the contract to catch its bugs.
 */
import { type Mutant, mutantId, type OutcomeComparison } from '../../explore/analyses/mutation/index.js'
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
  findViolations,
  isAsExpected,
  type TrialProperty,
  type TrialResult,
  type TrialSetting,
} from './trial.js'

export interface MutationContext {
  readonly pool: TimedPool
  readonly original: OriginalTrials
  /** The results of the original in each configuration, sorted by increasing cost. */
  readonly baselines: readonly ConfigBaseline[]
  readonly seed: number
  /** The names of the suite's lemmas. */
  readonly lemmas: ReadonlySet<string>
  /**
   * Whether a mutant gets long trials in a configuration that a short one decided for the original. If the search of such a mutant
   * of a machine did not finish, it has usually lost a bound, and no trial would finish.
   */
  readonly pursuesOutgrown: boolean
  /** The CPU limit of a mutant's job, given the time that the original's took. */
  readonly timeLimitMs: (originalMs: number) => number
}

/** After a lost witness or a crash, configurations with more states than this are sampled instead of searched. */
const SEARCH_AFTER_CATCH_STATES = 20_000

/** Budget for sampling large configurations once a mutant is accepted or caught, in the units of `estimatedCost`. */
const OPTIONAL_SAMPLING_BUDGET = 1.5

type Decision = Omit<MutantOutput, 'id'>

/** A property whose verdict is as expected for the original but not for the mutant, in a trial too short to be conclusive. */
interface SuspectedLoss {
  readonly baseline: ConfigBaseline
  readonly property: TrialProperty
}

const violationOf = ({ name, cause }: TrialProperty, config: string): Decision => ({
  status: 'violation',
  config,
  property: name,
  ...(cause === 'no-progress' && { reason: 'makes no progress' }),
})

export class MutantCheck {
  readonly id: string
  /** Set if a limit left a property undecided in a default check. The mutant is then neither caught nor a survivor. */
  inconclusive: Required<Pick<Decision, 'config' | 'property' | 'reason'>> | undefined
  /** The properties that it was seen to violate. Its check ends at the first trial that violates the contract. */
  readonly violated: string[] = []
  readonly comparisons: { readonly config: string; readonly comparison: OutcomeComparison }[] = []
  /** The configurations in which a default check might still catch it. */
  readonly #open: Set<ConfigBaseline>
  /** Set once the mutant is caught by anything but a lemma, timed out or was stopped. */
  #decision: Decision | undefined
  /** The first violation of a lemma. */
  #byLemma: Decision | undefined
  #suspected: SuspectedLoss[] = []
  #config: string | undefined

  constructor(
    readonly mutant: Mutant,
    private readonly context: MutationContext,
  ) {
    this.id = mutantId(mutant)
    this.#open = new Set(context.baselines)
  }

  /** Set once the mutant is caught, timed out or was stopped. */
  get decision(): Decision | undefined {
    if (this.#byLemma === undefined || this.#decision?.status === 'violation') return this.#decision
    if (!this.isCaughtOnlyByLemma) return this.#byLemma
    return { ...this.#byLemma, onlyLemma: true, ...(this.#open.size > 0 && { sampledIn: this.openConfigs }) }
  }

  get isCaughtOnlyByLemma(): boolean {
    return this.#byLemma !== undefined && this.#decision === undefined
  }

  get openConfigs(): string[] {
    return [...this.#open].map(({ config }) => config)
  }

  /** The configurations in which the mutant changes a call of the original. */
  get affected(): ConfigBaseline[] {
    return this.context.baselines.filter(({ trial }) => trial.affectedIds.has(this.id))
  }

  /**
   * Runs the short trials in every affected configuration. They continue after a lost witness or a crash, because a
   * violated property is a more informative catch. `hasAcceptance` tells whether the suite lists the mutant as accepted.
   */
  checkBriefly(hasAcceptance: boolean): Promise<void> {
    return this.#guarded(async () => {
      const { affected } = this
      for (const baseline of this.#open)
        if (!affected.includes(baseline) && isFinalTrial(baseline.trial)) this.#open.delete(baseline)
      if (await this.#screen(affected)) return
      let left = OPTIONAL_SAMPLING_BUDGET
      for (const baseline of affected) {
        const isCaught = this.decision !== undefined
        if (baseline.effort === 'sample' && (hasAcceptance || isCaught)) {
          if (left <= 0) continue
          left -= estimatedCost(baseline, 'sample')
        }
        const effort = isCaught && baseline.states > SEARCH_AFTER_CATCH_STATES ? 'sample' : baseline.effort
        if (await this.#isViolatedIn([baseline], effort)) return
      }
    })
  }

  /**
   * Returns whether a few runs violate a property. If a mutant's states grow with every step, only a shallow trial
   * finishes in time. The cheapest configuration gets one first, and the others only after a timeout.
   */
  async #screen(affected: readonly ConfigBaseline[]): Promise<boolean> {
    if (await this.#isViolatedIn(affected.slice(0, 1), 'shallow')) return true
    try {
      return await this.#isViolatedIn(affected, 'screen')
    } catch (error) {
      if (!(error instanceof JobAborted) || error.isStop) throw error
      const abortedConfig = this.#config
      if (await this.#isViolatedIn(affected.slice(1), 'shallow')) return true
      this.#config = abortedConfig
      throw error
    }
  }

  /** Runs a trial in each configuration in turn, and stops at the first violation. */
  async #isViolatedIn(baselines: readonly ConfigBaseline[], effort: Effort): Promise<boolean> {
    for (const baseline of baselines) {
      await this.#check(baseline, effort, baseline.trial)
      if (this.#decision?.status === 'violation') return true
    }
    return false
  }

  /** Compares the mutant's outcomes with the original's, in every affected configuration where those are known. */
  compare(): Promise<void> {
    return this.#guarded(async () => {
      if (this.isCaughtOnlyByLemma) return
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
      const { original, pursuesOutgrown } = this.context
      const isPursued = ({ trial }: ConfigBaseline): boolean => pursuesOutgrown || !isFinalTrial(trial)
      let left = budget
      // Checking a single suspected property is the cheapest way to catch the mutant. Choose the one whose witness the
      // original finds earliest, because its absence is least likely to be due to chance.
      const [likeliest] = this.#suspected
        .filter(({ baseline }) => isPursued(baseline))
        .sort((a, b) => (a.property.run ?? Infinity) - (b.property.run ?? Infinity))
      if (likeliest !== undefined) {
        const { baseline, property } = likeliest
        await this.#check(baseline, 'default', baseline.trial, [property.name], 20)
      }
      for (const effort of ['deep', 'default'] as const)
        for (const baseline of this.#open) {
          if (this.#decision !== undefined) return
          if (!isPursued(baseline)) continue
          const cost = estimatedCost(baseline, effort)
          if (cost > left || (effort === 'deep' && isCheap(baseline) && estimatedCost(baseline, 'default') <= left))
            continue
          const reference = await original.passing({ config: baseline.config }, effort)
          if (reference.affectedIds.has(this.id)) {
            left -= cost
            await this.#check(baseline, effort, reference)
          } else if (isFinalTrial(reference)) this.#open.delete(baseline)
        }
    })
  }

  /** Throws `JobAborted` if the trial does not finish. `originalMs` is the CPU time of the original's trial. */
  async trial(
    setting: TrialSetting,
    effort: Effort,
    originalMs: number,
    properties?: readonly string[],
    omitsLemmas = false,
  ): Promise<TrialResult> {
    const { pool, seed, timeLimitMs } = this.context
    const request = { ...setting, effort, seed, properties, omitsLemmas }
    return (await pool.run({ type: 'mutant', mutant: this.mutant, request }, timeLimitMs(originalMs))).answer
  }

  /** Runs one trial and records its result. `scale` is its expected duration relative to the `reference` trial. */
  async #check(
    baseline: ConfigBaseline,
    effort: Effort,
    reference: OriginalTrial,
    properties?: readonly string[],
    scale = 1,
  ): Promise<void> {
    const { config, searchStates } = baseline
    this.#config = config
    const trial = await this.trial(
      { config, searchStates },
      effort,
      scale * reference.cpuMs,
      properties,
      this.#byLemma !== undefined,
    )
    const violations = findViolations(trial, reference)
    this.violated.push(...violations.map(({ name }) => name))
    const ofContract = violations.find(({ name }) => !this.context.lemmas.has(name))
    if (ofContract !== undefined) this.#decision = violationOf(ofContract, config)
    else if (violations.length > 0) {
      this.#byLemma = violationOf(violations[0]!, config)
      // The violation ended the trial before the contract had its share.
      await this.#check(baseline, effort, reference, properties, scale)
    } else if (trial.error !== undefined) this.#decision ??= { status: 'crash', config, reason: trial.error }
    else if (effort !== 'shallow' && effort !== 'screen') {
      const unexpected = trial.properties.filter((each) => !isAsExpected(each))
      const lost = findLostWitness(trial, [baseline.trial, reference])
      const cutShort = unexpected.find(({ isFinal }) => isFinal)
      if (lost !== undefined) this.#decision ??= { status: 'witness-lost', config, ...lost }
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

  /** Runs `action` unless the mutant is decided. A timeout never counts as a catch, but does not undo an earlier one. */
  async #guarded(action: () => Promise<void>): Promise<void> {
    try {
      if (this.#decision === undefined) await action()
    } catch (error) {
      if (!(error instanceof JobAborted)) throw error
      this.#decision ??= error.isStop
        ? { status: 'undecided', reason: error.message }
        : { status: 'timed-out', reason: error.message, ...(this.#config !== undefined && { config: this.#config }) }
    }
  }
}
