/**
 * Lossless state compression. A state is a row of integers during expansion and a 64-bit key in storage. Each value
 * gets the bits it has needed so far. If they exceed 64, two values are folded into the interned id of their pair (tree
 * compression). Keys are equal exactly if rows are.
 */

import { isFrozen, NO_NUMBER, recordMiss } from './host'
import { get, put, reserve } from './memory'
import {
  BEFORE,
  CHILD,
  FOLD_LIST,
  FOLDS,
  MAXIMA,
  PARENT,
  ROOT_LIST,
  ROOTS,
  ROOTS_BEFORE,
  SCRATCH,
  STATES,
  WORDS,
} from './memory-map'
import { drainPending } from './search'
import { held } from './slots'
import { passOverSpilled, SPILLED_PASS_FOLD, SPILLED_PASS_MAXIMA, SPILLED_PASS_PACK } from './spill'
import { clearRecent } from './states'
import { threadBase } from './thread-local'
import { has, NARROW, SPARSE } from './traits'
import { PACK, rehash, runPartitioned, workerCount } from './worker-pool'

/** Root record, for a value stored directly in the key: row offset, shift, mask. */
const ROOT: usize = 12
/** Fold record: the row offsets of two values, their interning table, and its inverse. */
const FOLD: usize = 32
const TABLE: usize = 8
const COUNT: usize = 16
const PARTS: usize = 20

const KEY_BITS: u32 = 64
/** Word width of a narrow machine. */
const WORD_BITS: u32 = 16

export function copyRow(from: usize, to: usize): void {
  const bytes = (<usize>(load<i32>(WORDS) + load<i32>(FOLDS))) << 2
  for (let i: usize = 0; i < bytes; i += 16) v128.store(to + i, v128.load(from + i))
}

/**
 * Returns a row's key. Folds whose inputs equal those in the row `base` are taken as current; pass 0 to recompute all.
 */
export function pack(row: usize, base: usize): u64 {
  const folds = load<usize>(FOLDS)
  if (folds > 0) foldAll(row, base, 0, folds)
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  let key: u64 = 0
  for (let root = ROOT_LIST; root < end; root += ROOT) {
    const value = load<u32>(row + load<usize>(root))
    if (value > load<u32>(root, 8)) return widenAndPack(row)
    key |= (<u64>value) << (<u64>load<u32>(root, 4))
  }
  return key
}

function foldAll(row: usize, base: usize, from: usize, to: usize): void {
  const values = row + (load<usize>(WORDS) << 2)
  for (let i = from; i < to; i++) {
    const fold = FOLD_LIST + i * FOLD
    const first = load<usize>(fold)
    const second = load<usize>(fold, 4)
    const a = load<u32>(row + first)
    const b = load<u32>(row + second)
    if (base === 0 || a !== load<u32>(base + first) || b !== load<u32>(base + second))
      store<u32>(values + (i << 2), internFold(fold, a, b))
  }
}

function internFold(fold: usize, first: u32, second: u32): u32 {
  const cached = get(fold + TABLE, first, second)
  if (cached !== NO_NUMBER) return cached
  if (isFrozen) {
    recordMiss()
    return 0
  }
  const value = load<u32>(fold, COUNT)
  put(fold + TABLE, first, second, value)
  const parts = reserve(fold + PARTS, (<usize>value) << 3, 8)
  store<u32>(parts, first)
  store<u32>(parts, second, 4)
  return value
}

export function unpack(key: u64, row: usize): void {
  unpackAs(key, row, ROOT_LIST, load<usize>(ROOTS), load<usize>(FOLDS))
}

function unpackAs(key: u64, row: usize, roots: usize, count: usize, folds: usize): void {
  const end = roots + count * ROOT
  for (let root = roots; root < end; root += ROOT)
    store<u32>(row + load<usize>(root), <u32>(key >> <u64>load<u32>(root, 4)) & load<u32>(root, 8))
  const values = row + (load<usize>(WORDS) << 2)
  for (let i = folds; i > 0; i--) {
    const fold = FOLD_LIST + (i - 1) * FOLD
    const parts = load<usize>(fold, PARTS) + ((<usize>load<u32>(values + ((i - 1) << 2))) << 3)
    store<u32>(row + load<usize>(fold), load<u32>(parts))
    store<u32>(row + load<usize>(fold, 4), load<u32>(parts, 4))
  }
}

/** Changes the layout to fit a value that has outgrown its bits, then packs the row. */
function widenAndPack(row: usize): u64 {
  if (isFrozen) {
    recordMiss()
    return 0
  }
  drainPending()
  layOut(row)
  // Further successors are copied from these rows, so they need the new folds.
  const folds = load<usize>(FOLDS)
  foldAll(threadBase + PARENT, 0, 0, folds)
  foldAll(threadBase + CHILD, 0, 0, folds)
  return pack(row, 0)
}

/** The initial layout makes each word a root of zero bits (16 in a narrow machine). */
export function beginLayout(words: usize): void {
  store<usize>(WORDS, words)
  store<usize>(ROOTS, words)
  for (let i: usize = 0; i < words; i++) {
    const root = ROOT_LIST + i * ROOT
    store<usize>(root, i << 2)
    if (!has(NARROW)) continue
    store<u32>(root, <u32>i * WORD_BITS, 4)
    store<u32>(root, (1 << WORD_BITS) - 1, 8)
  }
}

/** Incremented whenever the layout changes, which invalidates all keys. */
export let layoutVersion: u32 = 0

/** Computes a layout that fits `row` and all stored states, and repacks the states. */
function layOut(row: usize): void {
  layoutVersion++
  clearRecent(workerCount() + 1)
  const before = load<usize>(ROOTS)
  const foldsBefore = load<usize>(FOLDS)
  memory.copy(ROOTS_BEFORE, ROOT_LIST, before * ROOT)
  store<usize>(BEFORE, before)
  store<usize>(BEFORE, foldsBefore, 4)
  for (let i: usize = 0; i < before; i++) {
    const at = load<usize>(ROOT_LIST + i * ROOT)
    // Maxima never decrease, since candidates may not be in the state set yet.
    store<u32>(MAXIMA + at, max(load<u32>(MAXIMA + at), load<u32>(row + at)))
  }
  passOverSpilled(SPILLED_PASS_MAXIMA)
  updateMaxima(STATES, endOfStates())
  while (neededBits() > KEY_BITS) foldTwo(row)
  distributeBits()
  passOverSpilled(SPILLED_PASS_PACK)
  runPartitioned(PACK)
  rehash()
}

function endOfStates(): usize {
  return STATES + ((<usize>held()) << 3)
}

export function updateMaxima(from: usize, to: usize): void {
  const roots = load<usize>(BEFORE)
  for (let i: usize = 0; i < roots; i++) {
    const root = ROOTS_BEFORE + i * ROOT
    const at = load<usize>(root)
    const shift = load<u32>(root, 4)
    const mask = load<u32>(root, 8)
    let largest = load<u32>(MAXIMA + at)
    for (let state = from; state < to; state += 8) largest = max(largest, <u32>(load<u64>(state) >> <u64>shift) & mask)
    store<u32>(MAXIMA + at, largest)
  }
}

export function packPart(part: u32, parts: u32): void {
  const size = <u64>held()
  packFrom(STATES + ((<usize>((size * part) / parts)) << 3), STATES + ((<usize>((size * (part + 1)) / parts)) << 3))
}

export function packFrom(from: usize, to: usize): void {
  const scratch = threadBase + SCRATCH
  const roots = load<usize>(BEFORE)
  const foldsBefore = load<usize>(BEFORE, 4)
  const folds = load<usize>(FOLDS)
  for (let state = from; state < to; state += 8) {
    unpackAs(load<u64>(state), scratch, ROOTS_BEFORE, roots, foldsBefore)
    foldAll(scratch, 0, foldsBefore, folds)
    store<u64>(state, pack(scratch, scratch))
  }
}

function bitsOf(root: usize): u32 {
  return 32 - clz<u32>(load<u32>(MAXIMA + load<usize>(root)))
}

function neededBits(): u32 {
  let bits: u32 = 0
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  for (let root = ROOT_LIST; root < end; root += ROOT) bits += bitsOf(root)
  return bits
}

/** Folds the two values with the fewest bits, or else a sparse word with one of them. */
function foldTwo(row: usize): void {
  const number = load<usize>(FOLDS)
  const fold = FOLD_LIST + number * FOLD
  const sparse = findSparseWord()
  store<usize>(fold, take(sparse === 0 ? findSmallest() : sparse))
  store<usize>(fold, take(findSmallest()), 4)
  store<usize>(FOLDS, number + 1)
  const at = (load<usize>(WORDS) + number) << 2
  foldAll(row, 0, number, number + 1)
  passOverSpilled(SPILLED_PASS_FOLD)
  foldFrom(STATES, endOfStates())
  store<u32>(MAXIMA + at, load<u32>(fold, COUNT) - 1)
  const roots = load<usize>(ROOTS)
  store<usize>(ROOT_LIST + roots * ROOT, at)
  store<usize>(ROOTS, roots + 1)
}

export function foldFrom(from: usize, to: usize): void {
  const scratch = threadBase + SCRATCH
  const foldsBefore = load<usize>(BEFORE, 4)
  for (let state = from; state < to; state += 8) {
    unpackAs(load<u64>(state), scratch, ROOTS_BEFORE, load<usize>(BEFORE), foldsBefore)
    foldAll(scratch, 0, foldsBefore, load<usize>(FOLDS))
  }
}

/** Returns the root of a word that would take far fewer bits as an id, or 0. In the key, it would force all others into large folds. */
function findSparseWord(): usize {
  if (!has(SPARSE)) return 0
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  for (let root = ROOT_LIST; root < end; root += ROOT)
    if (load<usize>(root) < load<usize>(WORDS) << 2 && bitsOf(root) > WORD_BITS) return root
  return 0
}

function findSmallest(): usize {
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  let smallest = ROOT_LIST
  for (let root = ROOT_LIST; root < end; root += ROOT) if (bitsOf(root) < bitsOf(smallest)) smallest = root
  return smallest
}

/** Removes a root from the key and returns its row offset. */
function take(root: usize): usize {
  const last = ROOT_LIST + (load<usize>(ROOTS) - 1) * ROOT
  const at = load<usize>(root)
  memory.copy(root, root + ROOT, last - root)
  store<usize>(ROOTS, load<usize>(ROOTS) - 1)
  return at
}

function distributeBits(): void {
  const count = load<u32>(ROOTS)
  let spare = KEY_BITS - neededBits()
  let shift: u32 = 0
  for (let i: u32 = 0; i < count; i++) {
    const root = ROOT_LIST + <usize>i * ROOT
    const bits = bitsOf(root)
    const more = min(spare / (count - i), 32 - bits)
    spare -= more
    store<u32>(root, shift, 4)
    store<u32>(root, <u32>(((<u64>1) << (bits + more)) - 1), 8)
    shift += bits + more
  }
}
