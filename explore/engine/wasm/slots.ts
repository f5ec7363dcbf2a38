/**
 * The state set's hash table, with linear probing. A 32-bit slot holds a state index and, in the remaining bits, a hash
 * tag that avoids most key comparisons.
 */
import { reportOutOfMemory } from './host'
import {
  HAS_DUPLICATE,
  INDEX_BITS,
  PREFETCH_SINK,
  SIZE,
  SIZE_MAX,
  SLOT_COUNT,
  SLOTS,
  STATES,
  STORED,
} from './memory-map'
import { threadBase } from './thread-local'

const SLOTS_MIN: u32 = 1024
/** Smaller tables double, to rehash less often. Larger ones grow by half, to save memory. */
const DOUBLING_MAX: u32 = 1 << 24

/** Candidates use temporary indices that count down from the largest index. */
export const CANDIDATES_MAX: u32 = 1 << 17

/** Odd multipliers with well-mixed bits. */
const FIRST: u64 = (0x9e3779b9 << 32) | 0x7f4a7c15
const SECOND: u64 = (0xd6e8feb8 << 32) | 0x6659fd93

export function hashOf(key: u64): u64 {
  let h = (key + SECOND) * FIRST
  h = (h ^ (h >> 32)) * SECOND
  return h ^ (h >> 32)
}

export function firstSlot(hash: u64): usize {
  return SLOTS + ((<usize>(((hash & 0xffffffff) * <u64>load<u32>(SLOT_COUNT)) >> 32)) << 2)
}

export function endOfSlots(): usize {
  return SLOTS + (load<usize>(SLOT_COUNT) << 2)
}

export function indexMask(): u32 {
  return ((<u32>1) << load<u32>(INDEX_BITS)) - 1
}

/** Hash tag, shifted above the index bits. */
export function tagOf(hash: u64): u32 {
  return (<u32>(hash >> 32)) << load<u32>(INDEX_BITS)
}

/** Advances over slots that are occupied with another tag, eight at a time. It may stop early near the table's end. */
export function skipOtherTags(start: usize, end: usize, tag: u32, mask: u32): usize {
  const tags = i32x4.splat(tag)
  const tagBits = i32x4.splat(~mask)
  const empty = i32x4.splat(0)
  let slot = start
  for (; slot + 32 < end; slot += 32) {
    const low = v128.load(slot)
    const high = v128.load(slot, 16)
    const stops =
      i32x4.bitmask(v128.or(i32x4.eq(low, empty), i32x4.eq(v128.and(low, tagBits), tags))) |
      (i32x4.bitmask(v128.or(i32x4.eq(high, empty), i32x4.eq(v128.and(high, tagBits), tags))) << 4)
    if (stops !== 0) return slot + ((<usize>ctz(stops)) << 2)
  }
  return slot
}

/** Number of states in memory. Slots index only these. */
export function held(): u32 {
  return load<u32>(SIZE) - load<u32>(STORED)
}

export function heldKey(index: u32): u64 {
  return load<u64>(STATES + ((<usize>index) << 3))
}

/** Shrinks the table to its minimum size. The caller must rehash. */
export function resetSlots(): void {
  setSlots(SLOTS_MIN)
  reserveSlots(0)
}

function setSlots(slots: u32): void {
  const limit = slots - slots / 5
  store<u32>(SLOT_COUNT, slots)
  store<u32>(SIZE_MAX, limit)
  store<u32>(INDEX_BITS, 32 - clz(limit + 1 + CANDIDATES_MAX))
}

/** Grows the table to fit `more` further states. Returns `true` if the caller must rehash. */
export function reserveSlots(more: u32): bool {
  const before = load<u32>(SLOT_COUNT)
  let slots = before
  // Candidates may temporarily raise the load factor from 4/5 to 15/16.
  while (held() >= load<u32>(SIZE_MAX) || held() + more > slots - slots / 16) {
    const limit = <u32>((STATES - SLOTS) >> 2)
    if (slots === limit) reportOutOfMemory()
    slots = slots > (limit / 3) * 2 ? limit : slots < DOUBLING_MAX ? slots * 2 : (slots / 2) * 3
    setSlots(slots)
  }
  return slots !== before
}

export function clearSlots(part: u32, parts: u32): void {
  const slots = <u64>load<u32>(SLOT_COUNT)
  const from = <usize>((slots * part) / parts)
  const to = <usize>((slots * (part + 1)) / parts)
  memory.fill(SLOTS + (from << 2), 0, (to - from) << 2)
}

export const PREFETCH_COUNT: u32 = 64

/** Inserts one partition of the states. Safe to run concurrently. */
export function fillSlots(part: u32, parts: u32): void {
  const size = <u64>held()
  const last = <u32>((size * (part + 1)) / parts)
  const end = endOfSlots()
  const mask = indexMask()
  let sink: u32 = 0
  for (let from = <u32>((size * part) / parts); from < last; from += PREFETCH_COUNT) {
    const to = min(last, from + PREFETCH_COUNT)
    for (let i = from; i < to; i++) sink ^= load<u32>(firstSlot(hashOf(heldKey(i))))
    for (let i = from; i < to; i++) {
      const hash = hashOf(heldKey(i))
      const value = tagOf(hash) | (i + 1)
      let slot = firstSlot(hash)
      while (!tryStore(slot, value, parts === 1)) {
        // The new table gives each copy of a key its own slot, which would hide the duplicate from the audit's checksum.
        const other = load<u32>(slot)
        if ((other ^ value) <= mask && heldKey((other & mask) - 1) === heldKey(i)) store<u32>(HAS_DUPLICATE, 1)
        slot += 4
        if (slot === end) slot = SLOTS
      }
    }
  }
  store<u32>(threadBase + PREFETCH_SINK, sink)
}

function tryStore(slot: usize, value: u32, isSequential: bool): bool {
  if (load<u32>(slot) !== 0) return false
  if (!isSequential) return atomic.cmpxchg<u32>(slot, 0, value) === 0
  store<u32>(slot, value)
  return true
}
