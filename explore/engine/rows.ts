/** A model that converts between the engine's rows and the kernel's state vectors. */
import type { Engine, EngineModel } from './engine.js'
import type { StoredStates, ValueCount } from './value-counts.js'

export interface RowModel extends EngineModel {
  readonly engine: Engine
  /** Writes each initial state to the row, and then calls `add`. */
  initial(add: () => void): void
  /** Encodes the first `length` words of a state vector into the row. */
  toRow(words: ArrayLike<number>, length: number): void
  /** Decodes the row into the start of `into` and returns the vector's length. */
  fromRow(into: number[]): number
  /** Decodes the row into a buffer that the next call overwrites. */
  state(): readonly number[]
  /** Number of distinct values seen so far for each state component. */
  sizes(): ReadonlyMap<string, number>
  /** For a cluster: the values of each field of its roles, and of each type of message. */
  fieldValues?(): ValueCount[]
  /** For a machine: the values of each variable in these states. It overwrites the row. */
  variableValues?(states: StoredStates): ValueCount[]
}
