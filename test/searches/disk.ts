/** An in-memory stand-in for the spill file of a search. */
import type { Disk } from '../../explore/engine/engine.js'

/** Makes the search spill states from the first level on. */
export function diskInMemory(): Disk & { readonly written: () => number } {
  let bytes = new Uint8Array(2 ** 16)
  let written = 0
  return {
    fromBytes: 0,
    written: () => written,
    read: (into, at) => into.set(bytes.subarray(at, at + into.length)),
    write(from, at) {
      written += from.length
      if (at + from.length > bytes.length) {
        const longer = new Uint8Array(2 * (at + from.length))
        longer.set(bytes)
        bytes = longer
      }
      bytes.set(from, at)
    },
  }
}
