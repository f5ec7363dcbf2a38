/** What a summary needs to know of each target. */
import type { Verdict } from '../../checkers/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { Target } from '../loading/targets.js'
import type { ChangeEffect, UntestedChange } from './change-result.js'
import type { ProofLimits } from './proof-limits.js'

/** What the passes of a target rest on. */
export interface PassEvidence {
  /** The properties that passed, apart from `sometimes`, and those of them that are proved. */
  readonly passes: number
  readonly proofs: number
  /** The proofs of properties other than lemmas. */
  readonly contractProofs?: number
  /** Whether `--bail` left properties undecided. */
  readonly hasBailed?: boolean
  /** Whether an error in the model ended a search after it had found a violation. */
  readonly hasError?: boolean
  /** Whether random runs were made. Otherwise a pass without a proof rests on a search that hit a limit. */
  readonly isSampled: boolean
  /** Default: `check`. */
  readonly work?: 'check' | 'exhaust' | 'vary'
  /** Present if a search saw all states. */
  readonly states?: number | undefined
  readonly condition?: 'constraint' | 'declarations' | undefined
  readonly limits?: ProofLimits
  readonly hasSmallerProof?: boolean
  /** The properties that apply, and were not checked. */
  readonly leftOut?: readonly { readonly kind: string }[]
}

/** The part of a target's outcome that a summary depends on. */
export interface TargetResult {
  readonly target: Target
  /** Default: the target's name and configuration. */
  readonly label?: string
  readonly verdict: Verdict
  readonly asExpected: boolean | null
  readonly properties: readonly PropertyVerdict[]
  readonly error?: Error | undefined
  readonly unexercised?: readonly Unexercised[] | undefined
  readonly evidence?: PassEvidence | undefined
  readonly changeEffect?: ChangeEffect | undefined
  /** A scope of `exhaust` in which the change takes effect, if it did not in this one. */
  readonly effectiveScope?: string | undefined
  readonly untestedChange?: UntestedChange | undefined
  /** Leaves the target out of the overall verdict, as the planted bugs of a whole file are. */
  readonly isExemptFromVerdict?: boolean
  /** Whether a violation ended the work before this target had a result. */
  readonly isSkipped?: boolean
  readonly worlds?: { readonly hasDiffered: boolean } | undefined
  /** Sentences on each world, or configuration with raised bounds, whose failure changes no verdict. */
  readonly failsInWorlds?: readonly string[]
}
