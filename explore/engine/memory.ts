/** Reserves the address space of an engine. The memory map scales with its size (see `wasm/memory-map.ts`). */
import { Memory } from './web-assembly.js'

export class OutOfSpace extends Error {}

const PAGE_BYTES = 2 ** 16
const BYTES_MIN = 2 ** 28
/** All that 32-bit addresses can reach. */
const BYTES_MAX = 2 ** 32

let reservedBytes = BYTES_MAX

/** Limits the address space of each engine that this thread creates from now on. */
export function limitEngineMemory(bytes: number): void {
  reservedBytes = Math.min(BYTES_MAX, Math.max(BYTES_MIN, 2 ** Math.floor(Math.log2(bytes))))
}

/** Pages take physical memory only once they are touched. Throws `OutOfSpace` if not even the minimum is available. */
export function reserveMemory(): Memory {
  for (const bytes of new Set([reservedBytes, BYTES_MIN])) {
    try {
      return new Memory({ initial: bytes / PAGE_BYTES, maximum: bytes / PAGE_BYTES, shared: true })
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
    }
  }
  throw new OutOfSpace(
    'out of memory: no address space for the search; raise `ulimit -v`, or set NODE_OPTIONS=--disable-wasm-trap-handler',
  )
}
