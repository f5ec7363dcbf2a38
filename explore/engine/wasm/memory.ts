/** The allocator, growable lists, and open-addressing hash tables keyed by two integers. */
import { NO_NUMBER, reportOutOfMemory } from './host'
import { BLOCKS, FREE, HEAP_END, SPARE, START, TOP } from './memory-map'

export function clear(): void {
  const top = load<usize>(TOP)
  // Fresh memory is already zero, and touching it would commit its pages.
  if (top > 0) memory.fill(START, 0, top - START)
  store<usize>(TOP, BLOCKS)
}

/** Allocates zeroed memory that is never freed. */
export function allocate(bytes: usize): usize {
  const length = (bytes + 7) & ~7
  const spare = load<usize>(SPARE)
  if (length <= load<usize>(SPARE, 4) - spare) {
    store<usize>(SPARE, spare + length)
    return spare
  }
  const at = load<usize>(TOP)
  if (at + length > HEAP_END) reportOutOfMemory()
  store<usize>(TOP, at + length)
  return at
}

/** Allocates a zeroed block, rounded up to its size class (at most 1.5 times the request). */
function allocateBlock(bytes: usize): usize {
  const free = FREE + ((<usize>classOf(bytes)) << 2)
  const at = load<usize>(free)
  if (at === 0) return allocate(sizeOf(bytes))
  store<usize>(free, load<usize>(at))
  memory.fill(at, 0, sizeOf(bytes))
  return at
}

/** Frees a block. The largest free block serves permanent allocations; the others go to their free list. */
function freeBlock(at: usize, bytes: usize): void {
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

/** Size classes are powers of two and three quarters of them, which fits tables with 12-byte slots. */
function classOf(bytes: usize): u32 {
  const order = 32 - clz<u32>(<u32>max<usize>(16, bytes) - 1)
  return 2 * order - (bytes <= (<usize>3) << (order - 2) ? 1 : 0)
}

function sizeOf(bytes: usize): usize {
  const size = classOf(bytes)
  return (size & 1) === 0 ? (<usize>1) << (size >> 1) : (<usize>3) << ((size - 3) >> 1)
}

/** Grows a list to hold `bytes` bytes at offset `from`, and returns their address. */
export function reserve(list: usize, from: usize, bytes: usize): usize {
  if (from + bytes > load<usize>(list, 4)) growList(list, from + bytes)
  return load<usize>(list) + from
}

function growList(list: usize, bytesMin: usize): void {
  const old = load<usize>(list)
  const length = load<usize>(list, 4)
  const capacity = sizeOf(bytesMin + bytesMin / 4)
  const at = allocateBlock(capacity)
  if (length > 0) {
    memory.copy(at, old, length)
    freeBlock(old, length)
  }
  store<usize>(list, at)
  store<usize>(list, capacity, 4)
}

/** Table slot: first key plus 1 (0 marks an empty slot), second key, value. */
const SLOT: usize = 12

/** Returns the value for a key pair, or `NO_NUMBER`. */
export function get(table: usize, first: u32, second: u32): u32 {
  const slots = load<usize>(table)
  const mask = load<u32>(table, 4)
  let at = hashPair(first, second) & mask
  while (true) {
    const slot = slots + <usize>at * SLOT
    const key = load<u32>(slot)
    if (key === first + 1 && load<u32>(slot, 4) === second) return load<u32>(slot, 8)
    if (key === 0) return NO_NUMBER
    at = (at + 1) & mask
  }
}

/** Inserts a key pair, which must be absent. */
export function put(table: usize, first: u32, second: u32, value: u32): void {
  const count = load<u32>(table, 8) + 1
  store<u32>(table, count, 8)
  if (count * 3 > load<u32>(table, 4) * 2) growTable(table)
  insert(table, first + 1, second, value)
}

/** Changes the value of a key pair, which must be present. */
export function replace(table: usize, first: u32, second: u32, value: u32): void {
  const slots = load<usize>(table)
  const mask = load<u32>(table, 4)
  let at = hashPair(first, second) & mask
  while (load<u32>(slots + <usize>at * SLOT) !== first + 1 || load<u32>(slots + <usize>at * SLOT, 4) !== second)
    at = (at + 1) & mask
  store<u32>(slots + <usize>at * SLOT, value, 8)
}

function insert(table: usize, key: u32, second: u32, value: u32): void {
  const slots = load<usize>(table)
  const mask = load<u32>(table, 4)
  let at = hashPair(key - 1, second) & mask
  while (load<u32>(slots + <usize>at * SLOT) !== 0) at = (at + 1) & mask
  const slot = slots + <usize>at * SLOT
  store<u32>(slot, key)
  store<u32>(slot, second, 4)
  store<u32>(slot, value, 8)
}

function growTable(table: usize): void {
  const old = load<usize>(table)
  const mask = load<u32>(table, 4)
  const wider: u32 = mask === 0 ? 15 : 2 * mask + 1
  store<usize>(table, allocateBlock((<usize>wider + 1) * SLOT))
  store<u32>(table, wider, 4)
  if (mask === 0) return
  const length = (<usize>mask + 1) * SLOT
  for (let slot = old; slot < old + length; slot += SLOT)
    if (load<u32>(slot) !== 0) insert(table, load<u32>(slot), load<u32>(slot, 4), load<u32>(slot, 8))
  freeBlock(old, length)
}

function hashPair(first: u32, second: u32): u32 {
  let h = (first * 0x9e3779b1) ^ ((second ^ (first << 16)) * 0x85ebca6b)
  h = (h ^ (h >> 15)) * 0x2c1b3c6d
  return h ^ (h >> 13)
}
