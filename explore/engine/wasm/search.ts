/** Following states: what one step leads to from each of them. */
import { askForm, forgetMissed, hasMissed, isFrozen, missed, NO_NUMBER } from './asks'
import { expandCluster } from './cluster'
import { expandTogether, isShared } from './crew'
import { toForm } from './forms'
import { expandMachine, expandNarrow } from './machine'
import { placeIn } from './memory'
import { own } from './own'
import { ACTIONS, COUNTS, PARENT, RENAMINGS, SIZE, SUCCESSORS, WAITING_MAX } from './places'
import { pack, unpack } from './rows'
import { FINDINGS_MAX } from './slots'
import { countWaiting, endWaiting, flush, forgetWaiting, indexOf, isRecent, push, sizeAtMost, wait } from './states'
import { keyOf } from './stored'
import { FORMS, has, NARROW } from './traits'

/** The state that is looked at, or whose steps are taken. */
export let at: u32 = 0
/** What becomes of what is found: it is added; or it is added, and its number listed; or it waits for whoever adds it. */
const ADDED: u32 = 0
const LISTED: u32 = 1
const LEFT: u32 = 2
let fate: u32 = 0
/** How many were listed. */
let count: u32 = 0
/** In place of the state that it was reached from. */
let origin: u32 = 0

export function lookAt(state: u32): void {
  at = state
}

/** Adds the state at `row`, which one step led to. */
export function found(row: usize): void {
  if (load<u32>(RENAMINGS) > 0) toForm(row)
  else if (has(FORMS)) {
    if (isFrozen) {
      missed()
      return
    }
    askForm(row)
  }
  const key = pack(row, own + PARENT)
  if (!hasMissed) foundKey(key)
}

/** Adds a state. */
export function foundKey(key: u64): void {
  if (fate === ADDED) {
    push(key, at)
    return
  }
  if (fate === LISTED) {
    store<u32>(placeIn(SUCCESSORS, (<usize>count) << 2, 4), indexOf(key))
    count++
  } else if (countWaiting() === WAITING_MAX) missed()
  // Otherwise somebody may have found it from a state that comes later.
  else if (!isFrozen || !isRecent(key)) wait(key, origin)
}

/** Follows the states from one to before another, but none once there are `most`; gives the first that was not followed. */
export function expand(from: u32, to: u32, most: u32): u32 {
  let next = from
  while (next < to) {
    // Near its end a limit is kept to the state.
    if (most - load<u32>(SIZE) <= FINDINGS_MAX || !isShared(to - next)) return expandAlone(next, to, most)
    const end = expandTogether(next, to)
    // A state that leads to very many is followed alone.
    next = end === next ? expandAlone(next, next + 1, most) : end
  }
  return to
}

function expandAlone(from: u32, to: u32, most: u32): u32 {
  fate = ADDED
  for (at = from; at < to; at++) {
    if (sizeAtMost() >= most) {
      flush()
      if (load<u32>(SIZE) >= most) return at
    }
    countSteps(follow())
  }
  flush()
  return to
}

/** Takes the steps from one state; gives how many there are. What they lead to is listed, in their order. */
export function successors(state: u32): u32 {
  fate = LISTED
  at = state
  count = 0
  const steps = follow()
  store<f64>(own + COUNTS, load<f64>(own + COUNTS) + <f64>steps)
  return count
}

/** Notes how many steps a state has. */
export function countSteps(steps: u32): void {
  const counts = own + COUNTS
  store<f64>(counts, load<f64>(counts) + <f64>steps)
  if (steps === 0) store<u32>(counts, load<u32>(counts, 8) + 1, 8)
  if (steps > load<u32>(counts, 12)) store<u32>(counts, steps, 12)
}

/**
 * Lets wait what one step leads to from a state; gives how many steps there are, or `NO_NUMBER` where not all is known, or there is
 * no room.
 */
export function collect(state: u32, from: u32): u32 {
  fate = LEFT
  at = state
  origin = from
  const before = countWaiting()
  const steps = follow()
  fate = ADDED
  if (!hasMissed) return steps
  forgetMissed()
  forgetWaiting(before)
  return NO_NUMBER
}

/** To be called before keys mean something else: what waits is added, or found anew. */
export function settle(): void {
  if (fate === LEFT) endWaiting()
  else flush()
}

function follow(): u32 {
  const key = keyOf(at)
  unpack(key, own + PARENT)
  if (load<u32>(ACTIONS) === 0) return expandCluster()
  return has(NARROW) ? expandNarrow(key) : expandMachine()
}
