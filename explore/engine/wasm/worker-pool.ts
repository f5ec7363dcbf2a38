/**
 * Deterministic parallel breadth-first search. Workers expand chunks of the frontier against frozen tables and defer
 * cache misses to the main thread. New states compete for hash slots as candidates, and the winners are numbered in
 * parent order, so the result equals that of a sequential search.
 */

import { CANDIDATE_BYTES, claimSlots, countNew, isNew, originOf, prefetchSlots, promoteCandidate } from './candidates'
import { freeze, NO_NUMBER, wait } from './host'
import { allocate, reserve } from './memory'
import {
  CANDIDATES,
  CHILDREN,
  NEXT_CANDIDATE,
  PENDING_MAX,
  POOL,
  SIZE,
  THREAD_BYTES,
  THREAD_STORAGE,
} from './memory-map'
import { flushParents } from './parents'
import { layoutVersion, packPart } from './rows'
import { collect, countSteps } from './search'
import { CANDIDATES_MAX, clearSlots, fillSlots, reserveSlots } from './slots'
import { loadWindow, markDuplicates } from './spill'
import { clearPending, clearRecent, INSERT_BATCH, pendingCount } from './states'
import { initThread, threadBase, threadNumber } from './thread-local'
import { evaluateWatches, reportMatches, reserveCounters } from './watches'

/** Epoch counter, with the number of participating workers in its low bits. */
const EPOCH: usize = POOL
const TASK: usize = POOL + 4
/** Workers that take part in the following epochs, excluding the main thread. */
const WORKERS: usize = POOL + 8
/** Workers that have finished the current epoch. */
const DONE: usize = POOL + 12
/** Workers that have started. */
const READY: usize = POOL + 16
/** The current batch is the state range [FROM, TO). */
const FROM: usize = POOL + 20
const TO: usize = POOL + 24
/** Address of one cache line per thread, with the number of chunks that have been claimed from its range. */
const CURSORS: usize = POOL + 28
/** Candidate capacity per thread. */
const CAPACITY: usize = POOL + 32
/** Address of the transition count of each state in the batch; `NO_NUMBER` marks a deferred state. */
const STEPS: usize = POOL + 36
const CHUNKS: usize = POOL + 40
/** Address of one byte per state in the batch, set if the main thread must evaluate the state again. */
const MARKS: usize = POOL + 44
const FRONTIER_MIN: usize = POOL + 48

const EXPAND: u32 = 1
const COUNT: u32 = 2
const NUMBER: u32 = 3
const JUDGE: u32 = 4
const CLEAR: u32 = 5
const FILL: u32 = 6
export const PACK: u32 = 7
export const DEDUPLICATE: u32 = 8

const WORKER_BITS: i32 = 8
const CACHE_LINE_BYTES: usize = 64

/** Maximum states per batch. Threads claim a batch in chunks of `CHUNK_STATES`. */
const BATCH_STATES_MAX: u32 = 1 << 15
const CHUNK_STATES: u32 = 256
/**
 * Chunk record: the range of its candidates, the range of the candidates from its deferred states, the id of its
 * first new state, and the thread that expanded it.
 */
const CHUNK_BYTES: usize = 24
const DEFERRED: usize = 8
const FIRST_ID: usize = 16
const OWNER: usize = 20

/** Allocates the shared buffers. Call it before starting workers; `threads` includes the main thread. */
export function initWorkers(threads: u32, frontierMin: u32): void {
  store<u32>(FRONTIER_MIN, frontierMin)
  store<usize>(CANDIDATES, allocate(CANDIDATE_BYTES * <usize>CANDIDATES_MAX))
  // The extra segment holds the candidates of deferred states.
  store<u32>(CAPACITY, CANDIDATES_MAX / (threads + 1))
  store<usize>(STEPS, allocate((<usize>BATCH_STATES_MAX) << 2))
  store<usize>(CHUNKS, allocate(CHUNK_BYTES * <usize>(BATCH_STATES_MAX / CHUNK_STATES)))
  store<usize>(CURSORS, allocate(CACHE_LINE_BYTES * <usize>threads))
  store<usize>(MARKS, allocate(BATCH_STATES_MAX))
}

/** Runs one task per epoch until `stopWorkers` is called. */
export function workerLoop(): void {
  let epoch = atomic.load<i32>(EPOCH)
  initThread(atomic.add<u32>(READY, 1) + 1)
  freeze(true)
  while (true) {
    waitWhile(EPOCH, epoch)
    epoch = atomic.load<i32>(EPOCH)
    const workerCount = <u32>epoch & ((1 << WORKER_BITS) - 1)
    if (workerCount === 0) return
    // A worker that started after the participants were counted skips this epoch.
    if (threadNumber() > workerCount) continue
    runTask(load<u32>(TASK), workerCount + 1)
    atomic.add<i32>(DONE, 1)
    atomic.notify(DONE, 1)
  }
}

/** An epoch with no participants signals shutdown. */
export function stopWorkers(): void {
  startEpoch(0)
}

function startEpoch(workerCount: u32): void {
  const epoch = (atomic.load<i32>(EPOCH) >> WORKER_BITS) + 1
  atomic.store<i32>(EPOCH, (epoch << WORKER_BITS) | <i32>workerCount)
  atomic.notify(EPOCH, -1)
}

/** Spins before blocking, for about as long as waking a thread takes. */
const SPIN_COUNT: i32 = 100_000

function waitWhile(address: usize, value: i32): void {
  for (let i = 0; i < SPIN_COUNT; i++) if (atomic.load<i32>(address) !== value) return
  while (atomic.load<i32>(address) === value) wait(address, value)
}

function runParallel(task: u32): void {
  const workerCount = load<u32>(WORKERS)
  store<u32>(TASK, task)
  for (let thread: u32 = 0; thread <= workerCount; thread++) store<u32>(cursorOf(thread), 0)
  atomic.store<i32>(DONE, 0)
  startEpoch(workerCount)
  freeze(true)
  runTask(task, workerCount + 1)
  freeze(false)
  for (let done = atomic.load<i32>(DONE); done < <i32>workerCount; done = atomic.load<i32>(DONE)) waitWhile(DONE, done)
}

export function workerCount(): u32 {
  return atomic.load<u32>(READY)
}

/** Whether a task over this many states should run in parallel. If so, also fixes the number of participants. */
export function shouldRunParallel(states: u32): bool {
  if (states < load<u32>(FRONTIER_MIN) || atomic.load<u32>(READY) === 0) return false
  store<u32>(WORKERS, atomic.load<u32>(READY))
  return true
}

function runTask(task: u32, threads: u32): void {
  const thread = threadNumber()
  if (task === CLEAR) clearSlots(thread, threads)
  else if (task === FILL) fillSlots(thread, threads)
  else if (task === PACK) packPart(thread, threads)
  else if (task === DEDUPLICATE) markDuplicates(thread, threads)
  else if (task === COUNT || task === NUMBER) {
    // A chunk's candidates and their slots are still in the cache of the thread that expanded it.
    for (let chunk: u32 = 0; chunk < chunkCount(); chunk++)
      if (load<u32>(chunkAt(chunk), OWNER) === thread) runChunk(task, chunk)
  } else claimChunks(task, thread, threads)
}

/**
 * Each thread starts with a contiguous range, since neighbouring states share most of their successors, and then helps with the
 * later ranges. Its chunks must ascend, because its cache of recent keys may hold only keys of earlier parents.
 */
function claimChunks(task: u32, thread: u32, threads: u32): void {
  if (task === EXPAND) store<u32>(threadBase + NEXT_CANDIDATE, thread * load<u32>(CAPACITY))
  const chunks = chunkCount()
  for (let range = thread; range < threads; range++)
    while (true) {
      const chunk = (chunks * range) / threads + atomic.add<u32>(cursorOf(range), 1)
      if (chunk >= (chunks * (range + 1)) / threads) break
      runChunk(task, chunk)
    }
}

function cursorOf(thread: u32): usize {
  return load<usize>(CURSORS) + CACHE_LINE_BYTES * <usize>thread
}

function chunkCount(): u32 {
  return (load<u32>(TO) - load<u32>(FROM) + CHUNK_STATES - 1) / CHUNK_STATES
}

function runChunk(task: u32, chunk: u32): void {
  const first = chunk * CHUNK_STATES
  const end = min(load<u32>(TO) - load<u32>(FROM), first + CHUNK_STATES)
  if (task === EXPAND) expandChunk(chunk, first, end)
  else if (task === JUDGE)
    for (let i = first; i < end; i++) store<u8>(load<usize>(MARKS) + i, evaluateWatches(load<u32>(FROM) + i) ? 0 : 1)
  else if (task === COUNT) {
    for (let i = first; i < end; i++) countSteps(load<u32>(stepsOf(i)))
    const at = chunkAt(chunk)
    const deferred = countNew(load<u32>(at, DEFERRED), load<u32>(at, DEFERRED + 4))
    store<u32>(at, countNew(load<u32>(at), load<u32>(at, 4)) + deferred, FIRST_ID)
  } else numberChunk(chunk, load<u32>(chunkAt(chunk), FIRST_ID))
}

function chunkAt(chunk: u32): usize {
  return load<usize>(CHUNKS) + <usize>chunk * CHUNK_BYTES
}

function stepsOf(state: u32): usize {
  return load<usize>(STEPS) + ((<usize>state) << 2)
}

function hasRoom(segment: u32): bool {
  return load<u32>(threadBase + NEXT_CANDIDATE) + PENDING_MAX <= (segment + 1) * load<u32>(CAPACITY)
}

function expandChunk(chunk: u32, first: u32, end: u32): void {
  const thread = threadNumber()
  store<u32>(chunkAt(chunk), thread, OWNER)
  store<u32>(chunkAt(chunk), load<u32>(threadBase + NEXT_CANDIDATE))
  for (let i = first; i < end; i++) {
    store<u32>(stepsOf(i), hasRoom(thread) ? collect(load<u32>(FROM) + i, i) : NO_NUMBER)
    if (pendingCount() >= INSERT_BATCH) claimSlots()
  }
  claimSlots()
  store<u32>(chunkAt(chunk), load<u32>(threadBase + NEXT_CANDIDATE), 4)
}

/** Expands a prefix of [from, to) and returns the first unexpanded state. */
export function expandParallel(from: u32, to: u32): u32 {
  if (reserveSlots(CANDIDATES_MAX)) rehash()
  store<u32>(FROM, from)
  store<u32>(TO, min(to, from + batchSize()))
  loadWindow(from, load<u32>(TO))
  runParallel(EXPAND)
  const expanded = expandDeferred(from)
  if (expanded < load<u32>(TO)) {
    rehash()
    clearRecent(workerCount() + 1)
    return expanded === from ? from : expandParallel(from, expanded)
  }
  runParallel(COUNT)
  let number = load<u32>(SIZE)
  for (let chunk: u32 = 0; chunk < chunkCount(); chunk++) {
    const more = load<u32>(chunkAt(chunk), FIRST_ID)
    store<u32>(chunkAt(chunk), number, FIRST_ID)
    number += more
  }
  reserve(CHILDREN, 0, (<usize>((number + load<u32>(TO)) >> 5) + 1) << 2)
  runParallel(NUMBER)
  store<u32>(SIZE, number)
  if (reserveSlots(0)) rehash()
  return load<u32>(TO)
}

/**
 * Expands the deferred states on the main thread. Returns the first state that did not fit, or the end of the batch.
 */
function expandDeferred(from: u32): u32 {
  const before = layoutVersion
  const states = load<u32>(TO) - from
  const segment = load<u32>(WORKERS) + 1
  store<u32>(threadBase + NEXT_CANDIDATE, segment * load<u32>(CAPACITY))
  for (let i: u32 = 0; i < states; i++) {
    const chunk = chunkAt(i / CHUNK_STATES)
    if (i % CHUNK_STATES === 0) store<u32>(chunk, load<u32>(threadBase + NEXT_CANDIDATE), DEFERRED)
    if (load<u32>(stepsOf(i)) === NO_NUMBER) {
      const steps = hasRoom(segment) ? collect(from + i, i) : NO_NUMBER
      // A new key layout invalidates every candidate, so the batch restarts.
      if (layoutVersion !== before) {
        clearPending()
        return from
      }
      if (steps === NO_NUMBER) return from + i
      store<u32>(stepsOf(i), steps)
      claimSlots()
    }
    store<u32>(chunk, load<u32>(threadBase + NEXT_CANDIDATE), DEFERRED + 4)
  }
  return load<u32>(TO)
}

/** Numbers a chunk's new states from `first`, in parent order. */
function numberChunk(chunk: u32, first: u32): void {
  const at = chunkAt(chunk)
  const from = load<u32>(FROM)
  const end = load<u32>(at, 4)
  const deferredEnd = load<u32>(at, DEFERRED + 4)
  let next = load<u32>(at)
  let deferred = load<u32>(at, DEFERRED)
  let number = first
  prefetchSlots(next, end)
  while (next < end || deferred < deferredEnd) {
    const isDeferred = next === end || (deferred < deferredEnd && originOf(deferred) < originOf(next))
    const candidate = isDeferred ? deferred++ : next++
    if (isNew(candidate)) promoteCandidate(candidate, number++, from + originOf(candidate))
  }
  flushParents()
}

/** Runs a partitionable task, in parallel if the state set is large enough. */
export function runPartitioned(task: u32): void {
  if (shouldRunParallel(load<u32>(SIZE))) runParallel(task)
  else runTask(task, 1)
}

/** Rebuilds the hash table from the keys. */
export function rehash(): void {
  runPartitioned(CLEAR)
  runPartitioned(FILL)
}

/** Sizes a batch to fill half of the candidate buffer at the growth rate observed so far. */
function batchSize(): u32 {
  const from = load<u32>(FROM)
  const states = <u32>((<u64>from * (CANDIDATES_MAX / 2)) / max<u32>(1, load<u32>(SIZE)))
  return max(CHUNK_STATES, min(BATCH_STATES_MAX, states))
}

/** Parallel version of `judge` for the states [from, to). */
export function judgeParallel(from: u32, to: u32): u32 {
  for (let thread: u32 = 0; thread <= load<u32>(WORKERS); thread++)
    reserveCounters(THREAD_STORAGE + <usize>thread * THREAD_BYTES)
  let deciding = to
  for (let first = from; first < to; first += BATCH_STATES_MAX) {
    store<u32>(FROM, first)
    store<u32>(TO, min(to, first + BATCH_STATES_MAX))
    loadWindow(first, load<u32>(TO))
    runParallel(JUDGE)
    for (let i: u32 = 0; i < load<u32>(TO) - first; i++)
      if (
        load<u8>(load<usize>(MARKS) + i) === 1 &&
        !evaluateWatches(first + i) &&
        reportMatches(first + i) &&
        deciding === to
      )
        deciding = first + i
  }
  return deciding
}
