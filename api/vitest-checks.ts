/**
 * Runs the checks behind the tests of one suite. If all tests run, they share one check of the whole suite, as the command
 * line makes it: it works in rounds, and ends at a violation of the contract. If only some run, each configuration, each
 * planted bug and the worlds get a check of their own, so that nothing else is searched or can end their work.
 */
import { protocolName } from '../kernel/index.js'
import { propertiesAndScriptsFor } from '../properties/internal.js'
import type { Suite } from '../properties/kinds/index.js'
import { runCheck, runWorlds, type TargetOutcome } from '../runner/check/index.js'
import { runVary, type VaryRun } from '../runner/check/vary/index.js'
import { inMemorySuite } from '../runner/loading/index.js'
import { createModelPool } from '../runner/model-worker/index.js'
import { libraryCall } from '../runner/options/index.js'
import type { SuiteSettings } from './vitest-assertions.js'

type Pool = ReturnType<typeof createModelPool>

export interface ConfigCheck {
  readonly outcome: TargetOutcome
  /** The check with raised bounds, if it has not passed. */
  readonly raised: TargetOutcome | undefined
}

export interface WorldsCheck {
  readonly worlds?: TargetOutcome['worlds'] | undefined
  readonly failedWorld?: TargetOutcome | undefined
}

/** The configurations to which some property or script applies. */
export const checkedConfigsOf = (suite: Suite): string[] =>
  Object.keys(suite.protocol.definition.configs).filter((config) => propertiesAndScriptsFor(suite, config).length > 0)

/** A generated world that was shrunk to a named configuration has only `world`. */
const isBeyond = ({ target, world }: TargetOutcome): boolean => world !== undefined || target.isWorld === true

export class SuiteChecks {
  /** The configurations and planted bugs that have been checked. */
  readonly outcomes: TargetOutcome[] = []
  /** The worlds, and the configurations with raised bounds, that have not passed. */
  readonly failuresBeyond: TargetOutcome[] = []
  /** The result of the worlds, if they had a check of their own. */
  separateWorlds: WorldsCheck | undefined
  varied: VaryRun | undefined
  /** Set once a check of the whole suite has ended with a result. */
  hasSharedCheck = false
  readonly #name: string
  #shared: Promise<void> | undefined
  readonly #separate = new Map<string, Promise<readonly TargetOutcome[]>>()

  constructor(
    readonly suite: Suite,
    readonly settings: SuiteSettings,
  ) {
    this.#name = protocolName(suite.protocol)
  }

  /** The first call decides whether there is a shared check, and every call waits for its end. */
  async begin(isEverythingSelected: () => boolean): Promise<void> {
    // An error ends the whole check, although it belongs to one target. Separate checks then tell whose test must fail.
    this.#shared ??= isEverythingSelected() ? this.#checkAll().catch(() => {}) : Promise.resolve()
    await this.#shared
  }

  async ofConfig(config: string): Promise<ConfigCheck> {
    const isOwn = (outcome: TargetOutcome): boolean =>
      outcome.target.caughtBy === null && outcome.target.config === config && !isBeyond(outcome)
    const outcomes = this.hasSharedCheck
      ? [...this.outcomes, ...this.failuresBeyond]
      : await this.#separate.getOrInsertComputed(config, () => this.#checkAlone(this.#name, { config }))
    const raised = outcomes.find(({ target }) => target.raised?.config === config)
    return { outcome: outcomes.find(isOwn)!, raised }
  }

  async ofBug({ protocol, caughtBy, config }: Suite['variants'][number]): Promise<TargetOutcome> {
    const isOwn = ({ target, properties }: TargetOutcome): boolean =>
      target.protocol === protocol && target.config === config && properties.some(({ name }) => name === caughtBy)
    const known = this.outcomes.find((each) => each.target.caughtBy === caughtBy && isOwn(each))
    return known ?? (await this.#checkAlone(`${this.#name}/${protocol.variant}`, { config, property: caughtBy }))[0]!
  }

  async ofWorlds(): Promise<WorldsCheck> {
    if (!this.hasSharedCheck) {
      this.separateWorlds = await this.#withPool((pool) => runWorlds(this.#name, this.settings, pool))
      return this.separateWorlds
    }
    const failedWorld = this.failuresBeyond.find(({ target }) => target.raised === undefined)
    return { worlds: this.outcomes.find(({ worlds }) => worlds !== undefined)?.worlds, failedWorld }
  }

  async ofScenarios(flags: SuiteSettings): Promise<VaryRun> {
    this.varied = await this.#withPool((pool) => runVary([this.#name], flags, pool))
    return this.varied
  }

  /** The time limit is that of one configuration or planted bug, so their shared check has the sum. */
  async #checkAll(): Promise<void> {
    const { suite, settings } = this
    const targets = checkedConfigsOf(suite).length + suite.variants.length
    const limit = settings.timeLimit !== undefined && { timeLimit: settings.timeLimit * targets }
    await this.#check(this.#name, { ...settings, ...limit })
    this.hasSharedCheck = true
  }

  #checkAlone(word: string, selection: Partial<SuiteSettings>): Promise<readonly TargetOutcome[]> {
    return this.#check(word, { ...this.settings, ...selection, testsEachProperty: true })
  }

  async #check(word: string, flags: SuiteSettings): Promise<readonly TargetOutcome[]> {
    const { outcomes } = await this.#withPool((pool) =>
      runCheck([word], flags, pool, {
        selectDetails: () => ({ hasAdvice: ({ expected }) => expected === 'holds', hasCode: () => false }),
        showsChanges: false,
      }),
    )
    this.outcomes.push(...outcomes.filter((each) => !isBeyond(each)))
    this.failuresBeyond.push(...outcomes.filter(isBeyond))
    return outcomes
  }

  async #withPool<Result>(action: (pool: Pool) => Promise<Result>): Promise<Result> {
    const inMemory = await inMemorySuite(this.suite, this.settings.file)
    return libraryCall({ table: {}, given: {}, inMemory }, () => createModelPool(1).use(action))
  }
}
