/** Consistency checks of the states in memory, for the audit at the end of a search. */
import { HAS_DUPLICATE, SLOT_COUNT, SLOTS } from './memory-map'
import { hashOf, held, heldKey, indexMask, tagOf } from './slots'
import { slotOf } from './states'

/** Each lookup misses the processor's cache, so a larger set is sampled. */
const LOOKUPS_MAX: u32 = 1 << 13

function startOfPart(length: u32, part: u32, parts: u32): u32 {
  return <u32>((<u64>length * part) / parts)
}

/** Slots are read four at a time, and their number is always a multiple of four. */
function firstSlotOfPart(part: u32, parts: u32): usize {
  return SLOTS + ((<usize>startOfPart(load<u32>(SLOT_COUNT) >> 2, part, parts)) << 4)
}

function sumLanes(lanes: v128): u32 {
  return (
    i32x4.extract_lane(lanes, 0) +
    i32x4.extract_lane(lanes, 1) +
    i32x4.extract_lane(lanes, 2) +
    i32x4.extract_lane(lanes, 3)
  )
}

/** Counts the occupied slots in one partition of the table. */
export function countSlots(part: u32, parts: u32): u32 {
  const end = firstSlotOfPart(part + 1, parts)
  const empty = i32x4.splat(0)
  let counts = empty
  for (let slot = firstSlotOfPart(part, parts); slot < end; slot += 16)
    counts = i32x4.sub(counts, i32x4.ne(v128.load(slot), empty))
  return sumLanes(counts)
}

/** Sums one partition of the table, modulo 2^32. */
export function sumSlots(part: u32, parts: u32): u32 {
  const end = firstSlotOfPart(part + 1, parts)
  let sums = i32x4.splat(0)
  for (let slot = firstSlotOfPart(part, parts); slot < end; slot += 16) sums = i32x4.add(sums, v128.load(slot))
  return sumLanes(sums)
}

/** Sums the slots that one partition of the keys should have. Through the hash tags, the sum depends on the keys themselves. */
export function sumExpectedSlots(part: u32, parts: u32): u32 {
  const end = startOfPart(held(), part + 1, parts)
  let sum: u32 = 0
  for (let index = startOfPart(held(), part, parts); index < end; index++)
    sum += tagOf(hashOf(heldKey(index))) | (index + 1)
  return sum
}

/** Whether no rehash has met a key twice, and looking up a key leads to its own index. The slots must match the keys. */
export function areKeysDistinct(): bool {
  const size = held()
  const stride = size / LOOKUPS_MAX + 1
  for (let index: u32 = 0; index < size; index += stride) {
    const key = heldKey(index)
    if ((load<u32>(slotOf(key, hashOf(key))) & indexMask()) !== index + 1) return false
  }
  return load<u32>(HAS_DUPLICATE) === 0
}
