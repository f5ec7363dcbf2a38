/**
 * Memoises pure state functions as decision trees. Each read of such a function depends only on its earlier reads, so
 * forks are reads and leaves are results. An odd reference is a leaf; an even one is the address of a fork.
 */
import { isFrozen, NO_NUMBER, queryTree, recordMiss, reportImpure } from './host'
import { allocate, get, put, reserve } from './memory'
import { ACTIONS, BRANCHES, NODES, TREES, WORDS } from './memory-map'
import { applyChange, inboxOf, localOf } from './nodes'
import { unpack } from './rows'

export const UNKNOWN: u32 = 0

/** Mask of a fork whose branches are in a hash table, keyed by the projected value. */
export const WIDE: u32 = u32.MAX_VALUE
/** Fork record: row offset, shift or projection, mask, then the branches unless it is `WIDE`. */
const FORK: usize = 12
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
  if (mask !== WIDE) return load<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), FORK)
  return hashedBranchOf(fork, value)
}

function hashedBranchOf(fork: usize, value: u32): u32 {
  const branch = get(BRANCHES, <u32>fork, project(fork, value))
  return branch === NO_NUMBER ? UNKNOWN : branch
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

/** Adds a path to a tree. `record` holds the result, the read count, then each read's offset, shift and mask. */
function insertPath(tree: u32, row: usize, record: usize): u32 {
  if (tree < load<u32>(ACTIONS)) treeVersion++
  const leaf = (load<u32>(record) << 1) | 1
  const end = record + 8 + <usize>load<u32>(record, 4) * FORK
  let from: usize = 0
  let at = load<u32>(rootOf(tree))
  for (let read = record + 8; read < end; read += FORK) {
    if (at === UNKNOWN) {
      at = forkAt(read)
      attach(tree, from, row, at)
    } else if ((at & 1) === 1 || load<u64>(at) !== load<u64>(read)) reportImpure(tree)
    from = at
    at = branchOf(at, row)
  }
  if (at !== UNKNOWN) reportImpure(tree)
  attach(tree, from, row, leaf)
  return leaf
}

function forkAt(read: usize): u32 {
  const mask = load<u32>(read, 8)
  const fork = allocate(FORK + (mask === WIDE ? 0 : (<usize>mask + 1) << 2))
  memory.copy(fork, read, FORK)
  return <u32>fork
}

/** Attaches `next` to the branch that `row` takes at `fork`; fork 0 is the root. */
function attach(tree: u32, fork: usize, row: usize, next: u32): void {
  if (fork === 0) {
    store<u32>(rootOf(tree), next)
    return
  }
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask === WIDE) put(BRANCHES, <u32>fork, project(fork, value), next)
  else store<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), next, FORK)
}
