/** What each state was reached from first. */
import { placeIn } from './memory'
import { CHILDREN, RANKED, RANKS, SIZE } from './places'

/**
 * States are found in the order of those that they are reached from. So it is enough to know how many each of these has: a bit
 * for each state, at the place of its number plus that of the states which were asked before.
 */
export function noteParent(state: u32, parent: u32): void {
  const bit = state + parent + 1
  const word = placeIn(CHILDREN, (<usize>(bit >> 5)) << 2, 4)
  store<u32>(word, load<u32>(word) | (1 << (bit & 31)))
}

/** The same, where other threads do so as well; there is room for all of them. */
export function noteTogether(state: u32, parent: u32): void {
  setTogether(load<usize>(CHILDREN), state + parent + 1)
}

export function isSet(bits: usize, bit: u32): bool {
  return (load<u32>(bits + ((<usize>(bit >> 5)) << 2)) & (1 << (bit & 31))) !== 0
}

export function setTogether(bits: usize, bit: u32): void {
  atomic.or<u32>(bits + ((<usize>(bit >> 5)) << 2), 1 << (bit & 31))
}

/** Closes ranks behind the marked ones of the states from one to before another; gives how many these are. */
export function forgetParents(from: u32, to: u32, marks: usize): u32 {
  const children = load<usize>(CHILDREN)
  let bit = from + parentOf(from) + 1
  let forgotten: u32 = 0
  for (let state = from; state < to; bit++) {
    if (!isSet(children, bit)) continue
    const word = children + ((<usize>(bit >> 5)) << 2)
    store<u32>(word, load<u32>(word) & ~(1 << (bit & 31)))
    if (isSet(marks, state - from)) forgotten++
    else setTogether(children, bit - forgotten)
    state++
  }
  store<u32>(RANKED, 0)
  return forgotten
}

/** Words for which it is known how many bits there are in front of them. */
const RANK_WORDS: u32 = 256

/** The state that another one was reached from first; `NO_NUMBER` for an initial one. */
export function parentOf(state: u32): u32 {
  const children = load<usize>(CHILDREN)
  let known = rankUpTo(children, state)
  const ranks = load<usize>(RANKS)
  let first: u32 = 0
  while (known - first > 1) {
    const middle = (first + known) >> 1
    if (load<u32>(ranks + ((<usize>middle) << 2)) <= state) first = middle
    else known = middle
  }
  let before = load<u32>(ranks + ((<usize>first) << 2))
  let word = first * RANK_WORDS
  let bits = load<u32>(children + ((<usize>word) << 2))
  while (before + popcnt(bits) <= state) {
    before += popcnt(bits)
    bits = load<u32>(children + ((<usize>++word) << 2))
  }
  for (; before < state; before++) bits &= bits - 1
  return (word << 5) + ctz(bits) - state - 1
}

/** Counts bits until there are more than `state` in front; gives how many counts there are. Bits are set one behind the other. */
function rankUpTo(children: usize, state: u32): u32 {
  let known = max<u32>(1, load<u32>(RANKED))
  placeIn(RANKS, 0, 4)
  let before = load<u32>(load<usize>(RANKS) + ((<usize>(known - 1)) << 2))
  const size = load<u32>(SIZE)
  while (before <= state) {
    const from = children + ((<usize>((known - 1) * RANK_WORDS)) << 2)
    let count = before
    const end = min(from + ((<usize>RANK_WORDS) << 2), children + load<usize>(CHILDREN, 4))
    for (let word = from; word < end; word += 4) count += popcnt(load<u32>(word))
    // More may still come behind the last one.
    if (count === size) break
    before = count
    store<u32>(placeIn(RANKS, (<usize>known) << 2, 4), before)
    store<u32>(RANKED, ++known)
  }
  return known
}
