/** State expansion: generates successors and routes them to the state set. */

import { groupCount, refreshActionIndex } from './action-index'
import { expandCluster } from './cluster'
import { clearMiss, freeze, hasMissed, isFrozen, NO_NUMBER, queryCanonical, recordMiss } from './host'
import { expandIndexed, expandMachine, expandNarrow } from './machine'
import { reserve } from './memory'
import { ACTIONS, COUNTS, OPEN_STEP_WATCHES, PARENT, PENDING_MAX, RENAMINGS, SIZE, SUCCESSORS } from './memory-map'
import { pack, unpack } from './rows'
import { CANDIDATES_MAX } from './slots'
import { keyOf } from './spill'
import {
  clearPending,
  enqueue,
  enqueueAll,
  find,
  flush,
  INSERT_BATCH,
  indexOf,
  pendingCount,
  push,
  sizeAtMost,
  truncatePending,
} from './states'
import { reserveStepCaches } from './step-cache'
import { beginSteps, isWatching, judgeStep } from './steps'
import { canonicalise } from './symmetry'
import { threadBase } from './thread-local'
import { HOST_CANONICALISES, has, NARROW } from './traits'
import { expandParallel, shouldRunParallel, workerCount } from './worker-pool'

/** The state being evaluated or expanded. The host reads it to locate errors. */
export let at: u32 = 0
/** Successor modes: insert; insert and list the id; queue as a parallel candidate; or list the key if it is not in memory. */
const INSERT: u32 = 0
const LIST: u32 = 1
const QUEUE: u32 = 2
const LOOK_UP: u32 = 3
let mode: u32 = 0
let count: u32 = 0
/** Index of the current state in the parallel batch. */
let origin: u32 = 0

export function setCurrent(state: u32): void {
  at = state
}

export function emitRow(row: usize): void {
  if (isWatching) judgeStep(row)
  if (load<u32>(RENAMINGS) > 0) canonicalise(row)
  else if (has(HOST_CANONICALISES)) {
    if (isFrozen) {
      recordMiss()
      return
    }
    queryCanonical(row)
  }
  if (mode === LOOK_UP) {
    lookUpRow(row)
    return
  }
  const key = pack(row, threadBase + PARENT)
  if (!hasMissed) emitKey(key)
}

/** A row that does not fit the key layout cannot be stored. Freezing makes it a miss instead of changing the layout. */
function lookUpRow(row: usize): void {
  freeze(true)
  const key = pack(row, threadBase + PARENT)
  freeze(false)
  if (!hasMissed) lookUpKey(key)
}

function lookUpKey(key: u64): void {
  if (find(key) !== NO_NUMBER) return
  store<u64>(reserve(SUCCESSORS, (<usize>count) << 3, 8), key)
  count++
}

export function emitKey(key: u64): void {
  if (mode === INSERT) {
    push(key, at)
    return
  }
  if (mode === LIST) {
    store<u32>(reserve(SUCCESSORS, (<usize>count) << 2, 4), indexOf(key))
    count++
  } else if (mode === LOOK_UP) lookUpKey(key)
  else if (pendingCount() === PENDING_MAX) recordMiss()
  else enqueue(key, origin)
}

/** Emits the `count` keys at the address `keys`, at most 64. Not for listing successors. */
export function emitKeys(keys: usize, count: u32): void {
  if (pendingCount() + count > PENDING_MAX) {
    recordMiss()
    return
  }
  inline.always(enqueueAll(keys, keys + ((<usize>count) << 3), mode === INSERT ? at : origin))
  if (mode === INSERT && pendingCount() >= INSERT_BATCH) flush()
}

/** Expands [from, to) until the set holds `statesMax` states. Returns the first unexpanded state. */
export function expand(from: u32, to: u32, statesMax: u32): u32 {
  if (has(NARROW)) {
    refreshActionIndex(from)
    if (groupCount() > 0 && load<u32>(OPEN_STEP_WATCHES) > 0) reserveStepCaches(workerCount())
  }
  let next = from
  while (next < to) {
    // Expand sequentially near the limit, so that the cutoff does not depend on the batch size.
    if (statesMax - load<u32>(SIZE) <= CANDIDATES_MAX || !shouldRunParallel(to - next))
      return expandSequential(next, to, statesMax)
    const end = expandParallel(next, to)
    // A state whose successors overflow the pending queue is expanded sequentially.
    next = end === next ? expandSequential(next, next + 1, statesMax) : end
  }
  return to
}

function expandSequential(from: u32, to: u32, statesMax: u32): u32 {
  mode = INSERT
  for (at = from; at < to; at++) {
    if (sizeAtMost() >= statesMax) {
      flush()
      if (load<u32>(SIZE) >= statesMax) return at
    }
    countSteps(expandCurrent())
  }
  flush()
  return to
}

/** Lists the ids of a state's successors, in event order, and returns their count. */
export function successors(state: u32): u32 {
  mode = LIST
  at = state
  count = 0
  countExpansion(expandCurrent())
  return count
}

/**
 * Lists the keys of a state's successors that are not in memory, without adding or counting anything. Returns their count, or
 * `NO_NUMBER` if a successor has no key.
 */
export function absentSuccessors(state: u32): u32 {
  const current = at
  mode = LOOK_UP
  at = state
  count = 0
  expandCurrent()
  mode = INSERT
  at = current
  if (!hasMissed) return count
  clearMiss()
  return NO_NUMBER
}

function countExpansion(steps: u32): void {
  const counts = threadBase + COUNTS
  store<f64>(counts, load<f64>(counts) + <f64>steps)
  store<u32>(counts, load<u32>(counts, 20) + 1, 20)
}

export function countSteps(steps: u32): void {
  const counts = threadBase + COUNTS
  inline.always(countExpansion(steps))
  if (steps === 0) store<u32>(counts, load<u32>(counts, 8) + 1, 8)
  if (steps > load<u32>(counts, 12)) store<u32>(counts, steps, 12)
}

/** Queues a state's successors and returns their count, or `NO_NUMBER` on a cache miss or a full queue. */
export function collect(state: u32, from: u32): u32 {
  mode = QUEUE
  at = state
  origin = from
  const before = pendingCount()
  const steps = expandCurrent()
  mode = INSERT
  if (!hasMissed) return steps
  clearMiss()
  truncatePending(before)
  return NO_NUMBER
}

/** Empties the pending queue before a layout change. Discarded candidates are generated again. */
export function drainPending(): void {
  if (mode === QUEUE) clearPending()
  else flush()
}

function expandCurrent(): u32 {
  const key = keyOf(at)
  if (!has(NARROW)) unpack(key, threadBase + PARENT)
  beginSteps()
  if (has(NARROW))
    return mode === LIST || mode === LOOK_UP || groupCount() === 0 ? expandNarrow(key) : expandIndexed(key)
  return load<u32>(ACTIONS) === 0 ? expandCluster() : expandMachine()
}
