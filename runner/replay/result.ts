/** The result types of `replay` and `shrink`. */

import type { Verdict } from '../../checkers/index.js'
import type { Trace } from '../../traces/index.js'
import type { LassoLengths } from '../summary/lasso-lengths.js'

/** The result of `replay`, and the output of `faultline replay --json`. */
export interface ReplayOutput {
  /** `invalid` if the trace violates its property; `unknown` if it still makes no progress, or the call was stopped. */
  readonly verdict: Verdict
  readonly property: string
  /** The length of the trace. */
  readonly steps: number
  /** The step after which the property is violated, or null. */
  readonly failsAt: number | null
  readonly lasso?: LassoLengths
  /** Why a lasso is no longer a counterexample, or why the verdict is `unknown`. */
  readonly reason?: string
  /** Set if an implementation has changed since the trace was recorded: how many of the steps it could take. */
  readonly stepsFollowed?: number
  /** A digest of the steps. Absent for plain machines. */
  readonly fingerprint?: string
}

/** The result of `shrink`, and the output of `faultline shrink --json`. */
export interface ShrinkOutput {
  /** `valid` if the trace no longer violates its property. */
  readonly verdict: Verdict
  readonly property: string
  /** Steps before shrinking. */
  readonly before: number
  /** Steps after shrinking; null if there is no counterexample. */
  readonly after: number | null
  readonly minimality: Trace['minimality'] | null
  /** The file that was written, or null. */
  readonly trace: string | null
  /** Why shrinking stopped early. */
  readonly reason?: string
}
