/**
 * Summarises the insertion, peeks and removal of each value in a collection's history.
 * Source: the preprocessing of Lee & Mathur, "Efficient decrease-and-conquer linearizability monitoring" (2025),
 * section 4.
 * Our extension handles indeterminate operations. An insertion is dropped unless its value was observed, since nothing
 * else depends on it. A removal is also dropped, which can only turn a legal history into an illegal one.
 */
import { INSERT, illegalWithSuspects, type Legality, NIL, type OperationColumns, REMOVE } from './columns.js'

/** Indexed by value id. `isObserved` is 0 for unobserved values. Spans are narrowed by the value's other operations. */
export interface ValueSpans {
  readonly values: number
  readonly isObserved: Uint8Array
  readonly insertFirst: Int32Array
  readonly insertLast: Int32Array
  readonly removeFirst: Int32Array
  readonly removeLast: Int32Array
  /** The value is present in every slot strictly between `from` and `to`. */
  readonly from: Int32Array
  readonly to: Int32Array
  readonly peekValue: Int32Array
  readonly peekFirst: Int32Array
  readonly peekLast: Int32Array
  /** For each slot, the last one at or before it in which no value is certainly present. */
  readonly lastEmptySlot: Int32Array
  readonly end: number
}

/**
 * Returns an illegal verdict if an operation saw an impossible value, or found a non-empty collection empty.
 * O(operations).
 * @param absent the first slot in which a value without an observed removal may be absent
 */
export function usesOf(columns: OperationColumns, absent: number): ValueSpans | Legality | undefined {
  const { count, role, value, first, last, isEnded, end, values } = columns
  const column = (fill: number) => new Int32Array(values).fill(fill)
  const [inserts, removes] = [column(-1), column(-1)]
  const [peekMin, peekMax] = [column(end + 1), column(-1)]
  const peeks: number[] = []
  let duplicate = -1
  for (let i = 0; i < count; i += 1) {
    const id = value[i]!
    if (role[i] === INSERT) {
      if (id === NIL || inserts[id] !== -1) return undefined
      inserts[id] = i
      continue
    }
    // Skip empty results and indeterminate removals.
    if (id === NIL) continue
    if (role[i] === REMOVE) {
      if (removes[id] !== -1) duplicate = id
      removes[id] = i
    } else {
      peeks.push(i)
      peekMin[id] = Math.min(peekMin[id]!, last[i]!)
      peekMax[id] = Math.max(peekMax[id]!, first[i]!)
    }
  }
  if (duplicate !== -1) return illegalWithSuspects([duplicate])
  const uses: ValueSpans = {
    values,
    isObserved: new Uint8Array(values),
    insertFirst: column(0),
    insertLast: column(0),
    removeFirst: column(0),
    removeLast: column(0),
    from: column(0),
    to: column(0),
    peekValue: new Int32Array(peeks.map((i) => value[i]!)),
    peekFirst: new Int32Array(peeks.map((i) => first[i]!)),
    peekLast: new Int32Array(peeks.map((i) => last[i]!)),
    lastEmptySlot: new Int32Array(end + 1),
    end,
  }
  for (let id = 0; id < values; id += 1) {
    const [insert, remove] = [inserts[id]!, removes[id]!]
    const isSeen = remove !== -1 || peekMax[id] !== -1
    if (insert === -1) {
      if (isSeen) return illegalWithSuspects([id])
      continue
    }
    if (!isEnded[insert] && !isSeen) continue
    uses.isObserved[id] = 1
    const begin = first[insert]!
    const removeLast = remove === -1 ? end : last[remove]!
    const removeFirst = Math.max(remove === -1 ? absent : first[remove]!, begin, peekMax[id]!)
    const insertLast = Math.min(last[insert]!, removeLast, peekMin[id]!)
    if (begin > insertLast || removeFirst > removeLast) return illegalWithSuspects([id])
    uses.insertFirst[id] = begin
    uses.insertLast[id] = insertLast
    uses.removeFirst[id] = removeFirst
    uses.removeLast[id] = removeLast
    // The narrowed spans of the peeks end no earlier, and begin no later.
    uses.from[id] = Math.min(insertLast, removeLast)
    uses.to[id] = Math.max(begin, removeFirst)
  }
  for (let i = 0; i < peeks.length; i += 1) {
    const id = uses.peekValue[i]!
    uses.peekFirst[i] = Math.max(uses.peekFirst[i]!, uses.insertFirst[id]!)
    uses.peekLast[i] = Math.min(uses.peekLast[i]!, uses.removeLast[id]!)
    if (uses.peekFirst[i]! > uses.peekLast[i]!) return illegalWithSuspects([id])
  }
  return checkEmptyResults(columns, uses) ?? uses
}

/** Fills `lastEmptySlot`, and checks that each operation with an empty result has such a slot. */
function checkEmptyResults(
  { count, role, value, first, last, isEnded, end }: OperationColumns,
  uses: ValueSpans,
): Legality | undefined {
  const change = new Int32Array(end + 2)
  for (let id = 0; id < uses.values; id += 1) {
    if (!uses.isObserved[id] || uses.from[id]! + 1 >= uses.to[id]!) continue
    change[uses.from[id]! + 1]! += 1
    change[uses.to[id]!]! -= 1
  }
  const { lastEmptySlot } = uses
  let covers = 0
  let latest = -1
  for (let slot = 0; slot <= end; slot += 1) {
    covers += change[slot]!
    if (covers === 0) latest = slot
    lastEmptySlot[slot] = latest
  }
  for (let i = 0; i < count; i += 1) {
    if (role[i] === INSERT || !isEnded[i] || value[i] !== NIL) continue
    if (lastEmptySlot[last[i]!]! < first[i]!) return illegalWithSuspects([])
  }
  return undefined
}
