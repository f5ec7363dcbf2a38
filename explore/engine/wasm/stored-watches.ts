/** Reads and discards the watches of a checkpoint, whose properties may differ from the present ones. */
import {
  BLOCKS,
  ENVIRONMENTS,
  NON_VACUOUS_COUNTS,
  OPEN_STEP_WATCHES,
  STEP_WATCH_LIST,
  STEP_WATCHES,
  THREAD_BYTES,
  THREAD_STORAGE,
  TREES,
  WATCH_LIST,
  WATCHES,
} from './memory-map'

export function watchCount(): u32 {
  return load<u32>(WATCHES)
}

export function stepWatchCount(): u32 {
  return load<u32>(STEP_WATCHES)
}

/** Word 0 or 1 of a record in `watches.ts`. */
export function watchWord(number: u32, word: u32): u32 {
  return load<u32>(load<usize>(WATCH_LIST) + ((<usize>(2 * number + word)) << 2))
}

/** Word 0 or 1 of a record in `steps.ts`. */
export function stepWatchWord(number: u32, word: u32): u32 {
  return load<u32>(load<usize>(STEP_WATCH_LIST) + ((<usize>(2 * number + word)) << 2))
}

/** Removes all watches, the trees from `firstTree` on, and the counts that judging a state increments. */
export function clearWatches(firstTree: u32): void {
  store<u32>(WATCHES, 0)
  store<u32>(STEP_WATCHES, 0)
  store<u32>(OPEN_STEP_WATCHES, 0)
  clearList(TREES, (<usize>firstTree) << 2)
  for (let thread = THREAD_STORAGE; thread < BLOCKS; thread += THREAD_BYTES) {
    clearList(thread + ENVIRONMENTS, 0)
    clearList(thread + NON_VACUOUS_COUNTS, 0)
  }
}

function clearList(list: usize, from: usize): void {
  memory.fill(load<usize>(list) + from, 0, load<usize>(list, 4) - from)
}
