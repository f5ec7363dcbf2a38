/**
 * Flaws: read anomalies that are independent of transaction order. Each refutes one level and all stronger ones.
 * Sources: Adya (1999) for G1a and G1b; Kingsbury & Alvaro, "Elle" (2020), for the rest.
 */
import type { Value } from '../../history/index.js'

/**
 * - `unwritten-read`: the value was never written.
 * - `internal`: a read misses its transaction's own write, or two external reads of a key differ.
 * - `predicate-mismatch`: a predicate read returned a row that does not match.
 * - `predicate-read-miss`: a predicate read omitted a row, although all of its versions match.
 * - `duplicate-rows`: a predicate read returned a key twice, with equal or different values. At every level a query
 *   selects one version of each row (Adya's version set).
 * - `duplicate-elements`: a list contains an element twice.
 * - `G1a`: a read of an aborted write.
 * - `G1b`: a read of an intermediate write.
 * - `future-read`: a read of the transaction's own later write.
 * - `incompatible-order`: neither of two lists is a prefix of the other.
 * - `torn-append`: a transaction's appends are reordered, interleaved or incomplete.
 * - `dirty-update`: a committed append follows an aborted one.
 */
export type FlawName =
  | 'unwritten-read'
  | 'internal'
  | 'predicate-mismatch'
  | 'predicate-read-miss'
  | 'duplicate-rows'
  | 'duplicate-elements'
  | 'G1a'
  | 'G1b'
  | 'future-read'
  | 'incompatible-order'
  | 'torn-append'
  | 'dirty-update'

/** The location of a step, as indices into `transactions` and `accesses`. */
export interface AccessAt {
  readonly transaction: number
  readonly access: number
}

export interface Flaw {
  readonly name: FlawName
  /** The weakest level that forbids it. */
  readonly refutes: 'read-uncommitted' | 'read-committed' | 'read-atomic'
  readonly key: Value
  /** The value read, or the offending list element. */
  readonly value: Value
  /** The offending read, followed by the steps that it contradicts. */
  readonly accesses: readonly [AccessAt, ...AccessAt[]]
}

/** Maximum number of examples kept per flaw name and refuted level. Counts are not capped. */
const EXAMPLES_MAX = 1000

export class Flaws {
  readonly all: Flaw[] = []
  readonly counts = new Map<FlawName, number>()
  readonly #countsByLevel = new Map<string, number>()

  add(flaw: Flaw): void {
    this.counts.set(flaw.name, (this.counts.get(flaw.name) ?? 0) + 1)
    // Verdicts are derived from the examples, so flaws of one level must not crowd out those of a weaker one.
    const kind = `${flaw.name} ${flaw.refutes}`
    const count = (this.#countsByLevel.get(kind) ?? 0) + 1
    this.#countsByLevel.set(kind, count)
    if (count <= EXAMPLES_MAX) this.all.push(flaw)
  }
}
