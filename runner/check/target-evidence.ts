/**
 * What the check of a target knows besides the facts in its ledger, and acts on. A change to any of these fields can change a verdict,
 * whether a pass counts as a proof, or how much more work is done. What is only reported belongs in `target-notes.ts`.
 */

import type { BoundedSearch } from '../../explore/bounded/index.js'
import type { DirectReport } from '../../explore/direct/index.js'
import type { CoverageReport } from '../../explore/index.js'
import type { Activity } from '../../explore/judging/coverage/index.js'
import type { BudgetName } from '../../kernel/base/events/index.js'
import type { DiagnosticReport } from '../../kernel/guards/index.js'
import type { Budgets } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

/** The fields that the phases and the loop of rounds write. Each comment says what depends on its field. */
export interface TargetEvidence {
  /** The properties that get a verdict, with liveness last. */
  readonly checked: readonly AnyProperty[]
  /** The fault budgets. Undefined if the cluster could not be built, or not in time; the phases that need them are then skipped. */
  readonly budgets: Budgets | undefined
  /** What the direct runs found. Its doubts withdraw passes when the check closes. Undefined for shipped code. */
  readonly direct?: DirectReport | undefined
  /** The depth of its random runs, if the workload was too long for the default. */
  readonly depth?: number
  /** Whether no run reached a state in which a `finally` can be judged, even at the greatest depth. A quick check then gives up. */
  readonly isEndless?: boolean
  /** The last search for safety violations. Whether it was complete decides which other searches are still needed. */
  readonly searched?: Omit<BoundedSearch, 'facts'>
  /** What occurred in the largest liveness search. A pass may be withdrawn if something that was declared occurred nowhere. */
  readonly livenessActivity?: Activity | undefined
  /** The faults and bounds that occurred in the runs with late messages, and in guided search. They too count as exercised. */
  readonly furtherBudgets?: readonly BudgetName[]
  /** The liveness properties whose search hit its state limit or was disabled. Runs and further rounds go on looking for their violations. */
  readonly unfinishedLiveness?: readonly string[]
  /** Set if the liveness search stopped at an action with too many outcomes. */
  readonly isTooWideForLiveness?: true
  /** Set if `exhaust` would stop at that action too. */
  readonly isTooWideForAnySearch?: true
  /** Why the runs ended early, if they did. No further round begins then. */
  readonly interrupted: string | undefined
  /**
   * Whether a stop came before the searches had ended, or the bounded search lost its worker. The verdicts stand, but a
   * pass without a proof is not presented as a pass.
   */
  readonly isCutShort?: boolean
  /** Whether a violation in another configuration of the model ended the default work. The remaining phases then do less. */
  readonly isCutByOtherConfig?: boolean
}

/** The evidence that is computed from `CheckState.runs` and `CheckState.diagnostics`. It shows whether a pass would be vacuous. */
export interface RunTotals {
  readonly runs: number
  readonly steps: number
  /** What occurred in the runs. */
  readonly activity?: Activity | undefined
  /** Undefined if no batch finished. */
  readonly coverage: CoverageReport | undefined
  /** What the guards observed, in the searches as well as in the runs. */
  readonly diagnostics?: DiagnosticReport
}

export const noEvidence = (checked: readonly AnyProperty[]): TargetEvidence => ({
  checked,
  budgets: undefined,
  interrupted: undefined,
})
