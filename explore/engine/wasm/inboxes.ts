/**
 * What is in flight to a node: an inbox, which is a shorter one and a message behind it; 0 is empty. Messages lie by rank, so
 * that the same messages in an order that makes no difference are the same inbox.
 */
import { NO_NUMBER } from './asks'
import { get, placeIn, put } from './memory'
import { ASIDE, ENVELOPES, INBOXES, LONGER } from './places'
import { FIFO, has, REPEATS } from './traits'

export const EMPTY: u32 = 0
const INBOX: usize = 12
/** An envelope: its rank, and the gates of its delivery, its loss and its duplication. */
const ENVELOPE: usize = 16
export const DELIVERY: usize = 4
export const LOSS: usize = 8
export const DUPLICATION: usize = 12
/** Messages that were taken off an inbox, the last one first; not by recursion, since there may be very many. */
export function putAside(index: u32, envelope: u32): void {
  store<u32>(placeIn(ASIDE, (<usize>index) << 2, 4), envelope)
}

export function withAside(shorter: u32, taken: u32): u32 {
  let inbox = shorter
  for (let i = taken; i > 0; i--) inbox = followedBy(inbox, load<u32>(load<usize>(ASIDE) + ((<usize>(i - 1)) << 2)))
  return inbox
}

function inboxAt(inbox: u32): usize {
  return load<usize>(INBOXES) + <usize>inbox * INBOX
}

/** The inbox without its last message, and that message. */
export function shorterOf(inbox: u32): u32 {
  return load<u32>(inboxAt(inbox))
}
export function lastOf(inbox: u32): u32 {
  return load<u32>(inboxAt(inbox), 4)
}

export function lengthOf(inbox: u32): u32 {
  return inbox === EMPTY ? 0 : load<u32>(inboxAt(inbox), 8)
}

function followedBy(shorter: u32, envelope: u32): u32 {
  const known = get(LONGER, shorter, envelope)
  if (known !== NO_NUMBER) return known
  const inbox = load<u32>(LONGER, 8) + 1
  put(LONGER, shorter, envelope, inbox)
  const length = lengthOf(shorter) + 1
  const at = placeIn(INBOXES, <usize>inbox * INBOX, INBOX)
  store<u32>(at, shorter)
  store<u32>(at, envelope, 4)
  store<u32>(at, length, 8)
  return inbox
}

export function envelopeAt(envelope: u32): usize {
  return load<usize>(ENVELOPES) + <usize>envelope * ENVELOPE
}

export function rankOf(envelope: u32): u32 {
  return load<u32>(envelopeAt(envelope))
}

/** The inbox with one more message, behind those of its rank. */
export function withMessage(inbox: u32, envelope: u32): u32 {
  if (has(REPEATS) && holds(inbox, envelope)) return inbox
  return inserted(inbox, envelope)
}

function inserted(inbox: u32, envelope: u32): u32 {
  const rank = rankOf(envelope)
  let taken: u32 = 0
  let at = inbox
  for (; at !== EMPTY && rankOf(lastOf(at)) > rank; at = shorterOf(at)) putAside(taken++, lastOf(at))
  return withAside(followedBy(at, envelope), taken)
}

function holds(inbox: u32, envelope: u32): bool {
  for (let at = inbox; at !== EMPTY; at = shorterOf(at)) if (lastOf(at) === envelope) return true
  return false
}

/** The inbox without the first copy of a message that it holds. */
export function without(inbox: u32, envelope: u32): u32 {
  let taken: u32 = 0
  let at = inbox
  for (; lastOf(at) !== envelope || isCopied(shorterOf(at), envelope); at = shorterOf(at)) putAside(taken++, lastOf(at))
  return withAside(shorterOf(at), taken)
}

/** Whether there is an earlier copy that is another one: without order, copies lie side by side and are all the same. */
function isCopied(inbox: u32, envelope: u32): bool {
  return has(FIFO) && holds(inbox, envelope)
}

/** Whether a message of the same rank is in front. */
export function isBehind(inbox: u32, rank: u32): bool {
  for (let at = inbox; at !== EMPTY; at = shorterOf(at)) if (rankOf(lastOf(at)) === rank) return true
  return false
}

/** Whether there is an earlier copy of the last message of an inbox. */
export function isSecond(inbox: u32): bool {
  const shorter = shorterOf(inbox)
  if (has(FIFO)) return holds(shorter, lastOf(inbox))
  return shorter !== EMPTY && lastOf(shorter) === lastOf(inbox)
}
