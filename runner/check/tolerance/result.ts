/** The result of `check --tolerance` for one target. It never affects a verdict or the exit code. */

import type { ProofLimits } from '../../summary/proof-limits.js'
import type { ShortSearchOutput } from '../blame/result.js'

export interface ToleranceOutput {
  /** Present unless the target has failed, if some property is expected to hold. */
  readonly faults?: FaultTableOutput
  /** Present if a property is violated: the triggers of the first. */
  readonly triggers?: TriggersOutput
  /** Why there is neither. */
  readonly reason?: string
}

/** Checks with other faults in place of the declared ones. The nodes, the operations and the bounds stay the same. */
export interface FaultTableOutput {
  /** The titles of the properties that each row has checked. */
  readonly properties: readonly string[]
  /** The titles of the guarantees that no row has checked, since they may be violated with the declared faults already. */
  readonly omitted: readonly string[]
  readonly rows: readonly FaultRowOutput[]
}

export interface FaultRowOutput {
  /** Such as `2 lost messages`. */
  readonly label: string
  /** The budgets that are not 0, as the option `faults` takes them. */
  readonly faults: Readonly<Record<string, number | null>>
  /** `passed`: no violation was found, but some property is not proved. `not exercised`: the fault never occurred. */
  readonly result: 'proved' | 'passed' | 'violated' | 'unknown' | 'error' | 'not exercised'
  /** The titles of the properties that were found to be violated, or else of those that are unknown. */
  readonly properties: readonly string[]
  /** With `passed`: the number of properties that are proved, if some are. */
  readonly proofs?: number
  /** The error, the reason of the first unknown verdict, or why the fault did not occur. */
  readonly reason?: string
  /** What the proofs do not cover. */
  readonly proofLimits?: ProofLimits
  /** What they assume: that no state lies outside a constraint, or that `obsolete` and `symmetric` are declared correctly. */
  readonly condition?: 'constraint' | 'declarations'
  readonly runs: number
  readonly states: number
  /** Checks the row with the usual effort, and draws its counterexample. Absent for suite objects. */
  readonly command?: string
}

/** An ingredient is the budget of a fault, such as `crash`, or a timer, such as `timer consumer.retry`. */
export interface TriggersOutput {
  /** The title of the property. */
  readonly property: string
  /** Each set has a counterexample that takes no other ingredient. The sets do not count causes: one bug may have several. */
  readonly failsWith: readonly { readonly ingredients: readonly string[]; readonly steps: number }[]
  /** Searches with all of these ingredients forbidden. `search` is absent if the verdict is unknown. */
  readonly without: readonly { readonly ingredients: readonly string[]; readonly search?: ShortSearchOutput }[]
  /** False for a run that never ends, whose timers are always allowed. */
  readonly listsTimers: boolean
  /** Present if a search of a `finally` forbade a timer, and so did not judge the runs that wait for it. */
  readonly skipsWaitingRuns?: true
  /** Present if the limit on searches left some sets untried. */
  readonly cutShort?: true
}
