/** The check of one target, which advances round by round: random runs, bounded search, guided search, then liveness. */
import type { BatchResult } from '../../explore/index.js'
import { isLiveness } from '../../properties/index.js'
import { settleInherited } from '../counterexamples/inherited.js'
import type { Target } from '../loading/targets.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { concludeAssertion } from './assertions.js'
import { BAIL_STOP, concludeBailed, hasUnexpectedViolation } from './bail.js'
import type { SamplingPlan } from './budgets.js'
import { withEarlierFindings } from './earlier-findings.js'
import type { ViolationListener, ViolationsSoFar } from './early-violations.js'
import { findLassos } from './guided/lassos.js'
import { guideTarget } from './guided/phase.js'
import type { GuidedListener } from './guided/searches.js'
import { checkLiveness } from './liveness.js'
import { unmaskViolations } from './masked-violations.js'
import { isSafetySettled } from './proof.js'
import { type Round, RoundSchedule } from './rounds.js'
import { runsMin, TargetSampler } from './sample.js'
import {
  mergeReproducedFailures,
  type Rerun,
  withoutReproducedProperties,
  withSavedViolations,
} from './saved-failures/rerun.js'
import { concludeMissingTool, concludeTarget, hasWitness, isCaught, type TargetOutcome } from './target-outcome.js'
import { concludeCheck } from './unexercised.js'
import { withSupportedProperties } from './unsupported.js'

export interface TargetListeners {
  readonly onBatch?: (batch: BatchResult) => void
  readonly onGuided?: GuidedListener
  readonly onViolations?: ViolationListener | undefined
}

export interface RoundResult {
  /** Unless `isFinished`, its passes are provisional, and it lacks the counterexamples of expected violations. */
  readonly outcome: TargetOutcome
  readonly isFinished: boolean
}

export class TargetCheck {
  /** By the number of properties: leaving out an unsupported one starts the rounds again. */
  readonly #attempts = new Map<number, Rounds>()
  #round = 0

  /** `reruns` are the target's saved failures. */
  constructor(
    private readonly pool: WorkerPool,
    private readonly target: Target,
    private readonly reruns: readonly Rerun[] | undefined,
    private readonly plan: SamplingPlan,
    private readonly stop: Stop,
    private readonly listeners: TargetListeners = {},
  ) {}

  /** `plan` may raise the budgets. */
  async nextRound(plan = this.plan): Promise<RoundResult> {
    const { pool, reruns, stop } = this
    const round = this.#round++
    let isFinished = false
    const outcome = await withSupportedProperties(this.target, async (supported) => {
      const result = await this.#attemptOf(supported).runThrough(round, plan)
      isFinished = result.isFinished
      return result.outcome
    })
    if (!isFinished) return { outcome, isFinished }
    const concluded = concludeMissingTool(concludeCheck(outcome, plan.faults))
    return { outcome: await concludeAssertion(pool, concluded, reruns, plan, stop), isFinished }
  }

  async run(): Promise<TargetOutcome> {
    for (;;) {
      const { outcome, isFinished } = await this.nextRound()
      if (isFinished) return outcome
    }
  }

  #attemptOf(supported: Target): Rounds {
    const { pool, target, reruns, plan, stop, listeners } = this
    const key = supported.properties.length + (supported.notSampled?.length ?? 0)
    if (!this.#attempts.has(key)) {
      const names = supported.properties.map(({ name }) => name)
      const saved = supported === target ? reruns : reruns?.filter(({ property }) => names.includes(property))
      const onViolations =
        listeners.onViolations && ((found: ViolationsSoFar) => listeners.onViolations!({ ...found, target }))
      this.#attempts.set(key, new Rounds(pool, supported, saved, plan, stop, { ...listeners, onViolations }))
    }
    return this.#attempts.get(key)!
  }
}

class Rounds {
  readonly #schedule = new RoundSchedule()
  readonly #sampler: TargetSampler
  /** Applies to safety only: the search for fair cycles still continues the runs of its round. */
  readonly #skipsSampling: boolean
  readonly #results: Promise<RoundResult>[] = []
  /** The outcome of the last round, before inherited expectations were settled. */
  #earlier: TargetOutcome | undefined

  constructor(
    private readonly pool: WorkerPool,
    private readonly target: Target,
    private readonly reruns: readonly Rerun[] | undefined,
    private readonly plan: SamplingPlan,
    private readonly stop: Stop,
    private readonly listeners: TargetListeners,
  ) {
    // Properties that a saved failure already violates are not sampled.
    const open = reruns ? withoutReproducedProperties(target, reruns) : target
    const failsAgain = plan.bail === true && reruns?.some(({ status }) => status === 'fails')
    this.#skipsSampling = open.properties.length === 0 || failsAgain === true
    const { onBatch, onViolations } = listeners
    const onEarly = onViolations && ((found: ViolationsSoFar) => onViolations(this.#withSaved(found)))
    this.#sampler = new TargetSampler(pool, open, plan, stop, onBatch, onEarly)
  }

  /** Runs the rounds up to this index that have not run yet, unless the check finishes sooner. */
  async runThrough(last: number, plan: SamplingPlan): Promise<RoundResult> {
    for (let index = 0; ; index++) {
      this.#results[index] ??= this.#run(this.#schedule.next(plan), plan)
      const result = await this.#results[index]!
      if (result.isFinished || index === last) return result
    }
  }

  async #run(round: Round, whole: SamplingPlan): Promise<RoundResult> {
    const { pool, target, stop } = this
    const { onViolations, onGuided = () => {} } = this.listeners
    const earlier = this.#earlier
    if (earlier === undefined)
      await onViolations?.(this.#withSaved({ target, properties: [], counterexamples: new Map() }))
    let outcome = await this.#sample(round, earlier)
    await onViolations?.(settleInherited(outcome))
    if (!this.#hasBailed(outcome)) outcome = await guideTarget(pool, outcome, round, stop, onGuided)
    if (!round.isLast) outcome = await this.#finishRunsAfterSearchError(outcome, whole)
    await onViolations?.(settleInherited(outcome))
    if (this.#hasBailed(outcome)) outcome = await checkLiveness(pool, outcome, round, BAIL_STOP, earlier)
    else
      outcome = await findLassos(pool, await checkLiveness(pool, outcome, round, stop, earlier), round, stop, onGuided)
    if (stop.reason() !== undefined && !isCaught(outcome) && !isSafetySettled(outcome))
      outcome = { ...outcome, isCutShort: true }
    this.#earlier = outcome
    const isFinished = round.isLast || this.#needsNoMoreWork(outcome)
    if (isFinished && !this.#hasBailed(outcome))
      outcome = await unmaskViolations(pool, await this.#sampler.withCounterexamples(outcome), round, stop)
    const settled = concludeTarget(settleInherited(outcome))
    await onViolations?.(settled)
    if (!this.#hasBailed(settled)) return { outcome: settled, isFinished }
    // A violation that only the last phase found has cut nothing short.
    const isWhole = isFinished && !this.#hasBailed({ properties: outcome.properties.filter(isSafetyOrReachability) })
    return { outcome: isWhole ? settled : concludeBailed(settled), isFinished: true }
  }

  async #sample(round: Round, earlier: TargetOutcome | undefined): Promise<TargetOutcome> {
    const { target, reruns } = this
    const decidedNames = earlier?.properties.filter(hasWitness).map(({ name }) => name)
    const sampling = this.#skipsSampling ? { ...round, runs: 0, searchStates: 0 } : round
    const sampled = await this.#sampler.sample(sampling, decidedNames)
    return withEarlierFindings(reruns ? mergeReproducedFailures(sampled, target, reruns) : sampled, earlier)
  }

  /** A bug often makes a declaration false, which ends a search. The runs rely on no declaration, and may still show the bug. */
  async #finishRunsAfterSearchError(outcome: TargetOutcome, whole: SamplingPlan): Promise<TargetOutcome> {
    const { error, errorSource } = outcome
    if (error === undefined || (errorSource !== undefined && 'run' in errorSource)) return outcome
    const sampled = await this.#sample({ ...whole, isLast: true, searchStates: 0 }, outcome)
    return concludeTarget({ error, ...(errorSource && { errorSource }), ...sampled })
  }

  #needsNoMoreWork(outcome: TargetOutcome): boolean {
    if (outcome.error !== undefined || outcome.interrupted !== undefined) return true
    if (isCaught(outcome)) return this.plan.untilCaught || this.plan.endsEarly === true
    const isSearched = outcome.searched?.requested.isComplete === true
    if (!isSearched && !this.#skipsSampling && outcome.runs < runsMin(this.target, this.plan)) return false
    return this.plan.endsEarly === true && isSafetySettled(outcome) && !outcome.unfinishedLiveness?.length
  }

  #hasBailed({ properties }: Pick<TargetOutcome, 'properties'>): boolean {
    return this.plan.bail === true && hasUnexpectedViolation(properties)
  }

  #withSaved(found: ViolationsSoFar): ViolationsSoFar {
    return this.reruns ? withSavedViolations(found, this.target, this.reruns) : found
  }
}

const isSafetyOrReachability = (property: TargetOutcome['properties'][number]): boolean => !isLiveness(property)
