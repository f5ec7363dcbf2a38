/**
 * The ordered log of the engine's queries to the model. Resuming a checkpoint replays it, so that the model interns its
 * values under the same ids.
 */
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
} as const

export class ModelMismatch extends Error {
  override readonly name = 'OtherModel'
}

/** Entry header: kind, two arguments, row length. */
const HEADER_LENGTH = 4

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
  repeat(numbers: Int32Array, row: () => Uint32Array, query: (kind: number, a: number, b: number) => number): void {
    const entries = numbers.subarray(1)
    for (let i = 0; i < entries.length; i++) this.#entries.push(entries[i]!)
    for (this.#cursor = 0; this.#cursor < entries.length; ) {
      const [kind, a, b, length] = entries.subarray(this.#cursor, this.#cursor + HEADER_LENGTH)
      if (kind === QUERY.written) throw new ModelMismatch('it produces fewer results')
      row().set(entries.subarray(this.#cursor + HEADER_LENGTH, this.#cursor + HEADER_LENGTH + length!))
      this.#cursor += HEADER_LENGTH + length!
      try {
        query(kind!, a!, b!)
      } catch (error) {
        if (error instanceof ModelMismatch) throw error
        throw new ModelMismatch(error instanceof Error ? error.message : String(error))
      }
    }
    this.#cursor = undefined
    if (this.#digest !== numbers[0]) throw new ModelMismatch('it produces different results')
  }
}
