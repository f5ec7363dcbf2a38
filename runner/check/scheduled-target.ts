/**
 * One target among the others of a check. `TargetCheck` knows only its own target. This adds what depends on the others: its share of
 * the effort, what the first search of its suite found, and the place of its counterexamples in the output.
 */

import type { Target } from '../loading/targets.js'
import type { JobRunner } from '../workers/deadline.js'
import { configurationTrial } from './assuming/configuration-trial.js'
import { withBackgroundBudgets } from './background-budgets.js'
import { addCode } from './causes/add-code.js'
import type { CheckInputs } from './check-state.js'
import { addAdvice } from './counterexamples/advice.js'
import type { DetailSelector, ViolationsSoFar } from './early-violations.js'
import type { FirstOutcome } from './first-search/run.js'
import { breaksContract, endsCheck, hasUnexpectedViolation } from './goal.js'
import { type CheckPlan, isListedGroup } from './plan.js'
import type { PlannedTarget } from './planned-targets.js'
import type { ProgressCounter } from './progress-counter.js'
import { recheckBudgetOf, type SamplingPlan } from './sampling-plan.js'
import type { Rerun } from './saved-failures/rerun.js'
import { storeUnshrunkRuns } from './saved-failures/update.js'
import type { SkipCause } from './skipped.js'
import { type RoundResult, TargetCheck } from './target-check.js'
import { ViolationQueue } from './violation-queue.js'

/** What all targets of a check have in common. */
export interface CheckSession extends JobRunner {
  readonly checkPlan: CheckPlan
  readonly progress: ProgressCounter
  readonly selectDetails: DetailSelector
  /** Whether anyone listens for violations before the check ends. */
  readonly reportsEarly: boolean
  /** The results of replaying the saved failures. */
  readonly saved: ReadonlyMap<Target, readonly Rerun[]>
  /** In the order of the plan. */
  readonly targets: readonly ScheduledTarget[]
  /** A suite is added before any of its targets has a round. */
  readonly firstOutcomes: Map<Target['suite'], FirstOutcome>
  /** The suites in which a target has asked for the extra round after a violated lemma. */
  readonly lemmaRounds: Set<Target['suite']>
}

export class ScheduledTarget {
  readonly target: Target
  readonly queue: ViolationQueue
  /** Its limits for the next round, if it shares them with the other configurations of its file. */
  share: SamplingPlan | undefined
  /** Whether another configuration of its model has broken the contract in an earlier round. */
  hasModelFailed = false
  /** Of the last round that was accepted. An abandoned round leaves none. */
  result: RoundResult | undefined
  /** Set once a violation has ended its work. It then gets no further round. */
  skippedBy: SkipCause | undefined
  readonly #plan: SamplingPlan
  #started:
    | { readonly check: TargetCheck; readonly ownPlan: SamplingPlan; readonly followsFirstSearch: boolean }
    | undefined

  constructor(
    private readonly session: CheckSession,
    { target, plan }: PlannedTarget,
    private readonly position: number,
  ) {
    this.target = target
    this.#plan = plan
    this.queue = new ViolationQueue(plan.goal, (found, onCode) => this.#withDetails(found, onCode))
  }

  get isFinished(): boolean {
    return this.result?.isFinished === true
  }

  get isOpen(): boolean {
    return !this.isFinished && this.skippedBy === undefined
  }

  /** Whether a property other than a lemma is unexpectedly violated. That is never so in a planted bug. */
  get hasFailed(): boolean {
    return this.target.caughtBy === null && breaksContract(this.result?.outcome.properties ?? [])
  }

  async nextRound(): Promise<RoundResult> {
    const { checkPlan, progress } = this.session
    const isFirstRound = this.#started === undefined
    this.#started ??= await this.#start()
    const { check, ownPlan, followsFirstSearch } = this.#started
    // A target whose limits were scaled to the cost of its simulation keeps them, even if its share grows.
    const limits = isFirstRound || ownPlan !== this.#plan ? ownPlan : (this.share ?? ownPlan)
    const plan = { ...limits, followsFirstSearch }
    const result = await check.nextRound(plan, this.hasModelFailed)
    const { outcome, isFinished } = result
    if (this.skippedBy !== undefined) return result
    if (checkPlan.usesDatabase && (isFinished || endsCheck(plan.goal, outcome.properties)))
      await storeUnshrunkRuns(this.session, outcome, plan)
    const advised = { ...outcome, ...(this.queue.advice && { advice: this.queue.advice }) }
    if (!isFinished) return { ...result, outcome: advised }
    const final = await this.#withDetails(advised)
    progress.addFinished()
    return { ...result, outcome: final }
  }

  async #start() {
    const { target, session } = this
    const { pool, stop, checkPlan, progress } = session
    const { usesDatabase, isOverview, shardFindings } = checkPlan
    const first = target.caughtBy === null ? session.firstOutcomes.get(target.suite) : undefined
    // A first search that ended at a finding left the rest of its work undone. That is harmless if the finding was confirmed, since the
    // model has failed then. If it was not, this target must make up for that work with its own searches.
    const followsFirstSearch = first !== undefined && (first.end === 'spent' || this.hasModelFailed)
    const ownPlan = await withBackgroundBudgets(session, target, this.#plan)
    const isListed = checkPlan.groups.some((group) => isListedGroup(group, checkPlan) && group.targets.includes(target))
    const inputs: CheckInputs = {
      pool,
      stop,
      target,
      plan: { ...ownPlan, followsFirstSearch },
      reruns: session.saved.get(target),
      firstFindings: first?.findings.get(target),
      shardFindings: shardFindings?.get(this.position),
      isFoundElsewhere: (property) => this.#isFoundElsewhere(property),
      claimLemmaRound: () => this.#claimLemmaRound(),
      isAbandoned: () => this.skippedBy !== undefined,
      showsPropertyOnce: checkPlan.isTextOnly === true && isListed,
      // A stored run yields no trace, so it is used only if the report draws no expected violation. The overview stores
      // none, because nobody is editing the catalogue, and a merge uses none, because it must repeat the jobs of its
      // shards.
      storesWitnesses: usesDatabase && !this.#plan.goal.drawsExpected && !isOverview && !shardFindings,
      // The advice for a world comes from a trial of all worlds.
      checkAssuming: checkPlan.isOneWorld ? undefined : configurationTrial(session, target, ownPlan),
      isVerbose: checkPlan.isVerbose,
      onBatch: progress.addBatch,
      onGuided: progress.guidedListener(),
      onViolations: session.reportsEarly ? (found) => this.queue.add(found) : undefined,
    }
    return { check: new TargetCheck(inputs), ownPlan, followsFirstSearch }
  }

  /** Adds the source code of the steps, and then the advice, to the violations that the report wants them for. */
  async #withDetails<Found extends ViolationsSoFar>(found: Found, onCode?: (found: Found) => void) {
    const { pool, stop, selectDetails } = this.session
    const { hasAdvice, hasCode } = selectDetails(found)
    const withCode = await addCode(pool, found, stop, hasCode)
    onCode?.(withCode)
    return addAdvice(pool, withCode, this.#plan.faults, stop, hasAdvice, recheckBudgetOf(this.#plan))
  }

  /**
   * The targets of its suite, itself included. Targets run concurrently, so it first waits until the earlier ones have finished the
   * round. What it then learns from them does not depend on the number of workers.
   */
  async #awaitSuite(): Promise<ScheduledTarget[]> {
    await this.queue.awaitTurn()
    return this.session.targets.filter(({ target }) => target.suite === this.target.suite)
  }

  async #isFoundElsewhere(property: string): Promise<boolean> {
    const showsViolation = ({ result }: ScheduledTarget): boolean =>
      result?.outcome.counterexamples.has(property) === true &&
      hasUnexpectedViolation(result.outcome.properties.filter(({ name }) => name === property))
    return (await this.#awaitSuite()).some((other) => other !== this && showsViolation(other))
  }

  async #claimLemmaRound(): Promise<boolean> {
    const hasSuiteFailed = (await this.#awaitSuite()).some(({ hasFailed }) => hasFailed)
    const { lemmaRounds } = this.session
    const isClaimed = lemmaRounds.has(this.target.suite)
    lemmaRounds.add(this.target.suite)
    return !isClaimed && !hasSuiteFailed
  }
}
