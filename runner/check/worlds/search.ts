/**
 * Tries the generated worlds of one suite, a turn at a time, up to the first that fails. That world is shrunk, and its run is
 * handed to an ordinary check, which produces the counterexample. Results are consumed in the order of the worlds, and the limits
 * are counts, so the outcome is the same for any number of workers.
 */
import { joinExtents, NO_WORLDS, type WorldFailure, type WorldResult } from '../../../explore/vary/index.js'
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import { type AnyProperty, propertiesFor } from '../../../properties/index.js'
import { expectationIn, requiredOutcome } from '../../../properties/internal.js'
import type { WithComparedSteps } from '../../change/compared-steps.js'
import { withTimeOfRun } from '../../loading/leaping-target.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { awaitJob, consumeBatches, SHRINK_GRACE } from '../../workers/deadline.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { SavedFailure } from '../result.js'
import type { TargetOutcome, WorldsOutcome } from '../target-outcome.js'
import { type FurtherSearch, hasFinding, type WorldContext, WorldFindings, type WorldTurn } from './findings.js'
import type { WorldsPlan } from './plan.js'
import { savedWorldsOf } from './saved.js'
import type { JobOnWorld, ShrunkFailure } from './worker.js'

/** A saved failure that is not reproduced gets these runs, in case an edit has only moved the bug. */
const SAVED_WORLD_RUNS = 50
/** After a violated lemma, the further work that looks for a violation of the contract, as a share of the first turn's. */
const PAST_LEMMA_SHARE = 0.5

interface FoundFailure {
  /** The job that found it. */
  readonly job: JobOnWorld
  readonly failure: WorldFailure
}

export class WorldSearch implements FurtherSearch {
  /** The first named configuration, whose outcome reports the worlds. */
  readonly lead: Target
  readonly findings: WorldFindings
  readonly #checked: readonly AnyProperty[]
  #saved: SavedFailure[] = []
  #interrupted: string | undefined
  #hasDiffered = false
  #next = 0
  #work = 0
  #extent = NO_WORLDS

  constructor(
    private readonly configs: readonly Target[],
    private readonly plan: WorldsPlan,
    private readonly context: WorldContext,
  ) {
    this.lead = configs[0]!
    // A property that no named configuration has was left out by `--property`, or has never been tried.
    const isChecked = (each: AnyProperty): boolean => configs.some(({ properties }) => properties.includes(each))
    this.#checked = this.lead.suite.properties.filter(
      (each) => isChecked(each) && !isReachability(each) && !isLiveness(each),
    )
    this.findings = new WorldFindings(this.#checked)
  }

  async take(turn: WorldTurn, outcomes: readonly TargetOutcome[]): Promise<void> {
    const { findings } = this
    if (outcomes.some(({ properties }) => hasUnexpectedViolation(properties))) findings.dropLemmas()
    if (turn === 'saved') return this.#replaySaved()
    if (turn === 'last') return
    let limit = turn === 'first' ? this.plan.firstWork : this.plan.totalWork(this.configs.length)
    let ofLemma: FoundFailure | undefined
    while (findings.open.length > 0) {
      const found = await this.#findFailure(limit)
      if (found === undefined) break
      if (findings.open.some(({ name, lemma }) => lemma && name === found.failure.property)) {
        // A violation of the contract would say more, so the search goes on for one before this is shrunk.
        ofLemma = found
        findings.dropLemmas()
        limit = Math.max(limit, this.#work + PAST_LEMMA_SHARE * this.plan.firstWork)
      } else await this.#examine(found)
    }
    if (ofLemma !== undefined && findings.failure === undefined) await this.#examine(ofLemma)
  }

  /** How far the worlds went. Undefined if there were none, or one has failed the suite. */
  get outcome(): WorldsOutcome | undefined {
    const [generated, interrupted] = [this.#next, this.#interrupted]
    if (this.findings.failure !== undefined || (generated === 0 && interrupted === undefined)) return undefined
    return { ...this.#extent, hasDiffered: this.#hasDiffered, generated, interrupted, advice: this.findings.advice }
  }

  addTo(outcome: TargetOutcome): TargetOutcome {
    if (outcome.target !== this.lead) return outcome
    const worlds = this.outcome
    return {
      ...outcome,
      ...(this.#saved.length > 0 && { saved: [...(outcome.saved ?? []), ...this.#saved] }),
      ...(worlds && { worlds }),
    }
  }

  async #replaySaved(): Promise<void> {
    const { reproduction } = this.plan
    for (const { config, smallest, property } of savedWorldsOf(this.lead)) {
      const target = this.#targetIn(config, property)
      if (target === undefined) continue
      const outcome = await this.context.checkWorld(target, { ...reproduction, runs: SAVED_WORLD_RUNS }, true)
      const world = { seed: reproduction.seed, path: undefined, depth: reproduction.depth, smallest }
      if (!hasFinding(outcome)) this.#saved.push(...(outcome.saved ?? []))
      // A violation of the contract takes the place of one of a lemma, and of no other.
      else if (this.findings.open.length > 0) this.findings.add({ ...outcome, world })
    }
  }

  #jobAt(index: number): JobOnWorld {
    const { seed, reproduction } = this.plan
    return {
      target: wireTarget({ ...this.lead, properties: this.findings.open }, undefined),
      request: { seed, index, depth: reproduction.depth },
    }
  }

  /** Checks further worlds until one fails, or the total work has reached `limit`. */
  async #findFailure(limit: number): Promise<FoundFailure | undefined> {
    if (this.#work >= limit || this.#interrupted !== undefined) return undefined
    const { pool, stop } = this.context
    let found: FoundFailure | undefined
    const announce = (): void =>
      reportPhase({ name: `generated worlds of ${this.lead.name}`, done: Math.min(this.#work, limit), total: limit })
    const take = ({ work, extent, failure, comparedSteps }: WorldResult & WithComparedSteps): boolean => {
      found = failure && { job: this.#jobAt(this.#next), failure }
      this.#hasDiffered ||= Boolean(comparedSteps?.differing.length)
      this.#next++
      this.#work += work
      this.#extent = joinExtents(this.#extent, extent)
      announce()
      return failure !== undefined || this.#work >= limit
    }
    const begin = (index: number) => ({ count: 1, batch: pool.run({ type: 'world', ...this.#jobAt(index) }) })
    announce()
    const batches = { start: this.#next, runs: Infinity, window: this.plan.window, begin, take }
    this.#interrupted = await consumeBatches(batches, stop)
    return found
  }

  /** Shrinks the world of a failure, and has the ordinary check confirm it. Its property is then not judged again. */
  async #examine({ job, failure }: FoundFailure): Promise<void> {
    const { pool, stop, checkWorld } = this.context
    reportPhase({ name: `shrinking a generated world of ${this.lead.name}` })
    const result = await awaitJob(pool, pool.run({ type: 'shrinkWorld', ...job, failure }), stop, SHRINK_GRACE)
    const unshrunk = { ...failure, smallest: failure.config as ShrunkFailure['smallest'], isSharedByBase: false }
    const { config, seed, path, property, smallest, isSharedByBase } = 'answer' in result ? result.answer : unshrunk
    const { reproduction } = this.plan
    const target = this.#targetIn(config, property)
    const checked =
      target && (await checkWorld(withTimeOfRun(target, path), { ...reproduction, seed, start: path }, false))
    // A stop must not turn a failure into a pass, so the check that it interrupted stands, with the verdict `unknown`.
    if (checked === undefined || (!hasFinding(checked) && stop.reason() === undefined)) return
    this.findings.close(this.#checked.filter(({ name }) => (property ?? name) === name))
    const world = { seed, path, depth: reproduction.depth, smallest, ...(isSharedByBase && { isSharedByBase }) }
    this.findings.add({ ...checked, world })
  }

  /** Returns `undefined` if the model no longer has such a world, or the property need not hold there. */
  #targetIn(config: string | object, property: string | undefined): Target | undefined {
    const { reference, name, suite, protocol } = this.lead
    if (catchModelError(() => buildCluster(protocol, { config })) instanceof ModelError) return undefined
    const promised = propertiesFor(suite, config).filter(
      (each) => this.#checked.includes(each) && requiredOutcome(expectationIn(suite, each, config)) === 'holds',
    )
    // A failed assertion is no property of the suite, and shows in the check of any.
    const isListed = suite.properties.some((each) => each.name === property)
    const properties = isListed ? promised.filter((each) => each.name === property) : promised
    if (properties.length === 0) return undefined
    const target = { reference, name, suite, protocol, config, properties, notSampled: [], caughtBy: null }
    return typeof config === 'string' ? target : { ...target, isWorld: true }
  }
}
