/**
 * A state is a row of numbers while it is worked on, and is kept as a key of 64 bits that stands for all of the row. Each
 * value has as many bits as it needs so far. Where that is too many, two values are folded into one: the number under which
 * this pair of values is known. So keys are equal exactly where rows are.
 */

import { isFrozen, missed, NO_NUMBER } from './asks'
import { helpers, PACK, refill, share } from './crew'
import { get, placeIn, put } from './memory'
import { own } from './own'
import {
  BEFORE,
  CHILD,
  FOLD_LIST,
  FOLDS,
  MOST,
  PARENT,
  ROOT_LIST,
  ROOTS,
  ROOTS_BEFORE,
  SCRATCH,
  STATES,
  WORDS,
} from './places'
import { settle } from './search'
import { held } from './slots'
import { forgetRecent } from './states'
import { forStored } from './stored'
import { has, NARROW } from './traits'

/** A value in a key: where in a row it is, by how much it is shifted, and the most that it can be. */
const ROOT: usize = 12
/** A pair of values: where in a row they are, the table of its numbers, and the list of what they stand for. */
const FOLD: usize = 32
const TABLE: usize = 8
const COUNT: usize = 16
const PARTS: usize = 20

const KEY_BITS: u32 = 64
/** Of a word of a narrow machine. */
const WORD_BITS: u32 = 16

export function copyRow(from: usize, to: usize): void {
  const bytes = (<usize>(load<i32>(WORDS) + load<i32>(FOLDS))) << 2
  for (let i: usize = 0; i < bytes; i += 16) v128.store(to + i, v128.load(from + i))
}

/** The key of a row. Where it has what the row `like` has, and 0 is no row, its folded values are right already. */
export function pack(row: usize, like: usize): u64 {
  const folds = load<usize>(FOLDS)
  if (folds > 0) foldAll(row, like, 0, folds)
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  let key: u64 = 0
  for (let root = ROOT_LIST; root < end; root += ROOT) {
    const value = load<u32>(row + load<usize>(root))
    if (value > load<u32>(root, 8)) return wider(row)
    key |= (<u64>value) << (<u64>load<u32>(root, 4))
  }
  return key
}

function foldAll(row: usize, like: usize, from: usize, to: usize): void {
  const values = row + (load<usize>(WORDS) << 2)
  for (let i = from; i < to; i++) {
    const fold = FOLD_LIST + i * FOLD
    const first = load<usize>(fold)
    const second = load<usize>(fold, 4)
    const a = load<u32>(row + first)
    const b = load<u32>(row + second)
    if (like === 0 || a !== load<u32>(like + first) || b !== load<u32>(like + second))
      store<u32>(values + (i << 2), folded(fold, a, b))
  }
}

function folded(fold: usize, first: u32, second: u32): u32 {
  const known = get(fold + TABLE, first, second)
  if (known !== NO_NUMBER) return known
  if (isFrozen) {
    missed()
    return 0
  }
  const value = load<u32>(fold, COUNT)
  put(fold + TABLE, first, second, value)
  const parts = placeIn(fold + PARTS, (<usize>value) << 3, 8)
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

/** The same once there is room for a value that has become too large. */
function wider(row: usize): u64 {
  if (isFrozen) {
    missed()
    return 0
  }
  settle()
  layOut(row)
  // Other rows go on to be made from these.
  const folds = load<usize>(FOLDS)
  foldAll(own + PARENT, 0, 0, folds)
  foldAll(own + CHILD, 0, 0, folds)
  return pack(row, 0)
}

/** Every word by itself, with no room yet. */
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

/** How often that was done. */
export let layouts: u32 = 0

/** Gives each value in the key the bits that it needs in the row and in all states, and shares out those that are left. */
function layOut(row: usize): void {
  layouts++
  forgetRecent(helpers() + 1)
  const before = load<usize>(ROOTS)
  const foldsBefore = load<usize>(FOLDS)
  memory.copy(ROOTS_BEFORE, ROOT_LIST, before * ROOT)
  store<usize>(BEFORE, before)
  store<usize>(BEFORE, foldsBefore, 4)
  for (let i: usize = 0; i < before; i++) {
    const at = load<usize>(ROOT_LIST + i * ROOT)
    // Never less than before: what threads have found may not be among the states yet.
    store<u32>(MOST + at, max(load<u32>(MOST + at), load<u32>(row + at)))
  }
  forStored(noteMost, false)
  noteMost(STATES, endOfStates())
  while (neededBits() > KEY_BITS) foldTwo(row)
  shareBits()
  forStored(packFrom, true)
  share(PACK)
  refill()
}

function endOfStates(): usize {
  return STATES + ((<usize>held()) << 3)
}

/** Notes the most that each value is in the states from one place to before another. */
function noteMost(from: usize, to: usize): void {
  const roots = load<usize>(BEFORE)
  for (let i: usize = 0; i < roots; i++) {
    const root = ROOTS_BEFORE + i * ROOT
    const at = load<usize>(root)
    const shift = load<u32>(root, 4)
    const mask = load<u32>(root, 8)
    let most = load<u32>(MOST + at)
    for (let state = from; state < to; state += 8) most = max(most, <u32>(load<u64>(state) >> <u64>shift) & mask)
    store<u32>(MOST + at, most)
  }
}

/** Gives new keys to one of so many parts of the states, as the layout is now. */
export function packPart(part: u32, parts: u32): void {
  const size = <u64>held()
  packFrom(STATES + ((<usize>((size * part) / parts)) << 3), STATES + ((<usize>((size * (part + 1)) / parts)) << 3))
}

function packFrom(from: usize, to: usize): void {
  const scratch = own + SCRATCH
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
  return 32 - clz<u32>(load<u32>(MOST + load<usize>(root)))
}

function neededBits(): u32 {
  let bits: u32 = 0
  const end = ROOT_LIST + load<usize>(ROOTS) * ROOT
  for (let root = ROOT_LIST; root < end; root += ROOT) bits += bitsOf(root)
  return bits
}

/** Folds the two values with the fewest bits. */
function foldTwo(row: usize): void {
  const number = load<usize>(FOLDS)
  const fold = FOLD_LIST + number * FOLD
  store<usize>(fold, takeSmallest())
  store<usize>(fold, takeSmallest(), 4)
  store<usize>(FOLDS, number + 1)
  const at = (load<usize>(WORDS) + number) << 2
  foldAll(row, 0, number, number + 1)
  forStored(foldFrom, false)
  foldFrom(STATES, endOfStates())
  store<u32>(MOST + at, load<u32>(fold, COUNT) - 1)
  const roots = load<usize>(ROOTS)
  store<usize>(ROOT_LIST + roots * ROOT, at)
  store<usize>(ROOTS, roots + 1)
}

/** Learns all folded values of the states from one place to before another. */
function foldFrom(from: usize, to: usize): void {
  const scratch = own + SCRATCH
  const foldsBefore = load<usize>(BEFORE, 4)
  for (let state = from; state < to; state += 8) {
    unpackAs(load<u64>(state), scratch, ROOTS_BEFORE, load<usize>(BEFORE), foldsBefore)
    foldAll(scratch, 0, foldsBefore, load<usize>(FOLDS))
  }
}

/** Takes the value with the fewest bits out of the key; gives its place in a row. */
function takeSmallest(): usize {
  const last = ROOT_LIST + (load<usize>(ROOTS) - 1) * ROOT
  let smallest = ROOT_LIST
  for (let root = ROOT_LIST; root <= last; root += ROOT) if (bitsOf(root) < bitsOf(smallest)) smallest = root
  const at = load<usize>(smallest)
  memory.copy(smallest, smallest + ROOT, last - smallest)
  store<usize>(ROOTS, load<usize>(ROOTS) - 1)
  return at
}

function shareBits(): void {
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
