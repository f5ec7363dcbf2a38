/** The result of rechecking a property's remedies. It is plain JSON, and appears as `advice` in reports. */
import type { Json } from '../../../kernel/index.js'

/** Configuration fields with their new values. */
export type ConfigPatch = { readonly [field: string]: Json }

/** The extent of a recheck that found no violation. Searches are breadth-first, without reductions. */
export interface RecheckBound {
  /** True if the search visited every reachable state. */
  readonly complete: boolean
  /** Distinct states visited. */
  readonly states: number
  /** All states within this many steps were checked. */
  readonly steps: number
  /** Random runs that supplement an incomplete search. */
  readonly sampled?: {
    readonly runs: number
    /** Maximum steps per run. */
    readonly depth: number
    /** Index of the first run that fails without the patch, under the same seed. */
    readonly unpatchedFailsAt?: number
  }
  /** Depth of a second search, in the possibly reduced setting of the counterexample, if the first was too shallow. */
  readonly counterexampleSteps?: number
  /** Liveness only: the bounds that cut behaviours short. */
  readonly upTo?: string
}

export interface VerifiedRemedy {
  readonly patch: ConfigPatch
  /** The patched configuration as `--config` accepts it: a name, or all fields. */
  readonly config: string | ConfigPatch
  readonly bound: RecheckBound
  /** Properties that held before, and that the recheck saw violated with the patch. */
  readonly breaks: readonly string[]
  /** Properties that the suite declares `refuted` with the patch, although the recheck saw no violation. */
  readonly mayBreak: readonly string[]
}

export interface RemedyRejection {
  /**
   * `violated`: the property still fails. `vacuous`: it passes without being exercised. `changes-scenario`: the patch alters
   * clients or faults. `invalid`: the model refuses the patch or throws. `inconclusive`: the recheck could not decide.
   */
  readonly outcome: 'violated' | 'vacuous' | 'changes-scenario' | 'invalid' | 'inconclusive'
  readonly reason: string
}

export interface RejectedRemedy extends RemedyRejection {
  readonly patch: ConfigPatch
}

export interface RemedyAdvice {
  /** `fix`: a remedy passed. `none`: no declared remedy helps. `unknown`: some remedy could not be rechecked. */
  readonly status: 'fix' | 'none' | 'unknown'
  /** The line `Fix` of a report. */
  readonly text: string
  readonly remedy?: VerifiedRemedy
  /** The command that checks the property with the remedy. Absent if no command can name the suite or the configuration. */
  readonly command?: string
  /** Remedies that were tried and did not pass, in the order of trial. */
  readonly rejected: readonly RejectedRemedy[]
}
