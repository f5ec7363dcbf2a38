/**
 * Step properties. A step watch is a decision tree over a step row: the row before a transition, the row after it, the
 * event, and two results of a mapping. It sees the successor before symmetry reduction renames it.
 *
 * A watch with a mapping first reduces each of the two rows to a number, by a tree of its own. Far fewer rows than pairs of
 * rows differ in what is read, so the host is asked much less often.
 */
import { hasMissed, isFrozen, NO_NUMBER, recordMiss, reportStep } from './host'
import { reserve } from './memory'
import { CHILD, MAPPED, OPEN_STEP_WATCHES, PARENT, STEP_ROW, STEP_WATCH_LIST, STEP_WATCHES, WORDS } from './memory-map'
import { copyRow, unpack } from './rows'
import { at } from './search'
import { threadBase } from './thread-local'
import { has, NARROW } from './traits'
import { bitsRead, evaluateTree, evaluateTreeOnKey, resetBitsRead } from './trees'

/** Result of a tree for a step that violates the property. */
const SEEN: u32 = 1
/** Watch record: its tree, or `NO_NUMBER` once it has ended; and the tree of its mapping, or `NO_NUMBER`. */
const WATCH: usize = 8
/** Per watch and thread: the key bits that the mapping read in the current state, and its result. */
const MAPPED_BYTES: usize = 16

/** Whether the transitions of the current state are watched. */
export let isWatching: bool = false
/** Whether the mappings of the current state have been evaluated. */
let isPrepared: bool = false
/** Whether a watch without a mapping is open. It needs the whole step row. */
let needsEvents: bool = false
let event: u32 = 0

export function setEvent(id: u32): void {
  event = id
}

export function watchSteps(tree: u32, mapping: u32): void {
  const number = load<u32>(STEP_WATCHES)
  store<u32>(STEP_WATCHES, number + 1)
  store<u32>(OPEN_STEP_WATCHES, load<u32>(OPEN_STEP_WATCHES) + 1)
  const record = reserve(STEP_WATCH_LIST, <usize>number * WATCH, WATCH)
  store<u32>(record, tree)
  store<u32>(record, mapping, 4)
}

export function endStepWatch(number: u32): void {
  if (load<u32>(recordOf(number)) === NO_NUMBER) return
  store<u32>(recordOf(number), NO_NUMBER)
  store<u32>(OPEN_STEP_WATCHES, load<u32>(OPEN_STEP_WATCHES) - 1)
}

function recordOf(number: u32): usize {
  return load<usize>(STEP_WATCH_LIST) + <usize>number * WATCH
}

function mappedOf(number: u32): usize {
  return threadBase + MAPPED + <usize>number * MAPPED_BYTES
}

/** Call before a state is expanded. Unless the model is narrow, the parent row must hold the state. */
export function beginSteps(): void {
  isWatching = load<u32>(OPEN_STEP_WATCHES) > 0
  isPrepared = false
}

function prepareWatches(key: u64): void {
  isPrepared = true
  needsEvents = false
  const row = threadBase + PARENT
  for (let number: u32 = 0; number < load<u32>(STEP_WATCHES); number++) {
    if (load<u32>(recordOf(number)) === NO_NUMBER) continue
    const mapping = load<u32>(recordOf(number), 4)
    if (mapping === NO_NUMBER) {
      needsEvents = true
      continue
    }
    resetBitsRead()
    store<u32>(mappedOf(number), has(NARROW) ? evaluateTreeOnKey(mapping, key, row) : evaluateTree(mapping, row), 8)
    store<u64>(mappedOf(number), bitsRead)
  }
  if (!needsEvents) return
  if (has(NARROW)) unpack(key, row)
  copyRow(row, threadBase + STEP_ROW)
}

/** Judges the transition from the current state to `row`. */
export function judgeStep(row: usize): void {
  if (!isPrepared) prepareWatches(0)
  if (needsEvents) fillStepRow(row)
  for (let number: u32 = 0; number < load<u32>(STEP_WATCHES); number++) {
    if (load<u32>(recordOf(number)) === NO_NUMBER) continue
    const mapping = load<u32>(recordOf(number), 4)
    if (mapping === NO_NUMBER) evaluate(number)
    else evaluateMapped(number, evaluateTree(mapping, row))
  }
}

/** Fast path of `judgeStep` for a narrow machine. */
export function judgeKeyStep(key: u64, successor: u64): void {
  if (!isPrepared) prepareWatches(key)
  const row = threadBase + CHILD
  if (needsEvents) {
    unpack(successor, row)
    judgeStep(row)
    return
  }
  for (let number: u32 = 0; number < load<u32>(STEP_WATCHES); number++)
    if (((key ^ successor) & load<u64>(mappedOf(number))) !== 0 && load<u32>(recordOf(number)) !== NO_NUMBER)
      evaluateMapped(number, evaluateTreeOnKey(load<u32>(recordOf(number), 4), successor, row))
}

function fillStepRow(after: usize): void {
  const bytes = load<usize>(WORDS) << 2
  copyRow(after, threadBase + STEP_ROW + bytes)
  store<u32>(threadBase + STEP_ROW + 2 * bytes, event)
}

function evaluateMapped(number: u32, after: u32): void {
  const before = load<u32>(mappedOf(number), 8)
  if (before === after) return
  const tail = threadBase + STEP_ROW + (load<usize>(WORDS) << 3)
  store<u32>(tail, before, 4)
  store<u32>(tail, after, 8)
  evaluate(number)
}

/** A worker leaves a violation to the main thread, which takes the states in order. So the first one is always the same. */
function evaluate(number: u32): void {
  if (hasMissed || evaluateTree(load<u32>(recordOf(number)), threadBase + STEP_ROW) !== SEEN) return
  if (isFrozen) recordMiss()
  else reportStep(number, at)
}
