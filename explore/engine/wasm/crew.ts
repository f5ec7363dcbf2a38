/**
 * Threads that search together. What they do is divided so that the result is that of one thread, whatever their number: they
 * follow states while nothing that is known changes, and leave to the main thread what is not known yet; then each adds the
 * states that belong to its part of the slots, in the order in which one thread would have found them; and then these get
 * the numbers that they would have got.
 */
import { freeze, NO_NUMBER } from './asks'
import { FINDING, isNew, numberFinding, originOf, takeSlots } from './findings'
import { look, makeRoom, tell } from './judge'
import { keep, placeIn } from './memory'
import { beThread, own, threadNumber } from './own'
import { CHILDREN, CREW, FINDINGS, FOUND, OWN, OWN_WIDTH, SIZE, WAITING_MAX } from './places'
import { layouts, packPart } from './rows'
import { collect, countSteps } from './search'
import { clearSlots, FINDINGS_MAX, fillSlots, makeSlots } from './slots'
import { countWaiting, endWaiting, forgetRecent, TOGETHER } from './states'
import { siftPart, view } from './stored'

/**
 * The turn and by how many helpers it is taken, in one word; what is done; by how many helpers from now on, how many have
 * done it, and how many there are by now.
 */
const TURN: usize = CREW
const TASK: usize = CREW + 4
const HELPERS: usize = CREW + 8
const DONE: usize = CREW + 12
const READY: usize = CREW + 16
/** The states that it is done with, and which part of them is taken next. */
const FROM: usize = CREW + 20
const TO: usize = CREW + 24
const NEXT_PART: usize = CREW + 28
/** How many findings each thread has room for; per state how many steps there are, per part its findings; and marks. */
const CAPACITY: usize = CREW + 32
const STEPS: usize = CREW + 36
const PARTS: usize = CREW + 40
const MARKS: usize = CREW + 44
/** Fewer states are left to one thread. */
const LEAST: usize = CREW + 48

const FOLLOW: u32 = 1
const COUNT: u32 = 2
const NUMBER: u32 = 3
const JUDGE: u32 = 4
const CLEAR: u32 = 5
const FILL: u32 = 6
export const PACK: u32 = 7
export const SIFT: u32 = 8

/** So many bits of a turn say by how many helpers it is taken. */
const HELPER_BITS: i32 = 8

/** States at a time, and how many a thread takes of them at once. */
const STATES_MAX: u32 = 1 << 15
const PART_SIZE: u32 = 256
/**
 * Of a part where its findings begin and end, and those of its states that were left to the main thread; and the number of its
 * first new state.
 */
const PART: usize = 20
const LATE: usize = 8
const NUMBER_OF_FIRST: usize = 16

/** To be called before helpers are started, with the number of all threads, and how many states at least they share. */
export function employ(threads: u32, least: u32): void {
  store<u32>(LEAST, least)
  store<usize>(FINDINGS, keep(FINDING * <usize>FINDINGS_MAX))
  // The last share is for what is left to the main thread.
  store<u32>(CAPACITY, FINDINGS_MAX / (threads + 1))
  store<usize>(STEPS, keep((<usize>STATES_MAX) << 2))
  store<usize>(PARTS, keep(PART * <usize>(STATES_MAX / PART_SIZE)))
  store<usize>(MARKS, keep(STATES_MAX))
}

/** What a helper does until it is told that it is over. */
export function help(): void {
  let turn = atomic.load<i32>(TURN)
  beThread(atomic.add<u32>(READY, 1) + 1)
  freeze(true)
  while (true) {
    waitWhile(TURN, turn)
    turn = atomic.load<i32>(TURN)
    const helpers = <u32>turn & ((1 << HELPER_BITS) - 1)
    if (helpers === 0) return
    // Whoever comes late is not counted on.
    if (threadNumber() > helpers) continue
    work(load<u32>(TASK), helpers + 1)
    atomic.add<i32>(DONE, 1)
    atomic.notify(DONE, 1)
  }
}

/** A turn that nobody takes is the last one. */
export function dismiss(): void {
  begin(0)
}

function begin(helpers: u32): void {
  const turn = (atomic.load<i32>(TURN) >> HELPER_BITS) + 1
  atomic.store<i32>(TURN, (turn << HELPER_BITS) | <i32>helpers)
  atomic.notify(TURN, -1)
}

/** How often it is looked before a thread goes to sleep: to wake it takes longer than most turns. */
const LOOKS: i32 = 2000

function waitWhile(place: usize, value: i32): void {
  for (let i = 0; i < LOOKS; i++) if (atomic.load<i32>(place) !== value) return
  while (atomic.load<i32>(place) === value) atomic.wait<i32>(place, value, -1)
}

function together(task: u32): void {
  const helpers = load<u32>(HELPERS)
  store<u32>(TASK, task)
  store<u32>(NEXT_PART, 0)
  atomic.store<i32>(DONE, 0)
  begin(helpers)
  freeze(true)
  work(task, helpers + 1)
  freeze(false)
  for (let done = atomic.load<i32>(DONE); done < <i32>helpers; done = atomic.load<i32>(DONE)) waitWhile(DONE, done)
}

/** How many helpers are there by now. */
export function helpers(): u32 {
  return atomic.load<u32>(READY)
}

/** Whether there are helpers for so many states. */
export function isShared(states: u32): bool {
  if (states < load<u32>(LEAST) || atomic.load<u32>(READY) === 0) return false
  store<u32>(HELPERS, atomic.load<u32>(READY))
  return true
}

function work(task: u32, threads: u32): void {
  const thread = threadNumber()
  if (task === CLEAR) clearSlots(thread, threads)
  else if (task === FILL) fillSlots(thread, threads)
  else if (task === PACK) packPart(thread, threads)
  else if (task === SIFT) siftPart(thread, threads)
  else {
    if (task === FOLLOW) store<u32>(own + FOUND, thread * load<u32>(CAPACITY))
    const states = load<u32>(TO) - load<u32>(FROM)
    while (true) {
      const part = atomic.add<u32>(NEXT_PART, 1)
      if (part * PART_SIZE >= states) return
      workOn(task, part, min(states, (part + 1) * PART_SIZE))
    }
  }
}

function workOn(task: u32, part: u32, end: u32): void {
  const first = part * PART_SIZE
  if (task === FOLLOW) followPart(part, first, end)
  else if (task === JUDGE)
    for (let i = first; i < end; i++) store<u8>(load<usize>(MARKS) + i, look(load<u32>(FROM) + i) ? 0 : 1)
  else if (task === COUNT) {
    for (let i = first; i < end; i++) countSteps(load<u32>(stepsOf(i)))
    store<u32>(partAt(part), numberPart(part, NO_NUMBER), NUMBER_OF_FIRST)
  } else numberPart(part, load<u32>(partAt(part), NUMBER_OF_FIRST))
}

function partAt(part: u32): usize {
  return load<usize>(PARTS) + <usize>part * PART
}

function stepsOf(state: u32): usize {
  return load<usize>(STEPS) + ((<usize>state) << 2)
}

/** Whether a share of the findings has room for all that may wait. */
function hasRoom(share: u32): bool {
  return load<u32>(own + FOUND) + WAITING_MAX <= (share + 1) * load<u32>(CAPACITY)
}

function followPart(part: u32, first: u32, end: u32): void {
  const thread = threadNumber()
  store<u32>(partAt(part), load<u32>(own + FOUND))
  for (let i = first; i < end; i++) {
    store<u32>(stepsOf(i), hasRoom(thread) ? collect(load<u32>(FROM) + i, i) : NO_NUMBER)
    if (countWaiting() >= TOGETHER) takeSlots()
  }
  takeSlots()
  store<u32>(partAt(part), load<u32>(own + FOUND), 4)
}

/** Follows the states from one to before another, or some of them; gives the first that was not followed. */
export function expandTogether(from: u32, to: u32): u32 {
  if (makeSlots(FINDINGS_MAX)) refill()
  store<u32>(FROM, from)
  store<u32>(TO, min(to, from + statesAtOnce()))
  view(from, load<u32>(TO))
  together(FOLLOW)
  const followed = followRest(from)
  if (followed < load<u32>(TO)) {
    refill()
    forgetRecent(helpers() + 1)
    return followed === from ? from : expandTogether(from, followed)
  }
  together(COUNT)
  let number = load<u32>(SIZE)
  const parts = (load<u32>(TO) - from + PART_SIZE - 1) / PART_SIZE
  for (let part: u32 = 0; part < parts; part++) {
    const more = load<u32>(partAt(part), NUMBER_OF_FIRST)
    store<u32>(partAt(part), number, NUMBER_OF_FIRST)
    number += more
  }
  placeIn(CHILDREN, 0, (<usize>((number + load<u32>(TO)) >> 5) + 1) << 2)
  together(NUMBER)
  store<u32>(SIZE, number)
  if (makeSlots(0)) refill()
  return load<u32>(TO)
}

/** Follows what was left to the main thread; gives the first state that has to wait, and all behind it, if there is one. */
function followRest(from: u32): u32 {
  const before = layouts
  const states = load<u32>(TO) - from
  const share = load<u32>(HELPERS) + 1
  store<u32>(own + FOUND, share * load<u32>(CAPACITY))
  for (let i: u32 = 0; i < states; i++) {
    const part = partAt(i / PART_SIZE)
    if (i % PART_SIZE === 0) store<u32>(part, load<u32>(own + FOUND), LATE)
    if (load<u32>(stepsOf(i)) === NO_NUMBER) {
      const steps = hasRoom(share) ? collect(from + i, i) : NO_NUMBER
      // Where all states look different now, all begins anew.
      if (layouts !== before) {
        endWaiting()
        return from
      }
      if (steps === NO_NUMBER) return from + i
      store<u32>(stepsOf(i), steps)
      takeSlots()
    }
    store<u32>(part, load<u32>(own + FOUND), LATE + 4)
  }
  return load<u32>(TO)
}

/** Gives numbers to what is new in a part, from one on, or none; in the order of the states that it was reached from. Gives how many. */
function numberPart(part: u32, first: u32): u32 {
  const at = partAt(part)
  const from = load<u32>(FROM)
  const end = load<u32>(at, 4)
  const lateEnd = load<u32>(at, LATE + 4)
  let next = load<u32>(at)
  let late = load<u32>(at, LATE)
  let count: u32 = 0
  while (next < end || late < lateEnd) {
    const isLate = next === end || (late < lateEnd && originOf(late) < originOf(next))
    const finding = isLate ? late++ : next++
    if (!isNew(finding)) continue
    if (first !== NO_NUMBER) numberFinding(finding, first + count, from + originOf(finding))
    count++
  }
  return count
}

/** Does what can be divided among any number of threads. */
export function share(task: u32): void {
  if (isShared(load<u32>(SIZE))) together(task)
  else work(task, 1)
}

/** Gives slots to all states anew. */
export function refill(): void {
  share(CLEAR)
  share(FILL)
}

/** As many as fill the room for what they lead to by half, if they lead to as much as others did. */
function statesAtOnce(): u32 {
  const from = load<u32>(FROM)
  const states = <u32>((<u64>from * (FINDINGS_MAX / 2)) / max<u32>(1, load<u32>(SIZE)))
  return max(PART_SIZE, min(STATES_MAX, states))
}

/** Looks at the states from one to before another; see `judge`. */
export function judgeTogether(from: u32, to: u32): u32 {
  for (let thread: u32 = 0; thread <= load<u32>(HELPERS); thread++) makeRoom(OWN + <usize>thread * OWN_WIDTH)
  let enough = to
  for (let first = from; first < to; first += STATES_MAX) {
    store<u32>(FROM, first)
    store<u32>(TO, min(to, first + STATES_MAX))
    view(first, load<u32>(TO))
    together(JUDGE)
    for (let i: u32 = 0; i < load<u32>(TO) - first; i++)
      if (load<u8>(load<usize>(MARKS) + i) === 1 && !look(first + i) && tell(first + i) && enough === to)
        enough = first + i
  }
  return enough
}
