/** The state that the phases share while they check one target. */

import { toModel } from '../../explore/exhaustive/model/index.js'
import { type BatchResult, PropertyFindings } from '../../explore/index.js'
import {
  Ledger,
  type LedgerPhase,
  type LedgerVerdict,
  type PhaseContext,
  type WitnessFact,
} from '../../explore/verdicts/ledger/index.js'
import type { UnsupportedProperty } from '../../explore/verdicts/unexercised/index.js'
import type { BudgetName } from '../../kernel/base/events/index.js'
import { Diagnostics } from '../../kernel/guards/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { ASSERTIONS_HOLD } from '../../properties/internal.js'
import { withoutExcusedThrow } from '../counterexamples/inherited.js'
import { hasRunLater } from '../deadlines/index.js'
import { configName, expected, type Target } from '../loading/targets.js'
import { type WireTarget, wireTarget } from '../loading/wire-target.js'
import { reportPhase } from '../platform/activity/index.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { hasUnexpectedViolation } from './bail.js'
import type { ViolationListener } from './early-violations.js'
import { GuidedProgress } from './guided/progress.js'
import type { GuidedListener } from './guided/searches.js'
import type { ShardFindings } from './options.js'
import type { Round } from './rounds.js'
import type { SamplingPlan } from './sampling-plan.js'
import type { Rerun } from './saved-failures/rerun.js'
import {
  allProperties,
  concludeTarget,
  type ForcedOutcomes,
  noWork,
  type TargetOutcome,
  type TargetWork,
} from './target-outcome.js'
import { withoutUnsupported } from './unsupported.js'

export type CheckPhase = LedgerPhase<CheckState, void | Promise<void>>

export interface CheckInputs {
  readonly pool: WorkerPool
  readonly target: Target
  readonly plan: SamplingPlan
  readonly stop: Stop
  /** The target's saved failures. */
  readonly reruns?: readonly Rerun[] | undefined
  /** Whether the runs that show expected results are kept for the next check. */
  readonly storesWitnesses?: boolean
  /** Whether another configuration already has a counterexample of this property, which should hold. */
  readonly isFoundElsewhere?: (property: string) => Promise<boolean>
  /** Asks for the one further round that a quick check gives to a model which violates only lemmas. */
  readonly claimLemmaRound?: () => Promise<boolean>
  /** Whether the report needs no trace of a violation that is found elsewhere. */
  readonly showsPropertyOnce?: boolean
  readonly shardFindings?: ShardFindings | undefined
  readonly onBatch?: (batch: BatchResult) => void
  readonly onGuided?: GuidedListener
  readonly onViolations?: ViolationListener | undefined
}

export class CheckState implements PhaseContext {
  readonly ledger = new Ledger()
  /** Without its unsupported properties, and those that searches misjudge. */
  target: Target
  wire: WireTarget
  /** The totals of the random runs. */
  runs: PropertyFindings
  readonly diagnostics = new Diagnostics()
  /** What the report says about the work. It has no bearing on the verdicts. */
  readonly work: { -readonly [Field in keyof TargetWork]: TargetWork[Field] }
  /** The shrinking that has started, by property and run. */
  readonly shrinking = new Map<string, Promise<void>>()
  /** The unexpected violations in stored runs that are not yet in the ledger. */
  readonly storedViolations: WitnessFact[] = []
  /** The runs that violate liveness by getting stuck. They wait for its search, which may find a shorter lasso. */
  readonly stuckRuns: NonNullable<BatchResult['stuckRuns']>[number][] = []
  /** The number of runs that have been offered for continuation. */
  livenessRuns = 0
  readonly guidedProgress = { safety: new GuidedProgress(), liveness: new GuidedProgress() }
  /** The budget of the longest direct runs so far; undefined if the check makes none. */
  directSteps: number | undefined
  /** The steps of the last search from each script; undefined before the scripts are followed. */
  scriptSteps: number | undefined
  /** The whole budgets, and the part of them that is due by now. */
  plan: SamplingPlan
  round: Round
  /** The number of rounds that have begun. */
  rounds = 0
  /** The round that a quick check has added to look for the bug behind a violated lemma. */
  lemmaRound: number | undefined
  /** Whether the last round has ended. */
  isClosing = false

  constructor(
    readonly inputs: CheckInputs,
    readonly unsupported: readonly UnsupportedProperty[] = [],
  ) {
    this.target = withoutUnsupported(inputs.target, unsupported)
    this.plan = inputs.plan
    this.round = { ...this.plan, isFirst: true, isLast: false }
    this.wire = wireTarget(this.target, this.plan.faults, this.plan.scheduler)
    this.runs = new PropertyFindings(this.target.properties)
    this.work = noWork(inputs.target, allProperties(this.target))
  }

  /** Leaves some properties out of the work. Call it before any run. */
  restrictTo(target: Target): void {
    this.target = target
    this.wire = wireTarget(target, this.plan.faults, this.plan.scheduler)
    this.runs = new PropertyFindings(target.properties)
    this.work.checked = allProperties(target)
  }

  /** Only `--bail` ends a check before its budgets are spent. */
  get isAnswered(): boolean {
    if (this.plan.bail !== true) return false
    const failsAgain = this.ledger.about(ASSERTIONS_HOLD).witness?.source === 'saved'
    return failsAgain || hasUnexpectedViolation(this.verdicts())
  }

  /** Whether a violation of the property would end the searches for others. */
  isDecisive({ expected, lemma }: LedgerVerdict): boolean {
    return expected === 'holds' && (!lemma || this.plan.bail === true)
  }

  /** The verdicts so far, with the expectations as declared. */
  verdicts(properties: readonly AnyProperty[] = this.work.checked): LedgerVerdict[] {
    return properties.map((property) =>
      withoutExcusedThrow(this.target, this.ledger.verdict(property, expected(this.target, property))),
    )
  }

  /** Reports the work that begins or goes on. */
  announce(name: string, extent?: { readonly done: number; readonly total: number }): void {
    reportPhase({
      target: `${this.target.name} (${configName(this.target)})`,
      name,
      round: this.rounds,
      ...extent,
    })
  }

  addFurtherBudgets(budgets: readonly BudgetName[]): void {
    this.work.furtherBudgets = [...new Set([...(this.work.furtherBudgets ?? []), ...budgets])]
  }

  addForcedOutcomes({ property, forcedOutcomes = [] }: ForcedOutcomes): void {
    if (forcedOutcomes.length > 0)
      this.work.forcedOutcomes = [...(this.work.forcedOutcomes ?? []), { property, forcedOutcomes }]
  }

  outcome(): TargetOutcome {
    const { runs, steps, activity, handlerCalls, lookups, coverage } = this.runs
    const sampled = coverage.report && toModel(this.target.protocol).coverage(coverage.report)
    // The few runs before a proof may miss a handler that the search ran.
    const search = this.work.searched?.requested
    const isNever = (name: string): boolean =>
      (!search?.isComplete || search.handlersNever.includes(name)) && !hasRunLater(this.work.laterSearches, name)
    const totals = {
      ...{ runs, steps, activity, diagnostics: this.diagnostics.toReport() },
      coverage: sampled && { ...sampled, handlersNever: sampled.handlersNever.filter(isNever) },
      memoHitRate: lookups === 0 ? 0 : 1 - Math.min(1, handlerCalls / lookups),
    }
    const unfinishedLiveness = this.work.unfinishedLiveness?.filter((name) => !this.ledger.hasWitness(name)) ?? []
    return concludeTarget({ ...this.work, ...totals, unfinishedLiveness }, this.ledger.copy())
  }
}
