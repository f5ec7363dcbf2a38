/** Copies the engine's memory to and from a checkpoint. */
import { OutOfSpace } from './memory.js'
import type { Exports } from './wasm-exports.js'
import type { Memory } from './web-assembly.js'

/** A snapshot of the engine's memory. The position of the search is stored separately. */
export interface EngineImage {
  readonly tables: Uint8Array
  /** Keys of the in-memory states. A further `stored` states are on disk. */
  readonly states: Uint8Array
  readonly stored: number
  readonly log: Int32Array
}

/** The image aliases the memory. */
export const imageOf = (wasm: Exports, { buffer }: Memory, log: Int32Array): EngineImage => ({
  tables: new Uint8Array(buffer, 0, wasm.top()),
  states: new Uint8Array(buffer, wasm.statesAddress() >>> 0, 8 * wasm.held()),
  stored: wasm.stored(),
  log,
})

export function restoreMemory(
  wasm: Exports,
  { buffer }: Memory,
  { tables, states }: Omit<EngineImage, 'stored'>,
): void {
  const statesAt = wasm.statesAddress() >>> 0
  if (tables.length > wasm.heapEnd() || statesAt + states.length >= buffer.byteLength)
    throw new OutOfSpace('out of memory: the checkpoint is larger than the address space of the search')
  const bytes = new Uint8Array(buffer)
  // The allocator takes the memory above its top to be zero, and the present properties may have allocated more.
  bytes.fill(0, tables.length, wasm.top())
  bytes.set(tables)
  bytes.set(states, statesAt)
  wasm.finishRestore()
}
