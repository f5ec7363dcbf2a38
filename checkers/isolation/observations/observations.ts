/**
 * The columnar reads-from data that all isolation checkers use.
 *
 * Nodes are the committed transactions, plus indeterminate ones whose writes a committed transaction observed. Other
 * indeterminate transactions could only add constraints, so they are treated as aborted.
 */
import type { RecordedTransactions, Value } from '../../history/index.js'
import type { Candidates } from './candidates.js'
import type { Flaw, FlawName } from './flaws.js'

export const INITIAL = -1
/** Writer sentinel for a value with several possible writers; see `candidates`. */
export const AMBIGUOUS_WRITER = -2
export const NONE = -1
/** End position of a transaction with no known completion. */
export const NEVER = 2 ** 31 - 1

/** The fields of `RecordedTransactions` that the checkers need. */
export type TransactionHistory = Pick<RecordedTransactions, 'transactions' | 'type' | 'initial' | 'realTime'>

/** Set if some reads were left out. A violation is then certain, but a pass is not. */
export interface Incompleteness {
  readonly reason: string
  /** Returns observations with all reads, whose pass is certain, but whose violation is not. */
  readonly complete?: () => Observations
  /** Present if unknown writes are the cause. */
  readonly uncertain?: UnknownWriteCases
}

/** The last write of one register by one indeterminate transaction. */
export interface UnknownWrite {
  readonly writer: number
  readonly key: Value
  /** One value for each case that the reads can tell apart, the likeliest first. `undefined`: one that nobody read. */
  readonly values: readonly (Value | undefined)[]
}

export interface UnknownWriteCases {
  /** Lists the unknown writes of registers that some read may have seen, by key. Returns `undefined` if there are more than `max`. */
  listWrites(max: number): readonly UnknownWrite[] | undefined
  /** The history in which the first of `writes` have these values, without the reads that the others may explain. */
  supposing(writes: readonly UnknownWrite[], values: readonly (Value | undefined)[]): TransactionHistory
}

export interface Observations {
  /** The checked history, with one read per row in place of each predicate read. */
  readonly history: TransactionHistory
  readonly hasPredicates: boolean
  readonly incomplete?: Incompleteness
  /** Number of nodes, which are numbered from 0 in history order. */
  readonly count: number
  /** History index of each node. */
  readonly transactionOf: Int32Array
  /** Node of each transaction, or `NONE`. */
  readonly nodeOf: Int32Array
  /** 1 for an indeterminate node that only ambiguous reads may have observed, so it need not have committed. */
  readonly isOptional: Uint8Array

  /** Number of sessions, which are numbered from 0. */
  readonly sessions: number
  readonly session: Int32Array
  /** Each node's predecessor in its session, or `NONE`. */
  readonly sessionBefore: Int32Array
  /** Start position per node; empty without real time. Node a precedes b iff `completed[a] < invoked[b]`. */
  readonly invoked: Int32Array
  /** End position per node, or `NEVER`; empty without real time. */
  readonly completed: Int32Array

  readonly keys: readonly Value[]
  /** Offsets: node n's external reads are [readStart[n], readStart[n + 1]), in step order. Omits flawed reads. */
  readonly readStart: Int32Array
  readonly readKey: Int32Array
  /** Writer of the version that each read returned: a node, `INITIAL` or `AMBIGUOUS_WRITER`. For a list, that of its last element. */
  readonly readWriter: Int32Array
  /**
   * The end in `chain` of the writers whose elements each read returned, without the reader's own. `NONE` for a register,
   * and for a list that is no prefix of the longest one.
   */
  readonly readChainEnd: Int32Array
  /** Step index of each read within its transaction. */
  readonly readAccess: Int32Array
  /** 1 for a row that a predicate read did not return. Its writers are those of the versions that do not match. */
  readonly isOmitted: Uint8Array
  readonly candidates: Candidates
  /** Offsets of each node's final writes or appends: one per key, in step order. */
  readonly writeStart: Int32Array
  readonly writeKey: Int32Array
  readonly writeAccess: Int32Array

  /** Lists only: offsets into `chain`, per key. */
  readonly chainStart: Int32Array
  /** Appending nodes in the order of the longest list. Consecutive repeats are merged; any other repeat is a cycle. */
  readonly chain: Int32Array
  /** Lists only: each key's longest read, or `NONE`. Used in explanations. */
  readonly longest: { readonly transaction: Int32Array; readonly access: Int32Array }
  /** Lists only: 1 for a key with incompatible reads. */
  readonly isContradicted: Uint8Array
  /**
   * Lists only: 1 for a key on which some node has several places, in `chain` or among `unseen`. The order of the key's
   * writers is then not transitive: one may precede the node's second place, and another follow its first.
   */
  readonly hasSplitWriter: Uint8Array
  /** Lists only: offsets into `unseen`, per key. */
  readonly unseenStart: Int32Array
  /** Nodes with an unobserved append. They follow the key's chain in any order. */
  readonly unseen: Int32Array

  /** At most a thousand examples per name and refuted level. */
  readonly flaws: readonly Flaw[]
  readonly flawCounts: ReadonlyMap<FlawName, number>
  /** Whether any committed transaction has a read result. If not, a pass is vacuous. */
  readonly observes: boolean
}
