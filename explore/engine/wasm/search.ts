/** State expansion: generates successors and routes them to the state set. */

import { groupCount, refreshActionIndex } from './action-index'
import { expandCluster } from './cluster'
import { clearMiss, hasMissed, isFrozen, NO_NUMBER, queryCanonical, recordMiss } from './host'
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
/** Successor modes: insert; insert and list the id; or queue as a parallel candidate. */
const INSERT: u32 = 0
const LIST: u32 = 1
const QUEUE: u32 = 2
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
  const key = pack(row, threadBase + PARENT)
  if (!hasMissed) emitKey(key)
}

export function emitKey(key: u64): void {
  if (mode === INSERT) {
    push(key, at)
    return
  }
  if (mode === LIST) {
    store<u32>(reserve(SUCCESSORS, (<usize>count) << 2, 4), indexOf(key))
    count++
  } else if (pendingCount() === PENDING_MAX) recordMiss()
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
  const steps = expandCurrent()
  store<f64>(threadBase + COUNTS, load<f64>(threadBase + COUNTS) + <f64>steps)
  return count
}

export function countSteps(steps: u32): void {
  const counts = threadBase + COUNTS
  store<f64>(counts, load<f64>(counts) + <f64>steps)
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
  if (has(NARROW)) return mode === LIST || groupCount() === 0 ? expandNarrow(key) : expandIndexed(key)
  return load<u32>(ACTIONS) === 0 ? expandCluster() : expandMachine()
}
