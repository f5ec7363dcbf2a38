/**
 * Linearizability of queues with distinct values.
 *
 * Value `a` must be ahead of `b` if an operation on `a` ended before the enqueue of `b` began, or if a dequeue or peek of
 * `a` ended before a dequeue or peek of `b` began. A cycle of that relation refutes the history. Otherwise any
 * topological order of the values yields a linearization, which is built and replayed.
 * Source: the relation is that of Henzinger, Sezgin & Vafeiadis, "Aspect-oriented linearizability proofs" (2013),
 * section 4; peeks and the construction of the order are ours.
 */
import { type Groups, groupItems } from '../../../kernel/base/integers/index.js'
import { INSERT, illegalWithSuspects, LEGAL, type Legality, NIL, type OperationColumns, PEEK } from './columns.js'
import { isQueueOrder } from './replay.js'
import type { ValueSpans } from './uses.js'

const NONE = -1

/**
 * Returns `undefined` if the order fails its replay. That is expected only if the spans let more values leave the
 * queue unobserved than the indeterminate dequeues can take in time. O(operations).
 */
export function judgeQueue(columns: OperationColumns, uses: ValueSpans): Legality | undefined {
  const entries = entriesOf(columns, uses)
  const sorted = sortEntries(entries, columns.end)
  if ('cycle' in sorted) return illegalWithSuspects(sorted.cycle)
  return isQueueOrder(columns, orderOperations(columns, entries, sorted.order)) ? LEGAL : undefined
}

/**
 * What passes through the queue: the values under their ids, and then one entry for each empty result. Such an entry
 * enters and leaves in a slot in which no value is certainly present. It separates the values that can have left by
 * then from those that can enter later, so it is never part of a cycle.
 */
interface Entries {
  /** The operations of each entry, in invocation order. A value that need never have entered has none. */
  readonly operations: Groups
  /** The slots in which the entry can enter the queue. */
  readonly enterFirst: Int32Array
  readonly enterLast: Int32Array
  /** The last slot in which it can reach the front. */
  readonly frontLast: Int32Array
  /** The first slot in which it can leave. */
  readonly leaveFirst: Int32Array
}

function entriesOf({ count, value, isEnded, last }: OperationColumns, uses: ValueSpans): Entries {
  const { values, isObserved, peekValue, peekLast, lastEmptySlot } = uses
  const empties: number[] = []
  for (let i = 0; i < count; i += 1) if (value[i] === NIL && isEnded[i]) empties.push(i)
  const size = values + empties.length
  const withEmpties = (slots: Int32Array): Int32Array => {
    const all = new Int32Array(size)
    all.set(slots)
    for (let k = 0; k < empties.length; k += 1) all[values + k] = lastEmptySlot[last[empties[k]!]!]!
    return all
  }
  const frontLast = withEmpties(uses.removeLast)
  for (let k = 0; k < peekValue.length; k += 1)
    frontLast[peekValue[k]!] = Math.min(frontLast[peekValue[k]!]!, peekLast[k]!)
  return {
    operations: groupItems(size, (put) => {
      for (let i = 0; i < count; i += 1) if (value[i] !== NIL && isObserved[value[i]!]) put(value[i]!, i)
      for (let k = 0; k < empties.length; k += 1) put(values + k, empties[k]!)
    }),
    enterFirst: withEmpties(uses.insertFirst),
    enterLast: withEmpties(uses.insertLast),
    frontLast,
    leaveFirst: withEmpties(uses.removeFirst),
  }
}

/**
 * Sorts the entries topologically, without listing the edges. If any remaining entry must be ahead of another, then so
 * must the one that has to enter first, or one of the two that have to reach the front first. Following those three
 * therefore leads to an entry that can go next, or around a cycle.
 */
function sortEntries(
  { operations: { start }, enterFirst, enterLast, frontLast, leaveFirst }: Entries,
  end: number,
): { readonly order: Int32Array } | { readonly cycle: readonly number[] } {
  const sortedBy = (slots: Int32Array): Int32Array =>
    groupItems(end + 1, (put) => {
      for (let entry = 0; entry < slots.length; entry += 1)
        if (start[entry + 1]! > start[entry]!) put(slots[entry]!, entry)
    }).items
  const [byEnter, byFront] = [sortedBy(enterLast), sortedBy(frontLast)]
  const order = new Int32Array(byEnter.length)
  const isPlaced = new Uint8Array(enterLast.length)
  const skipPlaced = (sorted: Int32Array, from: number): number => {
    let at = from
    while (at < sorted.length && isPlaced[sorted[at]!]) at += 1
    return at
  }
  let [enterAt, frontAt, secondAt] = [0, 0, 0]
  const aheadOf = (entry: number): number => {
    if (enterLast[byEnter[enterAt]!]! < enterFirst[entry]!) return byEnter[enterAt]!
    const rivalAt = entry === byFront[frontAt] ? secondAt : frontAt
    return rivalAt < byFront.length && frontLast[byFront[rivalAt]!]! < leaveFirst[entry]! ? byFront[rivalAt]! : NONE
  }
  for (let placed = 0; placed < order.length; placed += 1) {
    enterAt = skipPlaced(byEnter, enterAt)
    frontAt = skipPlaced(byFront, frontAt)
    secondAt = skipPlaced(byFront, Math.max(secondAt, frontAt + 1))
    // Starting here places a value that nobody saw leave only when it is in the way, which saves indeterminate dequeues.
    let entry = byFront[frontAt]!
    for (let steps = 0, ahead = aheadOf(entry); ahead !== NONE; steps += 1, ahead = aheadOf(entry)) {
      if (steps === 2) return { cycle: [...new Set([entry, ahead, aheadOf(ahead)])] }
      entry = ahead
    }
    order[placed] = entry
    isPlaced[entry] = 1
  }
  return { order }
}

/**
 * Gives each operation the earliest slot that the order of the entries allows, and sorts by slot. A value without an
 * observed dequeue gets the next indeterminate one, while any is left.
 */
function orderOperations(columns: OperationColumns, entries: Entries, order: Int32Array): Int32Array {
  const { count, role, value, first, isEnded, end } = columns
  const { operations, enterFirst, leaveFirst } = entries
  const indeterminate: number[] = []
  for (let i = count - 1; i >= 0; i -= 1) if (role[i] !== INSERT && !isEnded[i]) indeterminate.push(i)
  // The sort is stable, so operations in one slot keep the order in which they are scheduled here.
  const [scheduled, slots] = [new Int32Array(count), new Int32Array(count)]
  let length = 0
  const schedule = (operation: number, slot: number): void => {
    scheduled[length] = operation
    slots[length++] = slot
  }
  let [entered, left] = [0, 0]
  for (const entry of order) {
    const [from, to] = [operations.start[entry]!, operations.start[entry + 1]!]
    entered = Math.max(entered, enterFirst[entry]!)
    const atFront = Math.max(left, entered)
    left = Math.max(atFront, leaveFirst[entry]!)
    for (let at = from; at < to; at += 1)
      if (role[operations.items[at]!] === INSERT) schedule(operations.items[at]!, entered)
    let leaving: number | undefined
    for (let at = from; at < to; at += 1) {
      const i = operations.items[at]!
      if (role[i] === PEEK && value[i] !== NIL) schedule(i, Math.max(atFront, first[i]!))
      else if (role[i] !== INSERT) leaving = i
    }
    leaving ??= indeterminate.pop()
    if (leaving === undefined) continue
    left = Math.max(left, first[leaving]!)
    schedule(leaving, left)
  }
  return groupItems(end + 1, (put) => {
    for (let at = 0; at < length; at += 1) put(slots[at]!, scheduled[at]!)
  }).items
}
