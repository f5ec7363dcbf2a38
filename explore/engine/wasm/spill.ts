/**
 * Spilling to disk with delayed duplicate detection. The oldest states move to disk, where they can be read but not
 * looked up. After each level, new states are compared with all spilled states and duplicates are removed.
 */
import { readSpilled, reportOutOfMemory, writeSpilled } from './host'
import { reserve } from './memory'
import {
  DEDUPLICATED,
  DUPLICATE_MARKS,
  PREFETCH_SINK,
  SIZE,
  STATES,
  STORED,
  WINDOW,
  WINDOW_FROM,
  WINDOW_TO,
} from './memory-map'
import { isSet, removeParents, setBitAtomic } from './parents'
import { foldFrom, packFrom, updateMaxima } from './rows'
import { firstSlot, hashOf, held, heldKey, indexMask, PREFETCH_COUNT, reserveSlots, resetSlots } from './slots'
import { slotOf } from './states'
import { threadBase } from './thread-local'
import { DEDUPLICATE, rehash, runPartitioned } from './worker-pool'

const WINDOW_KEYS: u32 = 1 << 17
/** Largest number of states for which the table can be kept half empty. */
const SPARSE_STATES_MAX: u32 = 1 << 26
/** A position in the parent vector is the sum of two ids, which must fit in 32 bits. */
const STATES_MAX: u32 = 1 << 31

export function loadWindow(from: u32, to: u32): void {
  const stored = load<u32>(STORED)
  if (from >= stored || (load<u32>(WINDOW_FROM) <= from && min(to, stored) <= load<u32>(WINDOW_TO))) return
  const count = min(WINDOW_KEYS, stored - from)
  readSpilled(from, count, reserve(WINDOW, 0, (<usize>WINDOW_KEYS) << 3))
  store<u32>(WINDOW_FROM, from)
  store<u32>(WINDOW_TO, from + count)
}

/** In a parallel phase, the main thread must have loaded the window beforehand. */
export function keyOf(state: u32): u64 {
  const stored = load<u32>(STORED)
  if (state >= stored) return heldKey(state - stored)
  loadWindow(state, state + 1)
  return load<u64>(load<usize>(WINDOW) + ((<usize>(state - load<u32>(WINDOW_FROM))) << 3))
}

export const SPILLED_PASS_MAXIMA: u32 = 0
export const SPILLED_PASS_FOLD: u32 = 1
export const SPILLED_PASS_PACK: u32 = 2

/** Runs a pass of `rows.ts` on each window of spilled keys. Packing changes the keys, so they are written back. */
export function passOverSpilled(pass: u32): void {
  const stored = load<u32>(STORED)
  for (let first: u32 = 0; first < stored; first += WINDOW_KEYS) {
    loadWindow(first, first + WINDOW_KEYS)
    const count = min(WINDOW_KEYS, stored - first)
    const from = load<usize>(WINDOW)
    const to = from + ((<usize>count) << 3)
    if (pass === SPILLED_PASS_MAXIMA) updateMaxima(from, to)
    else if (pass === SPILLED_PASS_FOLD) foldFrom(from, to)
    else {
      packFrom(from, to)
      writeSpilled(first, count, from)
    }
  }
}

/** Spills the deduplicated states below `last`. Returns `false` if there are none. */
export function storeBefore(last: u32): bool {
  const stored = load<u32>(STORED)
  const size = load<u32>(SIZE)
  if (stored === 0) store<u32>(DEDUPLICATED, size)
  const end = min(last, load<u32>(DEDUPLICATED))
  if (end <= stored) return false
  if (size >= STATES_MAX) reportOutOfMemory()
  writeSpilled(stored, end - stored, STATES)
  memory.copy(STATES, STATES + ((<usize>(end - stored)) << 3), (<usize>(size - end)) << 3)
  store<u32>(STORED, end)
  resetSlots()
  rehash()
  return true
}

/** Removes new states that duplicate spilled ones. Call it after each level. */
export function deduplicate(): void {
  const stored = load<u32>(STORED)
  const size = load<u32>(SIZE)
  const deduplicated = load<u32>(DEDUPLICATED)
  if (stored === 0 || deduplicated === size) return
  // Most lookups miss, and misses are fastest at a low load factor.
  if (held() < SPARSE_STATES_MAX && reserveSlots(held())) rehash()
  const marks = reserve(DUPLICATE_MARKS, 0, (<usize>(size - deduplicated + 32) >> 5) << 2)
  memory.fill(marks, 0, (<usize>(size - deduplicated + 32) >> 5) << 2)
  for (let from: u32 = 0; from < stored; from += WINDOW_KEYS) {
    loadWindow(from, from + WINDOW_KEYS)
    runPartitioned(DEDUPLICATE)
  }
  const removed = removeParents(deduplicated, size, marks)
  if (removed > 0) {
    compactKeys(deduplicated - stored, size - stored, marks)
    store<u32>(SIZE, size - removed)
    rehash()
  }
  store<u32>(DEDUPLICATED, size - removed)
}

function compactKeys(from: u32, to: u32, marks: usize): void {
  let address = STATES + ((<usize>from) << 3)
  for (let state = from; state < to; state++) {
    if (isSet(marks, state - from)) continue
    store<u64>(address, heldKey(state))
    address += 8
  }
}

export function markDuplicates(part: u32, parts: u32): void {
  const count = load<u32>(WINDOW_TO) - load<u32>(WINDOW_FROM)
  const keys = load<usize>(WINDOW)
  const marks = load<usize>(DUPLICATE_MARKS)
  const firstNew = load<u32>(DEDUPLICATED) - load<u32>(STORED)
  const mask = indexMask()
  const last = (count * (part + 1)) / parts
  let sink: u32 = 0
  for (let from = (count * part) / parts; from < last; from += PREFETCH_COUNT) {
    const to = min(last, from + PREFETCH_COUNT)
    for (let i = from; i < to; i++) sink ^= load<u32>(firstSlot(hashOf(load<u64>(keys + ((<usize>i) << 3)))))
    for (let i = from; i < to; i++) {
      const key = load<u64>(keys + ((<usize>i) << 3))
      const found = load<u32>(slotOf(key, hashOf(key))) & mask
      if (found <= firstNew) continue
      setBitAtomic(marks, found - 1 - firstNew)
    }
  }
  store<u32>(threadBase + PREFETCH_SINK, sink)
}
