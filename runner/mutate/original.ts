/** Runs the trials of the unmodified protocol on demand, and caches their results. */

import type { Verdict } from '../../checkers/index.js'
import { distinctMutants, type Mutant, mutantId, type QuiescentOutcome } from '../../explore/analyses/mutation/index.js'
import { propertyTitle } from '../../traces/index.js'
import type { RecordedTrial } from './jobs.js'
import type { TimedPool } from './timed-pool.js'
import { type Effort, findViolation, isAsExpected, SEARCH_STATES, type TrialSetting } from './trial.js'

export interface OriginalTrial extends RecordedTrial {
  readonly affectedIds: ReadonlySet<string>
  readonly cpuMs: number
}

export interface ConfigBaseline {
  readonly config: string
  /** Undefined for a machine, and if the configuration is too large to search completely. */
  readonly outcomes: readonly QuiescentOutcome[] | undefined
  /** The number of reachable states, or infinity if the configuration is too large to search completely. */
  readonly states: number
  readonly outcomesCpuMs: number
  /** The effort of the short trial that each mutant gets in this configuration. */
  readonly effort: 'search' | 'sample'
  /** The state limit of a `search` trial. */
  readonly searchStates: number
  readonly trial: OriginalTrial
}

/** The unmodified protocol does not pass its suite, so results for its mutants would be meaningless. */
export class OriginalFailure extends Error {
  constructor(
    message: string,
    readonly config: string,
    readonly verdict: Verdict,
  ) {
    super(message)
  }
}

/** The search of a mutant may have this many times the states of a machine that needs more than the usual limit. */
const MUTANT_STATES_FACTOR = 1.25

const COSTS = {
  neighbour: { base: 0.03, callsPerSecond: 40_000 },
  sample: { base: 0.05, callsPerSecond: 15_000 },
  deep: { base: 0.5, callsPerSecond: 5_000 },
  default: { base: 2, callsPerSecond: 600 },
}

/**
 * Estimates the CPU seconds of a trial from the handler calls of the original's short trial. Budgets are in these
 * units, so that results do not depend on the machine or its load.
 */
export function estimatedCost({ trial: { calls } }: ConfigBaseline, effort: keyof typeof COSTS): number {
  return COSTS[effort].base + calls / COSTS[effort].callsPerSecond
}

/** Whether a default check is so cheap that running a shorter trial first would save no time. */
export const isCheap = (baseline: ConfigBaseline): boolean => estimatedCost(baseline, 'default') < 5

export class OriginalTrials {
  readonly #trials = new Map<string, Promise<OriginalTrial>>()

  constructor(
    private readonly pool: TimedPool,
    private readonly seed: number,
  ) {}

  /** Returns the trial whether or not it passes. See `passing`. */
  run(setting: TrialSetting, effort: Effort, properties?: readonly string[], limitMs?: number): Promise<OriginalTrial> {
    const request = { ...setting, effort, seed: this.seed, properties }
    const key = JSON.stringify(request)
    const start = async (): Promise<OriginalTrial> => {
      const { answer, cpuMs } = await this.pool.run({ type: 'original', request }, limitMs)
      return { ...answer, cpuMs, affectedIds: new Set(answer.affected.map(mutantId)) }
    }
    if (!this.#trials.has(key)) this.#trials.set(key, start())
    return this.#trials.get(key)!
  }

  /** Throws `OriginalFailure` if the trial shows that a default check of the suite fails. */
  async passing(setting: TrialSetting, effort: Effort, properties?: readonly string[]): Promise<OriginalTrial> {
    const { config } = setting
    const trial = await this.run(setting, effort, properties)
    if (trial.error !== undefined) throw new OriginalFailure(trial.error, config, 'invalid')
    const failed = findViolation(trial) ?? trial.properties.find((each) => each.isFinal && !isAsExpected(each))
    if (failed === undefined) return trial
    const { verdict } = failed
    const problem = { invalid: 'is violated', valid: 'holds, but should be violated', unknown: 'is undecided' }[verdict]
    throw new OriginalFailure(
      `'${propertyTitle(failed)}' ${problem}`,
      config,
      verdict === 'unknown' ? verdict : 'invalid',
    )
  }

  async baseline(config: string): Promise<ConfigBaseline> {
    const { answer, cpuMs } = await this.pool.run({ type: 'outcomes', config })
    const effort = answer.states === Infinity ? 'sample' : 'search'
    const isExtended = effort === 'search' && answer.states > SEARCH_STATES
    const searchStates = isExtended ? Math.ceil(MUTANT_STATES_FACTOR * answer.states) : SEARCH_STATES
    return {
      config,
      ...answer,
      outcomesCpuMs: cpuMs,
      effort,
      searchStates,
      trial: await this.passing({ config, searchStates }, effort),
    }
  }

  /** Rechecks the properties that the short trial left undecided, with increasing effort, until they are as expected. */
  async confirm({ config, trial }: ConfigBaseline): Promise<void> {
    let open = trial.properties
    for (const effort of ['deep', 'default'] as const) {
      const names = open.filter((each) => !isAsExpected(each)).map(({ name }) => name)
      if (names.length > 0) open = (await this.passing({ config }, effort, names)).properties
    }
  }
}

export const isFinalTrial = ({ properties }: Pick<RecordedTrial, 'properties'>): boolean =>
  properties.every(({ isFinal }) => isFinal)

export const mutantsOf = (trials: readonly OriginalTrial[]): Mutant[] =>
  distinctMutants(trials.flatMap(({ affected, volatile }) => [...affected, ...volatile]))
