/** The states that a search found, in the order in which it did. */
import { NO_NUMBER } from '../engine/engine.js'
import type { RowModel } from '../engine/rows.js'

export interface States {
  readonly size: number
  /** Memory taken by the states, and by all that is known to find them. */
  readonly bytes: number
  /** The state that one was reached from first; -1 for an initial one. */
  parentOf(index: number): number
  /** Writes the words of a state over the beginning of `into`, whose length becomes that of the state. */
  load(index: number, into: number[]): void
  /** The words of a state, in a list that is overwritten when the next state is read. */
  read(index: number): readonly number[]
  /** The index of the state that the first `length` words are; -1 where it was not found. */
  find(words: ArrayLike<number>, length: number): number
}

/** States as the engine keeps them. */
export class FoundStates implements States {
  readonly #list: number[] = []

  constructor(readonly model: RowModel) {}

  get size(): number {
    return this.model.engine.wasm.size() >>> 0
  }

  get bytes(): number {
    return this.model.engine.wasm.bytes()
  }

  parentOf(index: number): number {
    return this.model.engine.wasm.parentOf(index) | 0
  }

  load(index: number, into: number[]): void {
    this.model.engine.wasm.read(index)
    into.length = this.model.fromRow(into)
  }

  read(index: number): readonly number[] {
    this.load(index, this.#list)
    return this.#list
  }

  find(words: ArrayLike<number>, length: number): number {
    this.model.toRow(words, length)
    const index = this.model.engine.wasm.indexOfRow() >>> 0
    return index === NO_NUMBER ? -1 : index
  }
}
