/**
 * Inboxes: hash-consed lists of the messages in flight to a node, each a prefix plus a last message. Messages are
 * sorted by rank, so orders that the network cannot distinguish share an id.
 */
import { NO_NUMBER } from './host'
import { get, put, reserve } from './memory'
import { ENVELOPES, INBOX_IDS, INBOXES, STASH } from './memory-map'
import { AGES, FIFO, has, REPEATS, UNSENT } from './traits'

export const EMPTY: u32 = 0
const INBOX: usize = 12
/** Envelope record: rank, then the gates of delivery, loss and duplication. */
const ENVELOPE: usize = 16
export const DELIVERY: usize = 4
export const LOSS: usize = 8
export const DUPLICATION: usize = 12
/** With the fault `unsent`, it goes on: the gate of a drop, the sender, and a change that fails while the sender is up. */
const LONG_ENVELOPE: usize = 28
export const DROP: usize = 16
export const SENDER: usize = 20
export const WHILE_DOWN: usize = 24
/** If messages age, it ends with the changes of the environment word by an adjacent and by a late duplicate. */
const AGING_ENVELOPE: usize = 36
export const ADJACENT_COPY: usize = 28
export const LATE_COPY: usize = 32

export function envelopeBytes(): usize {
  if (has(AGES)) return AGING_ENVELOPE
  return has(UNSENT) ? LONG_ENVELOPE : ENVELOPE
}

/** Saves a message popped from an inbox. An explicit stack, because inboxes can be too long for recursion. */
export function stash(index: u32, envelope: u32): void {
  store<u32>(reserve(STASH, (<usize>index) << 2, 4), envelope)
}

export function appendStashed(prefix: u32, stashed: u32): u32 {
  let inbox = prefix
  for (let i = stashed; i > 0; i--) inbox = append(inbox, load<u32>(load<usize>(STASH) + ((<usize>(i - 1)) << 2)))
  return inbox
}

function inboxAt(inbox: u32): usize {
  return load<usize>(INBOXES) + <usize>inbox * INBOX
}

/** Returns the inbox without its last message. */
export function prefixOf(inbox: u32): u32 {
  return load<u32>(inboxAt(inbox))
}
export function lastOf(inbox: u32): u32 {
  return load<u32>(inboxAt(inbox), 4)
}

export function lengthOf(inbox: u32): u32 {
  return inbox === EMPTY ? 0 : load<u32>(inboxAt(inbox), 8)
}

function append(prefix: u32, envelope: u32): u32 {
  const cached = get(INBOX_IDS, prefix, envelope)
  if (cached !== NO_NUMBER) return cached
  const inbox = load<u32>(INBOX_IDS, 8) + 1
  put(INBOX_IDS, prefix, envelope, inbox)
  const length = lengthOf(prefix) + 1
  const at = reserve(INBOXES, <usize>inbox * INBOX, INBOX)
  store<u32>(at, prefix)
  store<u32>(at, envelope, 4)
  store<u32>(at, length, 8)
  return inbox
}

export function envelopeAt(envelope: u32): usize {
  return load<usize>(ENVELOPES) + <usize>envelope * envelopeBytes()
}

export function rankOf(envelope: u32): u32 {
  return load<u32>(envelopeAt(envelope))
}

/** Inserts a message after those of equal rank. */
export function withMessage(inbox: u32, envelope: u32): u32 {
  if (has(REPEATS) && contains(inbox, envelope)) return inbox
  return insertSorted(inbox, envelope)
}

function insertSorted(inbox: u32, envelope: u32): u32 {
  const rank = rankOf(envelope)
  let stashed: u32 = 0
  let at = inbox
  for (; at !== EMPTY && rankOf(lastOf(at)) > rank; at = prefixOf(at)) stash(stashed++, lastOf(at))
  return appendStashed(append(at, envelope), stashed)
}

function contains(inbox: u32, envelope: u32): bool {
  for (let at = inbox; at !== EMPTY; at = prefixOf(at)) if (lastOf(at) === envelope) return true
  return false
}

/** Removes the first copy of a message, which must be present. */
export function without(inbox: u32, envelope: u32): u32 {
  let stashed: u32 = 0
  let at = inbox
  for (; lastOf(at) !== envelope || isCopied(prefixOf(at), envelope); at = prefixOf(at)) stash(stashed++, lastOf(at))
  return appendStashed(prefixOf(at), stashed)
}

/** Removes the last copy of a message, which must be present. */
export function withoutLast(inbox: u32, envelope: u32): u32 {
  let stashed: u32 = 0
  let at = inbox
  for (; lastOf(at) !== envelope; at = prefixOf(at)) stash(stashed++, lastOf(at))
  return appendStashed(prefixOf(at), stashed)
}

/** Inserts a copy right after the first occurrence of a message, which must be present. */
export function withAdjacentCopy(inbox: u32, envelope: u32): u32 {
  let stashed: u32 = 0
  let at = inbox
  for (; lastOf(at) !== envelope || isCopied(prefixOf(at), envelope); at = prefixOf(at)) stash(stashed++, lastOf(at))
  return appendStashed(append(at, envelope), stashed)
}

/** Whether a distinguishable earlier copy exists. Without FIFO order, copies are adjacent and interchangeable. */
function isCopied(inbox: u32, envelope: u32): bool {
  return has(FIFO) && contains(inbox, envelope)
}

/** Whether the inbox holds a message of this rank. */
export function containsRank(inbox: u32, rank: u32): bool {
  for (let at = inbox; at !== EMPTY; at = prefixOf(at)) if (rankOf(lastOf(at)) === rank) return true
  return false
}

export function endsWithDuplicate(inbox: u32): bool {
  const prefix = prefixOf(inbox)
  if (has(FIFO)) return contains(prefix, lastOf(inbox))
  return prefix !== EMPTY && lastOf(prefix) === lastOf(inbox)
}
