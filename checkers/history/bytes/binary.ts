/** Reads the records of a binary file. Errors report the byte offset. */

import type { Value } from '../../../kernel/base/index.js'
import { HistoryError } from '../error.js'
import { byteLocation } from '../source.js'
import { previewText } from './encoding.js'

export class BinaryCursor {
  at = 0
  readonly #view: DataView

  constructor(
    readonly source: { readonly file?: string },
    readonly bytes: Uint8Array,
    readonly isLittleEndian: boolean,
  ) {
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length
  }

  byte(what: string): number {
    this.#expectBytes(1, what)
    this.at += 1
    return this.bytes[this.at - 1]!
  }

  integer(what: string): bigint {
    this.#expectBytes(8, what)
    this.at += 8
    return this.#view.getBigInt64(this.at - 8, this.isLittleEndian)
  }

  /** Reads a 64-bit integer: a number if that is exact, otherwise a decimal string. */
  value(what: string): Value {
    return toExactValue(this.integer(what))
  }

  /** Reads a count of items, each of which occupies at least `bytesEach` bytes. */
  count(what: string, bytesEach: number): number {
    const before = this.at
    const count = this.integer(what)
    if (count >= 0n && count * BigInt(bytesEach) <= BigInt(this.bytes.length - this.at)) return Number(count)
    this.at = before
    throw this.unexpected(`${what}, with as many in the rest of the file`, String(count))
  }

  text(what: string): string {
    const length = this.count(`the length of ${what}`, 1)
    this.at += length
    return previewText(this.bytes.subarray(this.at - length, this.at))
  }

  unexpected(expected: string, got: string, at = this.at): HistoryError {
    return new HistoryError({ place: byteLocation(this.source, at), expected, got })
  }

  #expectBytes(count: number, what: string): void {
    if (this.at + count <= this.bytes.length) return
    throw new HistoryError({
      place: byteLocation(this.source, this.bytes.length),
      expected: what,
      got: 'the end of the file',
      hint: 'the file may be cut off',
    })
  }
}

export function toExactValue(value: bigint): Value {
  const number = Number(value)
  return Number.isSafeInteger(number) ? number : String(value)
}
