/** Blocks of memory, lists that grow, and tables from two numbers to one. */
import { NO_NUMBER, tellFull } from './asks'
import { BLOCKS, FREE, SLOTS, SPARE, START, TOP } from './places'

/** Forgets all that is known. */
export function clear(): void {
  const top = load<usize>(TOP)
  // Of a new memory nothing has been touched, and need not be.
  if (top > 0) memory.fill(START, 0, top - START)
  store<usize>(TOP, BLOCKS)
}

/** Room that is never given back, filled with 0. */
export function keep(bytes: usize): usize {
  const length = (bytes + 7) & ~7
  const spare = load<usize>(SPARE)
  if (length <= load<usize>(SPARE, 4) - spare) {
    store<usize>(SPARE, spare + length)
    return spare
  }
  const at = load<usize>(TOP)
  if (at + length > SLOTS) tellFull()
  store<usize>(TOP, at + length)
  return at
}

/** Room for as many bytes or up to half as many more, filled with 0. */
function room(bytes: usize): usize {
  const free = FREE + ((<usize>classOf(bytes)) << 2)
  const at = load<usize>(free)
  if (at === 0) return keep(sizeOf(bytes))
  store<usize>(free, load<usize>(at))
  memory.fill(at, 0, sizeOf(bytes))
  return at
}

/** What a list or table has grown out of: the largest such block has room for what is kept, the others for lists and tables. */
function giveBack(at: usize, bytes: usize): void {
  const size = sizeOf(bytes)
  if (size > load<usize>(SPARE, 4) - load<usize>(SPARE)) {
    memory.fill(at, 0, size)
    store<usize>(SPARE, at)
    store<usize>(SPARE, at + size, 4)
    return
  }
  const free = FREE + ((<usize>classOf(bytes)) << 2)
  store<usize>(at, load<usize>(free))
  store<usize>(free, at)
}

/** Blocks have the size of a power of two, or three quarters of one, as tables have. */
function classOf(bytes: usize): u32 {
  const order = 32 - clz<u32>(<u32>max<usize>(16, bytes) - 1)
  return 2 * order - (bytes <= (<usize>3) << (order - 2) ? 1 : 0)
}

function sizeOf(bytes: usize): usize {
  const size = classOf(bytes)
  return (size & 1) === 0 ? (<usize>1) << (size >> 1) : (<usize>3) << ((size - 3) >> 1)
}

/** Where the bytes from `from` on lie in a list, which is lengthened until it has as many as `bytes` of them. */
export function placeIn(list: usize, from: usize, bytes: usize): usize {
  if (from + bytes > load<usize>(list, 4)) lengthen(list, from + bytes)
  return load<usize>(list) + from
}

function lengthen(list: usize, least: usize): void {
  const old = load<usize>(list)
  const length = load<usize>(list, 4)
  const longer = sizeOf(least + least / 4)
  const at = room(longer)
  if (length > 0) {
    memory.copy(at, old, length)
    giveBack(old, length)
  }
  store<usize>(list, at)
  store<usize>(list, longer, 4)
}

/** Bytes of a slot: the first number plus 1, the second one, and the value. */
const SLOT: usize = 12

/** The value of two numbers; `NO_NUMBER` where there is none. */
export function get(table: usize, first: u32, second: u32): u32 {
  const slots = load<usize>(table)
  const mask = load<u32>(table, 4)
  let at = scattered(first, second) & mask
  while (true) {
    const slot = slots + <usize>at * SLOT
    const key = load<u32>(slot)
    if (key === first + 1 && load<u32>(slot, 4) === second) return load<u32>(slot, 8)
    if (key === 0) return NO_NUMBER
    at = (at + 1) & mask
  }
}

/** Expects that the two have no value yet. */
export function put(table: usize, first: u32, second: u32, value: u32): void {
  const count = load<u32>(table, 8) + 1
  store<u32>(table, count, 8)
  if (count * 3 > load<u32>(table, 4) * 2) widen(table)
  insert(table, first + 1, second, value)
}

function insert(table: usize, key: u32, second: u32, value: u32): void {
  const slots = load<usize>(table)
  const mask = load<u32>(table, 4)
  let at = scattered(key - 1, second) & mask
  while (load<u32>(slots + <usize>at * SLOT) !== 0) at = (at + 1) & mask
  const slot = slots + <usize>at * SLOT
  store<u32>(slot, key)
  store<u32>(slot, second, 4)
  store<u32>(slot, value, 8)
}

function widen(table: usize): void {
  const old = load<usize>(table)
  const mask = load<u32>(table, 4)
  const wider: u32 = mask === 0 ? 15 : 2 * mask + 1
  store<usize>(table, room((<usize>wider + 1) * SLOT))
  store<u32>(table, wider, 4)
  if (mask === 0) return
  const length = (<usize>mask + 1) * SLOT
  for (let slot = old; slot < old + length; slot += SLOT)
    if (load<u32>(slot) !== 0) insert(table, load<u32>(slot), load<u32>(slot, 4), load<u32>(slot, 8))
  giveBack(old, length)
}

function scattered(first: u32, second: u32): u32 {
  let h = (first * 0x9e3779b1) ^ ((second ^ (first << 16)) * 0x85ebca6b)
  h = (h ^ (h >> 15)) * 0x2c1b3c6d
  return h ^ (h >> 13)
}
