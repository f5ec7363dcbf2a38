/**
 * What is known of the nodes of a cluster. A node's value in a state is a pair: its local state, and the messages in flight to
 * it. What may happen to a pair, and what becomes of it when a message is sent to it, is found out once.
 */
import { askChange, askEvents, askIsDead, askReactions, isFrozen, missed, NO_NUMBER } from './asks'
import {
  DELIVERY,
  DUPLICATION,
  EMPTY,
  envelopeAt,
  isBehind,
  isSecond,
  LOSS,
  lastOf,
  lengthOf,
  putAside,
  shorterOf,
  withAside,
  withMessage,
  without,
} from './inboxes'
import { get, keep, placeIn, put } from './memory'
import {
  CHANGES,
  DEAD,
  DRAFT,
  DROPPED,
  EFFECTS,
  EVENTS,
  FOLLOWED,
  PAIRS,
  PAIRS_WIDTH,
  REACTIONS,
  START,
} from './places'
import { DISCOUNTS, DROPS, FIFO, has, REPEATS } from './traits'

/** A list without anything in it. */
export const NOTHING: usize = START - 4

/** Of a gate: what is behind it is not looked at. */
const CLOSED: u32 = NO_NUMBER - 1

/** A question is a number of the model, or an envelope and what happens to it. */
const KIND_BITS: u32 = 2
const DELIVERED: u32 = 1
const LOST: u32 = 2
const DUPLICATED: u32 = 3

/** Of a pair its local state and its inbox, and lists of what may happen to its messages, and of what else may. */
const PAIR: usize = 16
const MESSAGES: usize = 8
const OTHERS: usize = 12

/** What may happen: its rank, its gate, its question, and the moves that it leads to, if they are known. */
export const ENTRY: usize = 16
export const GATE: usize = 4
const QUESTION: usize = 8
export const MOVES: usize = 12

/** In front of moves and reactions: how many there are, and whether they may come to nothing. */
export const COUNT_MASK: u32 = 0xffff
export const MAY_BE_IDLE: u32 = 0x10000

/** Set where it is asked whether it makes a difference that a message is sent, and not whether it may be dropped. */
const DISCOUNTED: u32 = 1 << 31
/** The changes of the model begin here where they are told from envelopes. */
const MODEL_CHANGE: u32 = 1 << 31

/** What a change of the model makes of a value; `NO_NUMBER` where it cannot happen. */
export function changed(change: u32, value: u32): u32 {
  const known = get(CHANGES, change, value)
  // What cannot happen is kept as the number below.
  if (known !== NO_NUMBER) return known === CLOSED ? NO_NUMBER : known
  if (isFrozen) return missed()
  const after = askChange(change, value)
  put(CHANGES, change, value, after === NO_NUMBER ? CLOSED : after)
  return after
}

function tableOf(node: u32): usize {
  return PAIRS + <usize>node * PAIRS_WIDTH
}

function pairAt(node: u32, pair: u32): usize {
  return load<usize>(tableOf(node), 12) + <usize>pair * PAIR
}

export function localOf(node: u32, pair: u32): u32 {
  return load<u32>(pairAt(node, pair))
}

export function inboxOf(node: u32, pair: u32): u32 {
  return load<u32>(pairAt(node, pair), 4)
}

/** The number of a pair. Not to be asked while nothing may change. */
export function pairOf(node: u32, local: u32, given: u32): u32 {
  const table = tableOf(node)
  const inbox = has(DROPS) ? withoutDead(local, given) : given
  const known = get(table, local, inbox)
  if (known !== NO_NUMBER) return known
  const pair = load<u32>(table, 8)
  put(table, local, inbox, pair)
  const at = placeIn(table + 12, <usize>pair * PAIR, PAIR)
  store<u32>(at, local)
  store<u32>(at, inbox, 4)
  return pair
}

function isDead(local: u32, envelope: u32): bool {
  const known = get(DEAD, local, envelope)
  if (known !== NO_NUMBER) return known === 1
  const dead = askIsDead(local, envelope)
  put(DEAD, local, envelope, dead ? 1 : 0)
  return dead
}

function withoutDead(local: u32, inbox: u32): u32 {
  let taken: u32 = 0
  for (let at = inbox; at !== EMPTY; at = shorterOf(at)) {
    if (isDead(local, lastOf(at))) store<u32>(DROPPED, load<u32>(DROPPED) + 1)
    else putAside(taken++, lastOf(at))
  }
  return withAside(EMPTY, taken)
}

/** What becomes of a pair when a message is sent to it, or by a change of the model; `NO_NUMBER` where that cannot happen. */
export function moved(node: u32, pair: u32, effect: u32): u32 {
  const known = get(EFFECTS, pair, effect)
  if (known !== NO_NUMBER) return known === CLOSED ? NO_NUMBER : known
  if (isFrozen) return missed()
  const after = movedAnew(node, pair, effect)
  put(EFFECTS, pair, effect, after === NO_NUMBER ? CLOSED : after)
  return after
}

function movedAnew(node: u32, pair: u32, effect: u32): u32 {
  const local = localOf(node, pair)
  const inbox = inboxOf(node, pair)
  if ((effect & MODEL_CHANGE) === 0) return pairOf(node, local, withMessage(inbox, effect))
  const after = changed(effect & ~MODEL_CHANGE, local)
  return after === NO_NUMBER ? NO_NUMBER : pairOf(node, after, inbox)
}

/** What may happen to the messages of a pair. */
export function messagesOf(node: u32, pair: u32): usize {
  const known = load<usize>(pairAt(node, pair), MESSAGES)
  if (known !== 0) return known
  if (isFrozen) {
    missed()
    return NOTHING
  }
  const inbox = inboxOf(node, pair)
  const list = inbox === EMPTY ? NOTHING : messageEntries(localOf(node, pair), inbox)
  store<usize>(pairAt(node, pair), list, MESSAGES)
  return list
}

function messageEntries(local: u32, inbox: u32): usize {
  const draft = placeIn(DRAFT, 0, 3 * ENTRY * <usize>lengthOf(inbox))
  let end = draft
  // From the last to the first, and then the other way round.
  for (let at = inbox; at !== EMPTY; at = shorterOf(at)) {
    // A second copy offers nothing new.
    if (isSecond(at)) continue
    const envelope = lastOf(at)
    const known = envelopeAt(envelope)
    end = entryAt(end, known, load<u32>(known, DUPLICATION), (envelope << KIND_BITS) | DUPLICATED)
    end = entryAt(end, known, load<u32>(known, LOSS), (envelope << KIND_BITS) | LOST)
    const question = (envelope << KIND_BITS) | DELIVERED
    if (has(FIFO) && isBehind(shorterOf(at), load<u32>(known))) continue
    if (get(REACTIONS, local, question) !== <u32>NOTHING)
      end = entryAt(end, known, load<u32>(known, DELIVERY), question)
  }
  if (end === draft) return NOTHING
  const list = keep(4 + end - draft)
  store<u32>(list, <u32>((end - draft) / ENTRY))
  for (let to = list + 4; end > draft; to += ENTRY) {
    end -= ENTRY
    v128.store(to, v128.load(end))
  }
  return list
}

function entryAt(at: usize, envelope: usize, gate: u32, question: u32): usize {
  if (gate === CLOSED) return at
  store<u32>(at, load<u32>(envelope))
  store<u32>(at, gate, GATE)
  store<u32>(at, question, QUESTION)
  store<u32>(at, 0, MOVES)
  return at + ENTRY
}

/** What may happen to a pair, messages aside. */
export function othersOf(node: u32, pair: u32): usize {
  const known = load<usize>(pairAt(node, pair), OTHERS)
  if (known !== 0) return known
  if (isFrozen) {
    missed()
    return NOTHING
  }
  const events = eventsOf(localOf(node, pair))
  const count = load<u32>(events)
  const list = count === 0 ? NOTHING : keep(4 + ENTRY * <usize>count)
  if (count > 0) store<u32>(list, count)
  for (let i: usize = 0; i < count; i++) {
    store<u32>(list + i * ENTRY, load<u32>(events + (i << 3), 4), 4 + GATE)
    store<u32>(list + i * ENTRY, load<u32>(events + (i << 3), 8), 4 + QUESTION)
  }
  store<usize>(pairAt(node, pair), list, OTHERS)
  return list
}

function eventsOf(local: u32): usize {
  let events = get(EVENTS, local, 0)
  if (events === NO_NUMBER) {
    events = askEvents(local)
    put(EVENTS, local, 0, events)
  }
  return events
}

/** The moves that an entry of a pair leads to: how many there are, then of each the pair afterwards, and its effects. */
export function movesOf(node: u32, pair: u32, entry: usize): usize {
  const known = load<usize>(entry, MOVES)
  if (known !== 0) return known
  if (isFrozen) {
    missed()
    return NOTHING
  }
  const moves = movesTo(node, pair, load<u32>(entry, QUESTION))
  store<usize>(entry, moves, MOVES)
  return moves
}

/** The same of a question that comes from elsewhere. */
export function movesAsked(node: u32, pair: u32, question: u32): usize {
  const known = get(FOLLOWED, pair, question)
  if (known !== NO_NUMBER) return known
  if (isFrozen) {
    missed()
    return NOTHING
  }
  const moves = movesTo(node, pair, question)
  put(FOLLOWED, pair, question, <u32>moves)
  return moves
}

function movesTo(node: u32, pair: u32, question: u32): usize {
  const local = localOf(node, pair)
  const inbox = inboxOf(node, pair)
  const envelope = question >> KIND_BITS
  const kind = question & ((1 << KIND_BITS) - 1)
  if (kind === LOST) return onlyMove(pairOf(node, local, without(inbox, envelope)))
  if (kind === DUPLICATED) return onlyMove(pairOf(node, local, withMessage(inbox, envelope)))
  const reactions = reactionsTo(local, question)
  const count = load<u32>(reactions) & COUNT_MASK
  if (count === 0) return NOTHING
  const rest = kind === DELIVERED && !has(REPEATS) ? without(inbox, envelope) : inbox
  const moves = keep(4 + ((<usize>count) << 3))
  store<u32>(moves, load<u32>(reactions))
  for (let i: usize = 0; i < count; i++) {
    store<u32>(moves + (i << 3), pairOf(node, load<u32>(reactions + (i << 3), 4), rest), 4)
    store<u32>(moves + (i << 3), load<u32>(reactions + (i << 3), 8), 8)
  }
  return moves
}

function onlyMove(after: u32): usize {
  const moves = keep(12)
  store<u32>(moves, 1)
  store<u32>(moves, after, 4)
  return moves
}

function reactionsTo(local: u32, question: u32): usize {
  let reactions = get(REACTIONS, local, question)
  if (reactions === NO_NUMBER) {
    reactions = askReactions(local, question)
    if (load<u32>(reactions) === 0) reactions = <u32>NOTHING
    put(REACTIONS, local, question, reactions)
  }
  return reactions
}

/** Whether a message that is sent to a pair makes no difference to it. */
export function isInVain(node: u32, pair: u32, envelope: u32): bool {
  if (moved(node, pair, envelope) === pair) return true
  if (!has(DISCOUNTS)) return false
  const local = localOf(node, pair)
  if (isFrozen && get(DEAD, local, envelope | DISCOUNTED) === NO_NUMBER) {
    missed()
    return true
  }
  return isDead(local, envelope | DISCOUNTED)
}
