/**
 * What may happen in a state of a cluster, in the order of the kernel: to messages, to nodes, to clients, to the environment.
 * The first words of a row are the nodes'; the last is what the environment may still do, and the one in front of it how far
 * clients have come.
 */
import { askFieldEvents, askMayHappen, hasMissed, isFrozen, missed, NO_NUMBER } from './asks'
import { get, put } from './memory'
import {
  COUNT_MASK,
  changed,
  ENTRY,
  GATE,
  isInVain,
  MAY_BE_IDLE,
  MOVES,
  messagesOf,
  moved,
  movesAsked,
  movesOf,
  NOTHING,
  othersOf,
} from './nodes'
import { own } from './own'
import { CHILD, FIELD_EVENTS, HEAD, HEADS, NEXT, NODES, PARENT, WORDS } from './places'
import { copyRow } from './rows'
import { found } from './search'

/** Effects: the reaction that has them, whether it was ever taken, and how many changes there are; then each with its word. */
const TAKEN: usize = 4
const CHANGES_FROM: usize = 12

/**
 * What is no node's business: what becomes of the word, the gate, and the node that is asked a question then, if one is; the
 * effects otherwise. `WHOLE` in place of a node: the model is asked about the state as a whole whether it can happen.
 */
const FIELD_ENTRY: usize = 20
const WHOLE: u32 = NO_NUMBER - 1

/** Adds what one step leads to from the state in the parent's row. Gives how many steps there are. */
export function expandCluster(): u32 {
  const row = own + PARENT
  const last = load<u32>(WORDS) - 1
  let taken = takeMessages()
  const nodes = load<u32>(NODES)
  for (let node: u32 = 0; node < nodes; node++) {
    const pair = load<u32>(row + ((<usize>node) << 2))
    const entries = othersOf(node, pair)
    const end = entries + 4 + <usize>load<u32>(entries) * ENTRY
    for (let entry = entries + 4; entry < end; entry += ENTRY) taken += takeEntry(node, pair, entry)
  }
  return taken + takeField(last - 1) + takeField(last)
}

/** Nodes' messages by rank, which is the order in which they lie in a state of the kernel. */
function takeMessages(): u32 {
  const heads = own + HEADS
  const nodes = load<u32>(NODES)
  let end = heads
  for (let node: u32 = 0; node < nodes; node++) {
    const entries = messagesOf(node, load<u32>(own + PARENT + ((<usize>node) << 2)))
    const count = load<u32>(entries)
    if (count === 0) continue
    store<usize>(end, entries + 4)
    store<u32>(end, count, 4)
    store<u32>(end, node, 8)
    end += HEAD
  }
  let taken: u32 = 0
  while (end > heads) {
    let head = heads
    for (let other = heads + HEAD; other < end; other += HEAD)
      if (load<u32>(load<usize>(other)) < load<u32>(load<usize>(head))) head = other
    const entry = load<usize>(head)
    const node = load<u32>(head, 8)
    const left = load<u32>(head, 4) - 1
    const pair = load<u32>(own + PARENT + ((<usize>node) << 2))
    taken += takeEntry(node, pair, entry)
    store<u32>(head, left, 4)
    // Most messages in flight are ignored in most states: what leads to nothing is not looked at again.
    if (load<usize>(entry, MOVES) === NOTHING && !isFrozen) {
      memory.copy(entry, entry + ENTRY, <usize>left * ENTRY)
      const entries = messagesOf(node, pair)
      store<u32>(entries, load<u32>(entries) - 1)
    } else store<usize>(head, entry + ENTRY)
    if (left > 0) continue
    end -= HEAD
    memory.copy(head, end, HEAD)
  }
  return taken
}

function takeEntry(node: u32, pair: u32, entry: usize): u32 {
  const row = own + PARENT
  const environment = row + ((load<usize>(WORDS) - 1) << 2)
  const before = load<u32>(environment)
  const gate = load<u32>(entry, GATE)
  const after = gate === NO_NUMBER ? before : changed(gate, before)
  if (after === NO_NUMBER) return 0
  const moves = movesOf(node, pair, entry)
  if (moves === NOTHING) return 0
  return takeMoves(node, moves, row, own + CHILD, after)
}

/** Takes each move of a node from the state at `from`, on a copy at `to`. */
function takeMoves(node: u32, moves: usize, from: usize, to: usize, environment: u32): u32 {
  const count = load<u32>(moves) & COUNT_MASK
  if ((load<u32>(moves) & MAY_BE_IDLE) !== 0 && areIdle(node, moves, from)) return 0
  const last = (load<usize>(WORDS) - 1) << 2
  const end = moves + 4 + ((<usize>count) << 3)
  let taken: u32 = 0
  for (let move = moves + 4; move < end; move += 8) {
    copyRow(from, to)
    store<u32>(to + ((<usize>node) << 2), load<u32>(move))
    store<u32>(to + last, environment)
    taken += takeEffects(load<usize>(move, 4), to)
  }
  return taken
}

function takeEffects(effects: usize, row: usize): u32 {
  if (effects !== 0 && !changeAll(effects, row)) return 0
  if (hasMissed) return 0
  // It is written once: the other threads read what lies beside it.
  if (effects !== 0 && load<u32>(effects, TAKEN) === 0) store<u32>(effects, 1, TAKEN)
  found(row)
  return 1
}

function changeAll(effects: usize, row: usize): bool {
  const nodes = load<u32>(NODES)
  const end = effects + CHANGES_FROM + ((<usize>load<u32>(effects, 8)) << 3)
  for (let change = effects + CHANGES_FROM; change < end; change += 8) {
    const word = load<u32>(change)
    const value = row + ((<usize>word) << 2)
    const before = load<u32>(value)
    const after = word < nodes ? moved(word, before, load<u32>(change, 4)) : changed(load<u32>(change, 4), before)
    if (after === NO_NUMBER) return false
    store<u32>(value, after)
  }
  return true
}

/** Whether none of the moves changes anything but what observers see: what they send is in flight already, or is in vain. */
function areIdle(node: u32, moves: usize, row: usize): bool {
  const end = moves + 4 + ((<usize>(load<u32>(moves) & COUNT_MASK)) << 3)
  for (let move = moves + 4; move < end; move += 8) {
    if (load<u32>(move) !== load<u32>(row + ((<usize>node) << 2))) return false
    const effects = load<usize>(move, 4)
    const last = effects + CHANGES_FROM + ((<usize>load<u32>(effects, 8)) << 3)
    for (let change = effects + CHANGES_FROM; change < last; change += 8) {
      const word = load<u32>(change)
      if (word >= load<u32>(NODES)) continue
      if (!isInVain(word, load<u32>(row + ((<usize>word) << 2)), load<u32>(change, 4))) return false
    }
  }
  return true
}

/** What may happen by the value of a word that is no node's. */
function takeField(word: u32): u32 {
  const row = own + PARENT
  const place = (<usize>word) << 2
  const last = (load<usize>(WORDS) - 1) << 2
  const entries = eventsOf(word, load<u32>(row + place))
  const end = entries + 4 + <usize>load<u32>(entries) * FIELD_ENTRY
  let taken: u32 = 0
  for (let entry = entries + 4; entry < end; entry += FIELD_ENTRY) {
    const node = load<u32>(entry, 8)
    const gate = load<u32>(entry, 4)
    if (node === WHOLE && !mayHappen(gate, row)) continue
    copyRow(row, own + CHILD)
    store<u32>(own + CHILD + place, load<u32>(entry))
    if (node >= WHOLE) {
      if (node === NO_NUMBER && gate !== NO_NUMBER) {
        const after = changed(gate, load<u32>(row + last))
        if (after === NO_NUMBER) continue
        store<u32>(own + CHILD + last, after)
      }
      taken += takeEffects(load<usize>(entry, 16), own + CHILD)
      continue
    }
    const pair = load<u32>(row + ((<usize>node) << 2))
    const moves = movesAsked(node, pair, load<u32>(entry, 12))
    if (moves !== NOTHING) taken += takeMoves(node, moves, own + CHILD, own + NEXT, load<u32>(own + CHILD + last))
  }
  return taken
}

function mayHappen(event: u32, row: usize): bool {
  if (!isFrozen) return askMayHappen(event, row)
  missed()
  return false
}

function eventsOf(word: u32, value: u32): usize {
  const known = get(FIELD_EVENTS, word, value)
  if (known !== NO_NUMBER) return known
  if (isFrozen) {
    missed()
    return NOTHING
  }
  const events = askFieldEvents(word, value)
  put(FIELD_EVENTS, word, value, events)
  return events
}
