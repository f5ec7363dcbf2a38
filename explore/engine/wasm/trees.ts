/**
 * Memoises pure state functions as decision trees. Each read of such a function depends only on its earlier reads, so
 * forks are reads and leaves are results. An odd reference is a leaf; an even one is the address of a fork.
 */
import { isFrozen, NO_NUMBER, queryTree, recordMiss, reportImpure } from './host'
import { allocate, get, put, replace, reserve } from './memory'
import { ACTIONS, BRANCHES, NODES, TREES, WORDS } from './memory-map'
import { applyChange, inboxOf, localOf } from './nodes'
import { unpack } from './rows'

export const UNKNOWN: u32 = 0

/** Mask of a fork whose branches are in a hash table, keyed by the projected value. */
export const WIDE: u32 = u32.MAX_VALUE
/** Fork record: row offset, shift or projection, mask, then the branches unless it is `WIDE`. */
const FORK: usize = 12
/**
 * Masks of the forks on a machine's spread values, by the kinds of `kernel/machine/projection.ts`. `BITS` has its bit mask in the
 * place of the shift. The others have their floor and their number of masks there, in 16 bits each, and those masks come after two
 * branches. The branches of `BITS` and `COUNT` are in the hash table.
 */
const BITS: u32 = WIDE - 1
const COUNT: u32 = WIDE - 2
const EXCEEDS: u32 = WIDE - 3
const NOVELTY: u32 = WIDE - 4
const MASKS: usize = FORK + 8
/**
 * A machine's `WIDE` fork has two more words: its number of branches, and the address of an array that repeats those of the small
 * values, once it has several. Its own address is not a multiple of 8, unlike that of such a fork in an earlier release's checkpoint.
 */
const INDEXED: usize = 4
const INDEXED_FROM: u32 = 4
const INDEXED_VALUES: u32 = 128
/** The identity projection. Other projections are ids of registered changes. */
const IDENTITY: u32 = NO_NUMBER
/** Projections of a node: its inbox, and whether the inbox is empty. */
const INBOX: u32 = NO_NUMBER - 1
const IS_EMPTY: u32 = NO_NUMBER - 2

/** Incremented whenever the tree of an action grows. */
export let treeVersion: u32 = 0

export function reserveTrees(trees: u32): void {
  reserve(TREES, 0, (<usize>trees) << 2)
}

function rootOf(tree: u32): usize {
  return load<usize>(TREES) + ((<usize>tree) << 2)
}

export function rootAt(tree: u32): u32 {
  return load<u32>(rootOf(tree))
}

export function setRoot(tree: u32, root: u32): void {
  store<u32>(rootOf(tree), root)
}

export function maskOf(fork: u32): u32 {
  return load<u32>(fork, 8)
}

/** Position of a fork's field in a narrow key. Words are 16 bits apart in a key and 4 bytes apart in a row. */
export function keyShiftOf(fork: u32): u32 {
  return (load<u32>(fork) << 2) + load<u32>(fork, 4)
}

/** The fork must not be `WIDE`. */
export function branchAt(fork: u32, value: u32): u32 {
  return load<u32>(fork + (value << 2), FORK)
}

/** Returns the function's result for `row`, or 0 on a cache miss while frozen. */
export function evaluateTree(tree: u32, row: usize): u32 {
  let at = load<u32>(rootOf(tree))
  while ((at & 1) === 0) {
    if (at === UNKNOWN) return handleMiss(tree, row)
    at = branchOf(at, row)
  }
  return at >> 1
}

/** The key bits that `evaluateTreeOnKey` has read since `resetBitsRead`; `UNTRACKED` if it fell back on the row. */
export let bitsRead: u64 = 0
export const UNTRACKED: u64 = u64.MAX_VALUE

export function resetBitsRead(): void {
  bitsRead = 0
}

/** Fast path of `evaluateTree` that reads a narrow machine's key. It unpacks the key into `row` only if it must. */
export function evaluateTreeOnKey(tree: u32, key: u64, row: usize): u32 {
  let at = rootAt(tree)
  let bits = bitsRead
  while ((at & 1) === 0) {
    const mask = maskOf(at)
    if (at === UNKNOWN || mask === WIDE) {
      bitsRead = UNTRACKED
      unpack(key, row)
      return evaluateTree(tree, row)
    }
    const shift = <u64>keyShiftOf(at)
    bits |= (<u64>mask) << shift
    at = branchAt(at, <u32>(key >> shift) & mask)
  }
  bitsRead = bits
  return at >> 1
}

function handleMiss(tree: u32, row: usize): u32 {
  if (!isFrozen) return insertPath(tree, row, queryTree(tree, row)) >> 1
  recordMiss()
  return 0
}

function branchOf(fork: usize, row: usize): u32 {
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask < NOVELTY) return load<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), FORK)
  if ((fork & INDEXED) !== 0 && value < INDEXED_VALUES && load<u32>(fork, FORK + 4) !== 0)
    return load<u32>(load<usize>(fork, FORK + 4) + ((<usize>value) << 2))
  return otherBranchOf(fork, row, mask)
}

function otherBranchOf(fork: usize, row: usize, mask: u32): u32 {
  if (mask <= EXCEEDS) return load<u32>(testedBranchOf(fork, row))
  const branch = get(BRANCHES, <u32>fork, hashKeyOf(fork, row))
  return branch === NO_NUMBER ? UNKNOWN : branch
}

/** Returns the address of the branch of an `EXCEEDS` or `NOVELTY` fork. */
function testedBranchOf(fork: usize, row: usize): usize {
  return fork + FORK + ((<usize>(countAt(fork, row) > <u32>load<u16>(fork, 4))) << 2)
}

function countAt(fork: usize, row: usize): u32 {
  const words = row + load<usize>(fork)
  const bytes = maskBytesOf(fork)
  let count: u32 = 0
  for (let at: usize = 0; at < bytes; at += 4) count += popcnt(load<u32>(words + at) & load<u32>(fork + at, MASKS))
  return count
}

/** Takes a fork, or a read of a record. */
function maskBytesOf(fork: usize): usize {
  const mask = load<u32>(fork, 8)
  return mask >= NOVELTY && mask <= COUNT ? (<usize>load<u16>(fork, 6)) << 2 : 0
}

function hashKeyOf(fork: usize, row: usize): u32 {
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask === WIDE) return project(fork, value)
  return mask === BITS ? value & load<u32>(fork, 4) : countAt(fork, row)
}

/** Projects a word for a fork. A node's projections apply to its local state unless they name its inbox. */
function project(fork: usize, value: u32): u32 {
  const word = load<u32>(fork) >> 2
  // In a step row, the words of the successor follow those of the parent.
  const node = word < load<u32>(WORDS) ? word : word - load<u32>(WORDS)
  const projection = load<u32>(fork, 4)
  if (node >= load<u32>(NODES)) return projection === IDENTITY ? value : applyChange(projection, value)
  if (projection === INBOX) return inboxOf(node, value)
  if (projection === IS_EMPTY) return inboxOf(node, value) === 0 ? 1 : 0
  const local = localOf(node, value)
  return projection === IDENTITY ? local : applyChange(projection, local)
}

/**
 * Adds a path to a tree. `record` holds the result, the read count, then each read's offset, shift and mask, and then the
 * masks of all reads that have several.
 */
function insertPath(tree: u32, row: usize, record: usize): u32 {
  if (tree < load<u32>(ACTIONS)) treeVersion++
  const leaf = (load<u32>(record) << 1) | 1
  const end = record + 8 + <usize>load<u32>(record, 4) * FORK
  let masks = end
  let from: usize = 0
  let at = load<u32>(rootOf(tree))
  for (let read = record + 8; read < end; read += FORK) {
    if (!isForkOn(at, read, masks)) at = attach(tree, from, row, at, forkAt(read, masks))
    masks += maskBytesOf(read)
    from = at
    at = branchOf(at, row)
  }
  return attach(tree, from, row, at, leaf)
}

function isForkOn(at: u32, read: usize, masks: usize): bool {
  if (at === UNKNOWN || (at & 1) === 1 || load<u64>(at) !== load<u64>(read) || maskOf(at) !== load<u32>(read, 8))
    return false
  return memory.compare(at + MASKS, masks, maskBytesOf(read)) === 0
}

function forkAt(read: usize, masks: usize): u32 {
  const mask = load<u32>(read, 8)
  const bytes = maskBytesOf(read)
  const fork =
    mask === WIDE && load<u32>(ACTIONS) > 0
      ? allocate(INDEXED + FORK + 8) + INDEXED
      : allocate(mask >= BITS ? FORK : mask >= NOVELTY ? MASKS + bytes : FORK + ((<usize>mask + 1) << 2))
  memory.copy(fork, read, FORK)
  memory.copy(fork + MASKS, masks, bytes)
  return <u32>fork
}

/**
 * Makes `next` the branch that `row` takes at `fork`, and returns it; fork 0 is the root. Unless the function is impure, the
 * `former` branch is unknown, or is a `NOVELTY` fork from before further members became known.
 */
function attach(tree: u32, fork: usize, row: usize, former: u32, next: u32): u32 {
  if (former !== UNKNOWN && ((former & 1) === 1 || maskOf(former) !== NOVELTY)) reportImpure(tree)
  if (fork === 0) {
    store<u32>(rootOf(tree), next)
    return next
  }
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask < NOVELTY) store<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), next, FORK)
  else if (mask <= EXCEEDS) store<u32>(testedBranchOf(fork, row), next)
  else if (former === UNKNOWN) put(BRANCHES, <u32>fork, hashKeyOf(fork, row), next)
  else replace(BRANCHES, <u32>fork, hashKeyOf(fork, row), next)
  if ((fork & INDEXED) !== 0 && value < INDEXED_VALUES) indexBranch(fork, value, next)
  return next
}

function indexBranch(fork: usize, value: u32, next: u32): void {
  const count = load<u32>(fork, FORK) + 1
  store<u32>(fork, count, FORK)
  if (count > INDEXED_FROM) store<u32>(load<usize>(fork, FORK + 4) + ((<usize>value) << 2), next)
  if (count !== INDEXED_FROM) return
  const branches = allocate(INDEXED_VALUES << 2)
  for (let other: u32 = 0; other < INDEXED_VALUES; other++) {
    const branch = get(BRANCHES, <u32>fork, other)
    if (branch !== NO_NUMBER) store<u32>(branches + ((<usize>other) << 2), branch)
  }
  store<usize>(fork, branches, FORK + 4)
}
