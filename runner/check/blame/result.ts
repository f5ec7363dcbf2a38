/** What a check has learnt about a failure by changing the design and searching again. */
import type { DesignChange } from '../../../explore/analyses/blame/index.js'
import type { Trace } from '../../../traces/index.js'
import type { ProofLimits } from '../../summary/proof-limits.js'

/** A short search of one property, in the configuration that failed, which found no violation. */
export interface ShortSearchOutput {
  /** Whether it visited every state. Otherwise a longer search may still find a violation. */
  readonly proved: boolean
  readonly runs: number
  readonly states: number
  /** What the proof does not cover. */
  readonly proofLimits?: ProofLimits
  /** What it assumes: that no state lies outside a machine's constraint, or that `obsolete` is declared correctly. */
  readonly condition?: 'constraint' | 'declarations'
}

/** It concerns one property in one configuration, and never shows that the design has no other bug. */
export interface BlameOutput {
  /** Each of these changes alone prevents the counterexample, and a search found no other with it. */
  readonly repairs: readonly (ShortSearchOutput & {
    readonly change: DesignChange
    /** The title of a `sometimes` or `finally` that a short search met only without the change, which may just stop the design from working. */
    readonly loses?: string
  })[]
  /** Another counterexample of the unchanged design. It was found with `change`, which prevents the first. */
  readonly alsoFails?: {
    readonly change: DesignChange
    readonly length: number
    /** Its faults and timers, or the actions of a machine. */
    readonly takes: readonly string[]
    /** The file that it was written to. */
    readonly trace?: string
  }
}

export interface Blame extends BlameOutput {
  readonly property: string
  /** The run of `alsoFails`. */
  readonly otherTrace?: Trace
}

export interface WithBlame {
  /** Present for the first unexpected violation of a suite, if some change has told something about it. */
  readonly blame?: Blame
}
