/** The result type of `history`. */
import type { Definition, IsolationLevel, Verdict } from '../../checkers/index.js'

/** The result of `history`, and the output of `faultline history --json`. */
export interface HistoryOutput {
  /** The worst verdict of the files. */
  readonly verdict: Verdict
  /** In the order of the arguments. */
  readonly files: readonly HistoryFileOutput[]
}

export interface HistoryFileOutput extends Partial<IsolationOutput> {
  readonly file: string
  readonly format: string
  readonly checker: string
  /** The specification or workload; empty if the checker needs none. */
  readonly model: string
  readonly verdict: Verdict
  readonly operations: number
  readonly seconds: number
  /** Why the verdict is `invalid` or `unknown`. */
  readonly reason?: string
  /** Why the file could not be checked. */
  readonly error?: string
  readonly algorithm?: string
  /** Why the history could not have failed. The verdict is then `unknown`. */
  readonly vacuous?: string
  /** Assumptions, and input that was skipped. */
  readonly notes?: readonly string[]
  /** For a recording of lists or registers: the number of acknowledged writes that its final reads lack. Absent if none. */
  readonly lostWrites?: number
  /** The checker's witness or counterexample. Its shape depends on the checker. */
  readonly evidence?: object
}

/** Fields for histories of transactions. Those from `levels` on are present if all levels were checked. */
export interface IsolationOutput {
  readonly definition: Definition
  readonly transactions: number
  /** The explanation of a violation. */
  readonly why?: readonly string[]
  readonly levels?: readonly {
    readonly level: IsolationLevel
    readonly verdict: Verdict
    /** The weaker level whose violation decides this one. */
    readonly because?: IsolationLevel
    /** The stronger level that holds. */
    readonly impliedBy?: IsolationLevel
    readonly reason?: string
    readonly algorithm?: string
    readonly evidence?: object
  }[]
  /** The strongest levels that hold. */
  readonly strongest?: readonly IsolationLevel[]
  readonly weakestFailing?: readonly IsolationLevel[]
  /** The transactions that violate each of the weakest failing levels. */
  readonly explained?: readonly {
    readonly level: string
    readonly anomaly?: string
    readonly transactions: readonly object[]
    readonly why: readonly string[]
  }[]
  readonly anomalies?: readonly {
    readonly name: string
    readonly count: number
    /** The weakest level that forbids the anomaly. */
    readonly refutes: string
    readonly why: readonly string[]
    readonly example: object
  }[]
  readonly undecided?: readonly string[]
}
