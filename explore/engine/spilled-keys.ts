/** Looks up keys among the states on disk, which have no index. */
import type { Disk } from './engine.js'

const BLOCK_KEYS = 2 ** 17
const FILTER_BITS = 20

/** Hashes the key whose halves are at `at` and `at + 1`. */
const bucketOf = (halves: Int32Array, at: number): number =>
  Math.imul(halves[at]! ^ Math.imul(halves[at + 1]!, 0x85ebca6b), 0x9e3779b1) >>> (32 - FILTER_BITS)

/** Counts the copies of each key among the first `stored` keys on disk, in one sequential pass. */
export function countSpilledCopies(disk: Disk, stored: number, keys: readonly bigint[]): Map<bigint, number> {
  const copies = new Map(keys.map((key) => [key, 0]))
  // The filter spares most spilled keys the allocation of a bigint.
  const filter = new Uint8Array(2 ** FILTER_BITS)
  const wanted = new Int32Array(BigUint64Array.from(keys).buffer)
  for (let at = 0; at < wanted.length; at += 2) filter[bucketOf(wanted, at)] = 1
  const block = new BigUint64Array(BLOCK_KEYS)
  const halves = new Int32Array(block.buffer)
  for (let first = 0; first < stored; first += BLOCK_KEYS) {
    const count = Math.min(BLOCK_KEYS, stored - first)
    disk.read(new Uint8Array(block.buffer, 0, 8 * count), 8 * first)
    for (let i = 0; i < count; i++) {
      if (filter[bucketOf(halves, 2 * i)] === 0) continue
      const before = copies.get(block[i]!)
      if (before !== undefined) copies.set(block[i]!, before + 1)
    }
  }
  return copies
}
