/**
 * Tries the generated worlds of one suite, a turn at a time, up to the first that fails. That world is shrunk, and its run is
 * handed to an ordinary check, which produces the counterexample. Results are consumed in the order of the worlds, and the limits
 * are counts, so the outcome is the same for any number of workers.
 */
import type { DirectReport } from '../../../explore/direct/index.js'
import {
  type ClearedSuspicions,
  joinExtents,
  NO_WORLDS,
  type ShrunkWorld,
  type WorldFailure,
  type WorldResult,
} from '../../../explore/vary/index.js'
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError } from '../../../kernel/index.js'
import { buildCluster } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { withTimeOfRun } from '../../loading/leaping-target.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { reportPhase } from '../../platform/activity/index.js'
import { answerTo, consumeBatches, SHRINK_GRACE } from '../../workers/deadline.js'
import type { Answers } from '../../workers/messages.js'
import { BEYOND, type StageTurn } from '../beyond/policy.js'
import { PHASE_BUDGETS } from '../budgets.js'
import type { WithComparedSteps } from '../change/compared-steps.js'
import { affordableDirectRuns, runDirectly } from '../direct-runs.js'
import { hasMixedWorkload } from '../mixed-workload.js'
import {
  allProperties,
  keepProperties,
  separateLiveness,
  type TargetOutcome,
  type WorldsOutcome,
} from '../target-outcome.js'
import { confirmFailure, type FurtherSearch, isStall, type WorldContext, WorldFindings } from './findings.js'
import type { WorldsPlan } from './plan.js'
import { propertiesShowing, savedWorldsOf } from './saved.js'
import { configsAtLimits, EFFORT_AT_LIMITS } from './stated-limits.js'
import { type UnfinishedWorld, unfinishedOutcome } from './unfinished.js'
import type { JobOnWorld } from './worker.js'
import { withJudgedWorkload } from './workload.js'

/** The runs of a world whose saved failure is not reproduced. */
const SAVED_WORLD_RUNS = 50

interface FailedJob {
  readonly job: JobOnWorld
  readonly result: WorldResult & { readonly failure: WorldFailure }
}

/** Whether the turn precedes the direct runs, and so must use a copy of the model. */
const isEarly = (turn: StageTurn): boolean => turn === 'pause' || turn === 'first search'

export class WorldSearch implements FurtherSearch {
  readonly policy = BEYOND.worlds
  /** The first named configuration, whose outcome reports the worlds. */
  readonly firstConfig: Target
  readonly findings: WorldFindings
  readonly #checked: readonly AnyProperty[]
  #interrupted: string | undefined
  /** The failure of the next world, which an earlier turn has left to a later one. Impure code might not show it again. */
  #postponed: FailedJob['result'] | undefined
  #hasDiffered = false
  #keepsListsWhole = false
  #next = 0
  #work = 0
  #extent = NO_WORLDS
  #cleared: ClearedSuspicions = {}

  constructor(
    private readonly configs: readonly Target[],
    private readonly plan: WorldsPlan,
    private readonly context: WorldContext,
  ) {
    this.firstConfig = configs[0]!
    // A property that no named configuration has was left out by `--property`, or has never been tried.
    const isChecked = (each: AnyProperty): boolean => configs.some((config) => allProperties(config).includes(each))
    this.#checked = this.firstConfig.suite.properties.filter((each) => isChecked(each) && !isReachability(each))
    this.findings = new WorldFindings(this.policy, context, this.#checked)
  }

  async take(turn: StageTurn): Promise<void> {
    const { findings } = this
    if (turn === 'saved') return this.#replaySaved()
    let ofLemma: FailedJob | undefined
    while (findings.stillChecked.length > 0) {
      const found = await this.#findFailure(turn)
      if (found === undefined) break
      const { failure } = found.result
      const isLemma = findings.stillChecked.some(({ name, lemma }) => lemma && name === failure.property)
      this.#postponed = found.result
      // Until the next turn, the rest of the first search may find a failure of the contract.
      if (isLemma && turn === 'pause') break
      const doubts = isEarly(turn) ? await this.#doubtsIn(failure) : []
      if (doubts.length > 0) {
        // A misjudged property is `unknown` there, which a copy can show. Any other failure waits for the direct runs.
        if (doubts.some((each) => each.isMisjudged && each.property === failure.property))
          await this.#confirm([failure], 'new')
        break
      }
      this.#accept(found.result)
      // A violation of the contract would say more, so the search goes on for one before a lemma's is shrunk.
      if (isLemma) ofLemma = found
      const ofContract = isLemma ? await this.#searchPastLemma(found) : found
      if (ofContract !== undefined) await this.#examine(ofContract)
    }
    if (ofLemma !== undefined && findings.failure === undefined) await this.#examine(ofLemma)
    if (turn === 'second round') await this.#searchStatedLimits()
  }

  async #searchStatedLimits(): Promise<void> {
    const { findings, context } = this
    const plan = { ...this.plan.reproduction, ...EFFORT_AT_LIMITS }
    for (const { fields, config } of configsAtLimits(this.firstConfig)) {
      if (findings.reported !== undefined || context.stop.reason() !== undefined) return
      const whole = this.#targetIn(config, undefined)
      const target = whole && keepProperties(whole, (each) => !isLiveness(each) && findings.stillChecked.includes(each))
      if (target === undefined || target.properties.length === 0) continue
      reportPhase({ name: `stated limits of ${this.firstConfig.name}` })
      const { counterexamples, error } = await context.checkWorld(target, plan, false)
      const [property] = counterexamples.keys()
      if (property === undefined && error === undefined) continue
      const failing = this.#targetIn(config, property)!
      const checked = await confirmFailure(context, failing, plan, { property, path: undefined, smallest: fields })
      if (checked !== undefined) findings.add(checked)
    }
  }

  /** How far the worlds went. Undefined if there were none, or one has failed the suite. */
  get outcome(): WorldsOutcome | undefined {
    const [generated, interrupted] = [this.#next, this.#interrupted]
    if (this.findings.failure !== undefined || (generated === 0 && interrupted === undefined)) return undefined
    return {
      ...this.#extent,
      hasDiffered: this.#hasDiffered,
      generated,
      interrupted,
      advice: this.findings.failureSharedWithBase,
    }
  }

  addTo(outcome: TargetOutcome): TargetOutcome {
    const worlds = outcome.target === this.firstConfig && this.outcome
    return { ...this.findings.withSavedFailures(outcome), ...(worlds && { worlds }) }
  }

  async #replaySaved(): Promise<void> {
    const plan = { ...this.plan.reproduction, runs: SAVED_WORLD_RUNS }
    for (const { config, smallest, property, retire } of savedWorldsOf(this.firstConfig)) {
      const inWorld = this.#targetIn(config, property)
      const target = inWorld && (await withJudgedWorkload(this.context, inWorld, property))
      if (target?.generatedWorkload?.standing === 'excluded') retire()
      else if (target !== undefined) await this.findings.replaySaved(this.firstConfig, target, plan, smallest)
    }
  }

  #jobAt(index: number, turn: StageTurn): JobOnWorld {
    const { seed, reproduction } = this.plan
    const copy = isEarly(turn) ? 'kept' : undefined
    return {
      target: wireTarget({ ...this.firstConfig, properties: this.findings.stillChecked, copy }, undefined),
      request: { seed, index, depth: reproduction.depth, cleared: this.#cleared },
      hasDiffered: this.#hasDiffered,
      pins: { keepsListsWhole: this.#keepsListsWhole },
    }
  }

  /** Checks further worlds until one fails, or the work of the turn is spent. The one that fails is not yet accepted. */
  async #findFailure(turn: StageTurn): Promise<FailedJob | undefined> {
    const known = this.#postponed
    if (
      known &&
      propertiesShowing(known.failure.property, this.firstConfig.suite, this.findings.stillChecked).length > 0
    )
      return { job: this.#jobAt(this.#next, turn), result: known }
    const { inPause, byFirstRound, inAll } = this.policy.limitsAt(this.plan.runs, this.configs.length)
    const limit = turn === 'pause' ? inPause : turn === 'second round' ? inAll : byFirstRound
    if (this.#work >= limit || this.#interrupted !== undefined) return undefined
    const { pool, stop } = this.context
    let found: FailedJob | undefined
    const announce = (): void =>
      reportPhase({
        name: `generated worlds of ${this.firstConfig.name}`,
        done: Math.min(this.#work, limit),
        total: limit,
      })
    const take = ({ failure, unfinished, ...result }: Answers['world']): boolean => {
      if (unfinished !== undefined) {
        this.#endWith(unfinished)
        return true
      }
      if (failure === undefined) this.#accept(result)
      else found = { job: this.#jobAt(this.#next, turn), result: { ...result, failure } }
      announce()
      return failure !== undefined || this.#work >= limit
    }
    const begin = (index: number) => ({ count: 1, batch: pool.run({ type: 'world', ...this.#jobAt(index, turn) }) })
    announce()
    // A world that was begun ahead of need could occupy the worker that must resume the first search.
    const window = turn === 'pause' ? 1 : this.plan.window
    const reason = await consumeBatches({ start: this.#next, runs: Infinity, window, begin, take }, stop)
    if (reason !== undefined && stop.reason() === undefined) this.#endWith({ reason })
    else this.#interrupted = reason
    return found
  }

  /** A later world would most likely take as long, so none is tried. */
  #endWith(unfinished: UnfinishedWorld): void {
    const { findings, firstConfig } = this
    const { config = firstConfig.config } = unfinished.world ?? {}
    const target = this.#targetIn(config, undefined) ?? { ...firstConfig, scripts: [], isWorld: true }
    findings.add(unfinishedOutcome(target, unfinished, this.plan.reproduction))
    findings.stopChecking(findings.stillChecked)
  }

  #accept({ work, extent, comparedSteps }: WorldResult & WithComparedSteps): void {
    this.#hasDiffered ||= Boolean(comparedSteps?.differing.length)
    this.#postponed = undefined
    this.#next++
    this.#work += work
    this.#extent = joinExtents(this.#extent, extent)
  }

  /**
   * Makes direct runs in a failed world, on a new copy. If they distrust the user's code, the model itself must not be shown the values
   * of that world yet, or the direct runs of the named configurations might take it for pure.
   */
  async #doubtsIn({ config }: WorldFailure): Promise<DirectReport['doubts']> {
    const target = this.#targetIn(config, undefined)
    const report =
      target &&
      runDirectly(this.context, { ...target, copy: 'new' }, undefined, affordableDirectRuns(PHASE_BUDGETS.direct.quick))
    // The check that confirms the failure meets an error too, and reports it.
    return (await report?.catch(() => undefined))?.doubts ?? []
  }

  /** Searches the world that has violated a lemma for a violation of the contract. No lemma is judged from then on. */
  async #searchPastLemma({ job: earlier }: FailedJob): Promise<FailedJob | undefined> {
    this.findings.stopCheckingLemmas()
    const target = { ...earlier.target, properties: this.findings.stillChecked.map(({ name }) => name) }
    const job = { ...earlier, target, request: { ...earlier.request, work: PHASE_BUDGETS.pastLemma.default } }
    const result = await answerTo(this.context, { type: 'world', ...job })
    return result?.failure && { job, result: { ...result, failure: result.failure } }
  }

  async #examine({ job, result: { failure } }: FailedJob): Promise<void> {
    if (failure.symptom === 'changed answer') return this.#confirm([failure])
    reportPhase({ name: `shrinking a generated world of ${this.firstConfig.name}` })
    const shrunk = await answerTo(this.context, { type: 'shrinkWorld', ...job, failure }, SHRINK_GRACE)
    // Shrinking may turn a violation into a stall that a full probe clears, so the first world is kept in reserve.
    await this.#confirm(shrunk === undefined ? [failure] : failure.symptom ? [shrunk] : [shrunk, failure])
  }

  /** Reruns these forms of one failure as ordinary checks, until one is confirmed. Its property is then not judged again. */
  async #confirm([failure, ...others]: readonly (WorldFailure & Partial<ShrunkWorld>)[], copy?: 'new'): Promise<void> {
    const { config, seed, path, property, symptom, smallest = config as ShrunkWorld['smallest'] } = failure!
    const inWorld = this.#targetIn(config, property)
    const judged = inWorld && (await withJudgedWorkload(this.context, inWorld, property))
    const target = judged && { ...withTimeOfRun(judged, path), ...(copy && { copy }) }
    const oneRun = { ...this.plan.reproduction, seed, start: path }
    const checked = target && (await confirmFailure(this.context, target, oneRun, { property, path, smallest }))
    const isUnconfirmed = checked?.world?.isUnconfirmed
    if (isUnconfirmed && others.length > 0) return this.#confirm(others)
    const isCleared = isUnconfirmed && symptom === 'stall'
    if (isCleared) this.#cleared = { ...this.#cleared, [property!]: (this.#cleared[property!] ?? 0) + 1 }
    if (checked === undefined || isCleared) return
    // After a stall, the search goes on without suspicions, for a run that violates the same property.
    const isFirstStall =
      checked.properties.some(isStall) && symptom === 'stall' && this.#cleared[property!] !== Infinity
    // After a doubtful failure, the search goes on with whole lists, where a failure of the same property would count.
    if (hasMixedWorkload(checked.target) && !this.#keepsListsWhole) {
      this.#keepsListsWhole = true
      this.#postponed = undefined
    } else if (isFirstStall) this.#cleared = { ...this.#cleared, [property!]: Infinity }
    else this.findings.stopChecking(this.#checked.filter(({ name }) => (property ?? name) === name))
    this.findings.add(checked)
  }

  /** Returns `undefined` if the model no longer has such a world, or the property need not hold there. */
  #targetIn(config: string | object, violated: string | undefined): Target | undefined {
    const { reference, name, suite, protocol } = this.firstConfig
    if (catchModelError(() => buildCluster(protocol, { config })) instanceof ModelError) return undefined
    const named = { reference, name, suite, protocol, config, properties: [], notSampled: [], caughtBy: null }
    const target: Target = typeof config === 'string' ? named : { ...named, isWorld: true }
    const properties = propertiesShowing(violated, suite, this.#checked).filter((property) =>
      this.policy.counts({ target, property }),
    )
    return properties.length === 0 ? undefined : separateLiveness({ ...target, properties })
  }
}
