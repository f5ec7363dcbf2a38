/** An exact set of states: their keys in the order in which they were found. */
import { NO_NUMBER, tellFull } from './asks'
import { refill } from './crew'
import { own, threadNumber } from './own'
import { noteParent } from './parents'
import { LOOKED, RECENT, RECENT_BITS, SIZE, SIZE_MAX, SLOTS, STATES, STATES_END, STORED, WAITING } from './places'
import { endOfSlots, firstSlot, hashOf, held, heldKey, makeSlots, numberMask, resetSlots, tagOf } from './slots'

/** Bytes of a state that waits: its key, its hash, and the state that it was reached from. */
const WAITING_WIDTH: usize = 24

/** So many look for their slots at once. */
export const TOGETHER: u32 = 128

/** How many states wait to be added. */
let waiting: u32 = 0

export function beginStates(): void {
  waiting = 0
  resetSlots()
  refill()
}

/** Where few states are known, they are found as fast without this. */
const RECENT_FROM: u32 = 4096

function recentAt(key: u64): usize {
  const place = <u32>hashOf(key) & ((1 << RECENT_BITS) - 1)
  return RECENT + ((<usize>((threadNumber() << RECENT_BITS) | place)) << 3)
}

/**
 * Whether this thread has found the state a short time ago, as it is with most: many ways lead to one state, and through
 * neighbours. To look here is much less work than to look for its slot. From now on it has.
 */
export function isRecent(key: u64): bool {
  if (load<u32>(SIZE) < RECENT_FROM) return false
  const place = recentAt(key)
  // 0 is nothing: then there is one key that is never recent.
  if (load<u64>(place) === ~key && key !== u64.MAX_VALUE) return true
  store<u64>(place, ~key)
  return false
}

/** What so many threads have found: keys mean something else from now on, or were not kept. */
export function forgetRecent(threads: u32): void {
  if (load<u32>(SIZE) >= RECENT_FROM) memory.fill(RECENT, 0, (<usize>threads) << (RECENT_BITS + 3))
}

/** How many wait, and where. */
export function countWaiting(): u32 {
  return waiting
}
export function waitingAt(index: u32): usize {
  return own + WAITING + <usize>index * WAITING_WIDTH
}

/** Lets a state wait to be added. At most `WAITING_MAX` do. */
export function wait(key: u64, parent: u32): void {
  const at = waitingAt(waiting++)
  store<u64>(at, key)
  store<u64>(at, hashOf(key), 8)
  store<u32>(at, parent, 16)
}

/** Only so many wait from now on. Of the others it is as if they had not been found. */
export function forgetWaiting(left: u32): void {
  if (load<u32>(SIZE) >= RECENT_FROM)
    for (let i = left; i < waiting; i++) store<u64>(recentAt(load<u64>(waitingAt(i))), 0)
  waiting = left
}

/** Nobody waits any more. */
export function endWaiting(): void {
  waiting = 0
}

/** Adds a state, as reached from another one (`NO_NUMBER`: an initial one); by and by, in the order in which this is called. */
export function push(key: u64, parent: u32): void {
  if (isRecent(key)) return
  wait(key, parent)
  if (waiting === TOGETHER) flush()
}

/** How many states there would be if all that wait were new. */
export function sizeAtMost(): u32 {
  return load<u32>(SIZE) + waiting
}

/** Adds the states that wait. */
export function flush(): void {
  const count = waiting
  waiting = 0
  lookAhead(0, count)
  for (let i: u32 = 0; i < count; i++) {
    const at = waitingAt(i)
    const size = load<u32>(SIZE)
    if (add(load<u64>(at), load<u64>(at, 8)) === size) noteParent(size, load<u32>(at, 16))
  }
}

/**
 * Looks at the slots of states that wait, and at the states that these may be: most are far from each other and from the
 * processor, which waits for them together instead of for one after another.
 */
export function lookAhead(from: u32, to: u32): void {
  let looked: u32 = 0
  for (let i = from; i < to; i++) looked ^= load<u32>(firstSlot(load<u64>(waitingAt(i), 8)))
  const mask = numberMask()
  const size = held()
  for (let i = from; i < to; i++) {
    const found = load<u32>(firstSlot(load<u64>(waitingAt(i), 8))) & mask
    if (found !== 0 && found <= size) looked ^= <u32>heldKey(found - 1)
  }
  store<u32>(own + LOOKED, looked)
}

/** The number of a state; one that is new comes last. */
export function indexOf(key: u64): u32 {
  return add(key, hashOf(key))
}

function add(key: u64, hash: u64): u32 {
  const slot = slotOf(key, hash)
  const found = load<u32>(slot)
  if (found !== 0) return (found & numberMask()) - 1 + load<u32>(STORED)
  const size = load<u32>(SIZE)
  const index = held()
  putKey(index, key)
  store<u32>(slot, tagOf(hash) | (index + 1))
  store<u32>(SIZE, size + 1)
  if (index + 1 === load<u32>(SIZE_MAX) && makeSlots(0)) refill()
  return size
}

export function putKey(index: u32, key: u64): void {
  const place = STATES + ((<usize>index) << 3)
  if (place + 8 > STATES_END) tellFull()
  store<u64>(place, key)
}

/** The slot of a state, or an empty one where it belongs. */
export function slotOf(key: u64, hash: u64): usize {
  const tag = tagOf(hash)
  const mask = numberMask()
  const end = endOfSlots()
  let slot = firstSlot(hash)
  while (true) {
    const found = load<u32>(slot)
    if (found === 0 || (((found ^ tag) & ~mask) === 0 && heldKey((found & mask) - 1) === key)) return slot
    slot += 4
    if (slot === end) slot = SLOTS
  }
}

/** The number of a state, or `NO_NUMBER`. */
export function find(key: u64): u32 {
  flush()
  const found = load<u32>(slotOf(key, hashOf(key)))
  return found === 0 ? NO_NUMBER : (found & numberMask()) - 1 + load<u32>(STORED)
}
