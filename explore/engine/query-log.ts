/**
 * The ordered log of the engine's queries to the model. Resuming a checkpoint replays it, so that the model interns its
 * values under the same ids.
 */
import { stringifyThrown } from '../../kernel/base/index.js'
import { Int32Vector } from '../../kernel/base/integers/index.js'

export const QUERY = {
  reactions: 0,
  events: 1,
  fieldEvents: 2,
  change: 3,
  isDead: 4,
  tree: 5,
  seen: 6,
  visit: 7,
  /** Not a query: the address of an allocation made while handling one. */
  written: 8,
  /** Logged only if it interned a value, and the first time. */
  canonical: 9,
  step: 10,
  reaction: 11,
  /**
   * A `tree` query of a property that has been replaced. Its row holds the results, for the digest, and its first argument is
   * the number of change ids in use after it.
   */
  retiredTree: 12,
  /** A `seen` query of a watch that has been replaced. It did not end the search. */
  retiredMatch: 13,
  /** Not a query: the change id of a projection that the next query is the first of a step property to read. */
  projection: 14,
  tick: 15,
} as const

export class ModelMismatch extends Error {
  override readonly name = 'OtherModel'
}

/** The checkpoint may fit the model, but the present properties cannot be judged on what it stores. */
export class CannotRejudge extends ModelMismatch {}

export interface QueryEntry {
  readonly kind: number
  readonly a: number
  readonly b: number
  readonly row: Int32Array | readonly number[]
  /** The addresses of its allocations. */
  readonly written: readonly number[]
}

/** Entry header: kind, two arguments, row length. */
const HEADER_LENGTH = 4

/** Replaces each entry of a serialised log, and keeps its digest. */
export function rewriteLog(numbers: Int32Array, rewrite: (entry: QueryEntry) => readonly QueryEntry[]): Int32Array {
  const rewritten = new Int32Vector()
  rewritten.push(numbers[0]!)
  for (let at = 1; at < numbers.length;) {
    const header = { kind: numbers[at]!, a: numbers[at + 1]!, b: numbers[at + 2]! }
    const stored = numbers.subarray(at + HEADER_LENGTH, at + HEADER_LENGTH + numbers[at + 3]!)
    const addresses: number[] = []
    for (at += HEADER_LENGTH + stored.length; numbers[at] === QUERY.written; at += 2) addresses.push(numbers[at + 1]!)
    for (const { kind, a, b, row, written } of rewrite({ ...header, row: stored, written: addresses })) {
      for (const number of [kind, a, b, row.length, ...row]) rewritten.push(number)
      for (const address of written) for (const number of [QUERY.written, address]) rewritten.push(number)
    }
  }
  return rewritten.toArray()
}

export class QueryLog {
  readonly #entries = new Int32Vector()
  /** Rolling hash of all results. */
  #digest = 0
  /** Offset of the next entry during replay; otherwise `undefined`. */
  #cursor: number | undefined

  /** The serialised log: the hash, then the entries. */
  get numbers(): Int32Array {
    const numbers = new Int32Array(1 + this.#entries.length)
    numbers[0] = this.#digest
    numbers.set(this.#entries.toArray(), 1)
    return numbers
  }

  note(kind: number, a: number, b: number, row: ArrayLike<number>): void {
    if (this.#cursor !== undefined) return
    for (const number of [kind, a, b, row.length]) this.#entries.push(number)
    for (let i = 0; i < row.length; i++) this.#entries.push(row[i]!)
  }

  noteWritten(at: number, numbers: readonly number[]): void {
    this.#entries.push(QUERY.written)
    this.#entries.push(at)
    for (const number of numbers) this.check(number)
  }

  check(result: number): void {
    this.#digest = Math.imul(this.#digest ^ result, 0x9e3779b1) ^ (this.#digest >>> 15)
  }

  /** During replay, returns the address at which these numbers were first written. */
  addressOf(numbers: readonly number[]): number | undefined {
    if (this.#cursor === undefined) return undefined
    if (this.#entries.at(this.#cursor) !== QUERY.written) throw new ModelMismatch('it produces additional results')
    for (const number of numbers) this.check(number)
    this.#cursor += 2
    return this.#entries.at(this.#cursor - 1)
  }

  /** Replays a serialised log. Throws `ModelMismatch` if the results differ. */
  repeat(numbers: Int32Array, row: () => Uint32Array, query: (kind: number, a: number, b: number) => void): void {
    const entries = numbers.subarray(1)
    for (let i = 0; i < entries.length; i++) this.#entries.push(entries[i]!)
    for (this.#cursor = 0; this.#cursor < entries.length;) {
      const [kind, a, b, length] = entries.subarray(this.#cursor, this.#cursor + HEADER_LENGTH)
      if (kind === QUERY.written) throw new ModelMismatch('it produces fewer results')
      const stored = entries.subarray(this.#cursor + HEADER_LENGTH, this.#cursor + HEADER_LENGTH + length!)
      this.#cursor += HEADER_LENGTH + length!
      try {
        if (kind === QUERY.retiredTree) for (const result of stored) this.check(result)
        else row().set(stored)
        query(kind!, a!, b!)
      } catch (error) {
        if (error instanceof ModelMismatch) throw error
        throw new ModelMismatch(error instanceof Error ? error.message : stringifyThrown(error), { cause: error })
      }
    }
    this.#cursor = undefined
    if (this.#digest !== numbers[0]) throw new ModelMismatch('it produces different results')
  }
}
