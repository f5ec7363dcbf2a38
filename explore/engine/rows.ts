/** A model whose states are rows of numbers to the engine, and vectors of the kernel to all others. */
import type { Engine, EngineModel } from './engine.js'

export interface RowModel extends EngineModel {
  readonly engine: Engine
  /** Writes each initial state to the row, and then calls `add`. */
  initial(add: () => void): void
  /** Writes the state that the first `length` words are to the row. */
  toRow(words: ArrayLike<number>, length: number): void
  /** Writes the state that the row stands for over the beginning of `into`; gives its length. */
  fromRow(into: number[]): number
  /** The state in the row, in a list that is overwritten by the next one. */
  state(): readonly number[]
  /** Of each part that states are made of, how many different ones there are so far. */
  sizes(): ReadonlyMap<string, number>
}
