/**
 * What pure functions of a state say, by what they read. What such a function reads next depends on what it has read so far,
 * so its answers are the leaves of a tree whose forks are what it reads. A leaf is odd, and a fork is where it lies.
 */
import { askTree, isFrozen, missed, NO_NUMBER, tellImpure } from './asks'
import { get, keep, placeIn, put } from './memory'
import { changed, inboxOf, localOf } from './nodes'
import { BRANCHES, NODES, TREES } from './places'

const UNKNOWN: u32 = 0

/** In place of a mask: the branches are looked up by what is seen of the value. */
const WIDE: u32 = u32.MAX_VALUE
/** A fork has the place of a value, a shift or what is looked at of it, and a mask; then its branches, if they are not looked up. */
const FORK: usize = 12
/** What is looked at of a value: the value itself, or what a change with a number makes of it. */
const ITSELF: u32 = NO_NUMBER
/** Of a node: its inbox, and whether that is empty. */
const INBOX: u32 = NO_NUMBER - 1
const IS_EMPTY: u32 = NO_NUMBER - 2

/** Room for so many trees. */
export function plant(trees: u32): void {
  placeIn(TREES, 0, (<usize>trees) << 2)
}

function rootOf(tree: u32): usize {
  return load<usize>(TREES) + ((<usize>tree) << 2)
}

/** The answer for the state at `row`, as a number; 0 where it is not known and nobody may ask. */
export function answerOf(tree: u32, row: usize): u32 {
  let at = load<u32>(rootOf(tree))
  while ((at & 1) === 0) {
    if (at === UNKNOWN) return learned(tree, row)
    at = branchOf(at, row)
  }
  return at >> 1
}

/** The same where the state is its key, as in narrow machines. */
export function answerFor(tree: u32, key: u64, row: usize): u32 {
  let at = load<u32>(rootOf(tree))
  while ((at & 1) === 0) {
    const mask = load<u32>(at, 8)
    if (at === UNKNOWN || mask === WIDE) return answerOf(tree, row)
    // Words follow each other by 16 bits in a key, and by 4 bytes in a row.
    const value = <u32>(key >> <u64>((load<u32>(at) << 2) + load<u32>(at, 4))) & mask
    at = load<u32>(at + ((<usize>value) << 2), FORK)
  }
  return at >> 1
}

function learned(tree: u32, row: usize): u32 {
  if (!isFrozen) return learn(tree, row, askTree(tree, row)) >> 1
  missed()
  return 0
}

function branchOf(fork: usize, row: usize): u32 {
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask !== WIDE) return load<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), FORK)
  return farBranchOf(fork, value)
}

function farBranchOf(fork: usize, value: u32): u32 {
  const branch = get(BRANCHES, <u32>fork, lookedAt(fork, value))
  return branch === NO_NUMBER ? UNKNOWN : branch
}

/** Of a node's value its state is looked at, and its messages only where that is asked for. */
function lookedAt(fork: usize, value: u32): u32 {
  const node = load<u32>(fork) >> 2
  const what = load<u32>(fork, 4)
  if (node >= load<u32>(NODES)) return what === ITSELF ? value : changed(what, value)
  if (what === INBOX) return inboxOf(node, value)
  if (what === IS_EMPTY) return inboxOf(node, value) === 0 ? 1 : 0
  const local = localOf(node, value)
  return what === ITSELF ? local : changed(what, local)
}

/** The answer and the number of things read lie at `told`; then the place, the shift and the mask of each. */
function learn(tree: u32, row: usize, told: usize): u32 {
  const leaf = (load<u32>(told) << 1) | 1
  const end = told + 8 + <usize>load<u32>(told, 4) * FORK
  let from: usize = 0
  let at = load<u32>(rootOf(tree))
  for (let read = told + 8; read < end; read += FORK) {
    if (at === UNKNOWN) {
      at = forkAt(read)
      grow(tree, from, row, at)
    } else if ((at & 1) === 1 || load<u64>(at) !== load<u64>(read)) tellImpure(tree)
    from = at
    at = branchOf(at, row)
  }
  if (at !== UNKNOWN) tellImpure(tree)
  grow(tree, from, row, leaf)
  return leaf
}

function forkAt(read: usize): u32 {
  const mask = load<u32>(read, 8)
  const fork = keep(FORK + (mask === WIDE ? 0 : (<usize>mask + 1) << 2))
  memory.copy(fork, read, FORK)
  return <u32>fork
}

/** Puts what follows on the way that the state takes at a fork; 0 is the beginning. */
function grow(tree: u32, fork: usize, row: usize, next: u32): void {
  if (fork === 0) {
    store<u32>(rootOf(tree), next)
    return
  }
  const mask = load<u32>(fork, 8)
  const value = load<u32>(row + load<usize>(fork))
  if (mask === WIDE) put(BRANCHES, <u32>fork, lookedAt(fork, value), next)
  else store<u32>(fork + ((<usize>((value >> load<u32>(fork, 4)) & mask)) << 2), next, FORK)
}
