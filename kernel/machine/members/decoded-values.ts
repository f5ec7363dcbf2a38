/** Keeps the values that were last built from the words of a state. A step property may compare two of them with `===`. */
import { callUnguarded } from '../../user-code/scope.js'
import type { AnyCollection } from './slots.js'

/** A value stays identical for at least this many further ones. */
const DECODED_MAX = 2048

export class DecodedValues {
  #recent = new Map<string, AnyCollection>()
  #older = new Map<string, AnyCollection>()

  of(words: readonly number[], build: () => AnyCollection): AnyCollection {
    const key = words.join()
    if (this.#recent.size >= DECODED_MAX) [this.#recent, this.#older] = [new Map(), this.#recent]
    return callUnguarded(() => this.#recent.getOrInsertComputed(key, () => this.#older.get(key) ?? build()))
  }
}
