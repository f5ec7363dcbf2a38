/** The answer to one audit question. Plain data, since it comes from a worker. */

import type { Verdict } from '../../../checkers/index.js'
import type { ReductionDeclaration } from '../../../explore/exhaustive/explicit/reduction/index.js'
import type { Latencies } from '../../../explore/index.js'
import type { Budgets } from '../../../kernel/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Question } from '../index.js'

export interface AuditAnswer {
  readonly verdict: Verdict
  /** Counterexample. It may have been found within smaller budgets than `budgets`. */
  readonly trace?: Trace
  /** True if every reachable state was checked. */
  readonly isComplete: boolean
  /** Length of the counterexample, or the depth up to which every run was checked. */
  readonly steps: number
  /** Number of random runs taken after a truncated search. */
  readonly randomRuns: number
  /** Steps of the guided search that followed those runs. */
  readonly guidedSteps?: number
  /** The model's declarations that a pass relies on. */
  readonly declarations?: readonly ReductionDeclaration[]
  /** Whether a checker could not judge some reachable state. */
  readonly hasUndecidedState?: boolean
  /** Why the verdict is `unknown`. */
  readonly reason?: string
  /** Absent if no model was searched. */
  readonly question?: Question
  readonly budgets?: Budgets
  readonly latencies?: Latencies
}

export const undecided = (reason: string): AuditAnswer => ({
  verdict: 'unknown',
  reason,
  isComplete: false,
  steps: 0,
  randomRuns: 0,
})
