/**
 * States that differ only in the names of interchangeable nodes: the one that stands for all of them is the least, word by
 * word, of what the ways to rename make of a state. These are a group, so equal forms mean one orbit.
 */
import { askIsLess, isFrozen, missed, NO_NUMBER } from './asks'
import { EMPTY, lastOf, rankOf, shorterOf, withMessage } from './inboxes'
import { get, put } from './memory'
import { changed, inboxOf, localOf, pairOf } from './nodes'
import { own } from './own'
import { FLIGHT, FORM, NODES, OTHER, RENAMED, RENAMING_LIST, RENAMINGS, WORDS } from './places'
import { copyRow } from './rows'

/**
 * A way to rename has the changes that it makes of a node's state, of a message, and of what observers, clients and the
 * environment have; then of each node to which place it goes, and of each place from which node.
 */
const MESSAGE: usize = 4
const OBSERVERS: usize = 8
const CLIENTS: usize = 12
const ENVIRONMENT: usize = 16
const TO: usize = 20

function renamingAt(renaming: u32): usize {
  return load<usize>(RENAMING_LIST) + <usize>renaming * (TO + ((<usize>load<u32>(NODES)) << 3))
}

function placeOfNode(renaming: usize, node: u32): u32 {
  return load<u32>(renaming + ((<usize>node) << 2), TO)
}

function nodeOfPlace(renaming: usize, place: u32): u32 {
  return load<u32>(renaming + ((<usize>(load<u32>(NODES) + place)) << 2), TO)
}

/** Puts the state that stands for the one at `row` in its place. */
export function toForm(row: usize): void {
  const best = own + FORM
  const other = own + OTHER
  const least = leastNodes(row)
  rename(least, row, best)
  const count = load<u32>(RENAMINGS)
  // As a rule no other one makes the nodes' states the same.
  for (let i = least + 1; i < count; i++) {
    if (compareNodes(row, i, least) !== 0) continue
    rename(i, row, other)
    if (isLess(other, best)) copyRow(other, best)
  }
  copyRow(best, row)
}

/** The first way to rename that makes the nodes' states the least. */
function leastNodes(row: usize): u32 {
  const count = load<u32>(RENAMINGS)
  let least: u32 = 0
  for (let i: u32 = 1; i < count; i++) if (compareNodes(row, i, least) < 0) least = i
  return least
}

function compareNodes(row: usize, a: u32, b: u32): i32 {
  const first = renamingAt(a)
  const second = renamingAt(b)
  const nodes = load<u32>(NODES)
  for (let place: u32 = 0; place < nodes; place++) {
    const left = localAt(row, first, place)
    const right = localAt(row, second, place)
    if (left !== right) return left < right ? -1 : 1
  }
  return 0
}

function localAt(row: usize, renaming: usize, place: u32): u32 {
  const node = nodeOfPlace(renaming, place)
  return changed(load<u32>(renaming), localOf(node, load<u32>(row + ((<usize>node) << 2))))
}

function rename(number: u32, from: usize, to: usize): void {
  const renaming = renamingAt(number)
  const nodes = load<u32>(NODES)
  copyRow(from, to)
  for (let node: u32 = 0; node < nodes; node++) {
    const place = to + ((<usize>placeOfNode(renaming, node)) << 2)
    store<u32>(place, renamedPair(number, node, load<u32>(from + ((<usize>node) << 2))))
  }
  const last = (load<usize>(WORDS) - 1) << 2
  if (load<u32>(WORDS) > nodes + 2) change(from, to, last - 8, load<u32>(renaming, OBSERVERS))
  change(from, to, last - 4, load<u32>(renaming, CLIENTS))
  change(from, to, last, load<u32>(renaming, ENVIRONMENT))
}

function change(from: usize, to: usize, place: usize, by: u32): void {
  store<u32>(to + place, changed(by, load<u32>(from + place)))
}

function renamedPair(number: u32, node: u32, pair: u32): u32 {
  const key = number * load<u32>(NODES) + node
  const known = get(RENAMED, pair, key)
  if (known !== NO_NUMBER) return known
  // Any pair will do: the state is left to the main thread.
  if (isFrozen) return missed() & 0
  const renaming = renamingAt(number)
  const inbox = renamedInbox(load<u32>(renaming, MESSAGE), inboxOf(node, pair))
  const after = pairOf(placeOfNode(renaming, node), changed(load<u32>(renaming), localOf(node, pair)), inbox)
  put(RENAMED, pair, key, after)
  return after
}

function renamedInbox(change: u32, inbox: u32): u32 {
  if (inbox === EMPTY) return EMPTY
  return withMessage(renamedInbox(change, shorterOf(inbox)), changed(change, lastOf(inbox)))
}

/** Whether a state is less than another one of which the nodes' states are the same. */
function isLess(a: usize, b: usize): bool {
  const words = load<u32>(WORDS)
  for (let word = load<u32>(NODES); word < words; word++) {
    const left = load<u32>(a + ((<usize>word) << 2))
    const right = load<u32>(b + ((<usize>word) << 2))
    if (left !== right) return isFrozen ? missed() === 0 : askIsLess(word, left, right)
  }
  return isLessInFlight(a, b)
}

/** Compares what is in flight message by message, from the last to the first: what differs first counts, and is met last. */
function isLessInFlight(a: usize, b: usize): bool {
  const nodes = load<u32>(NODES)
  const left = own + FLIGHT
  const right = left + ((<usize>nodes) << 2)
  for (let node: u32 = 0; node < nodes; node++) {
    const place = (<usize>node) << 2
    store<u32>(left + place, inboxOf(node, load<u32>(a + place)))
    store<u32>(right + place, inboxOf(node, load<u32>(b + place)))
  }
  let isLess = false
  while (true) {
    const first = takeLast(left, nodes)
    const second = takeLast(right, nodes)
    if (first === NO_NUMBER || second === NO_NUMBER) return isLess
    if (first !== second) isLess = first < second
  }
}

/** Takes the message of the highest rank; `NO_NUMBER` where there is none. */
function takeLast(inboxes: usize, nodes: u32): u32 {
  let best: usize = 0
  for (let node: u32 = 0; node < nodes; node++) {
    const at = inboxes + ((<usize>node) << 2)
    const inbox = load<u32>(at)
    if (inbox !== EMPTY && (best === 0 || rankOf(lastOf(inbox)) > rankOf(lastOf(load<u32>(best))))) best = at
  }
  if (best === 0) return NO_NUMBER
  const message = lastOf(load<u32>(best))
  store<u32>(best, shorterOf(load<u32>(best)))
  return message
}
