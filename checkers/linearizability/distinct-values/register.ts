/**
 * Linearizability of registers with distinct written values.
 * Source: Gibbons & Korach, "Testing shared memories" (1997), section 4.
 *
 * A value's cluster is its write and its reads. If the cluster's first return precedes its last invocation, the
 * register certainly holds the value between them (a forward zone). Otherwise the whole cluster can take effect at any
 * instant between the last invocation and the first return (a backward zone). A linearization exists if and only if no
 * two forward zones overlap and no backward zone lies inside a forward zone.
 *
 * Our extension: an indeterminate write lasts forever if its value was read, and is dropped otherwise.
 */
import { INSERT, illegalWithSuspects, LEGAL, type Legality, NIL, type OperationColumns } from './columns.js'
import { isRegisterOrder } from './replay.js'

/** Returns `undefined` if a value is written twice, the initial value is written, or the replay fails. O(operations). */
export function judgeRegister(columns: OperationColumns): Legality | undefined {
  const { count, role, value, first, last, isEnded, end, initial } = columns
  // Reserve an extra id for nil.
  const values = columns.values + 1
  const nil = values - 1
  const blame = (ids: readonly number[]): Legality => illegalWithSuspects(ids.map((id) => (id === nil ? NIL : id)))
  const start = new Int32Array(values).fill(end + 1)
  const stop = new Int32Array(values).fill(-1)
  const writeFirst = new Int32Array(values).fill(-1)
  const hasRead = new Uint8Array(values)
  const readLast = new Int32Array(values).fill(end + 1)
  const isLost = new Uint8Array(values)
  const observe = (id: number, from: number, to: number) => {
    if (to < start[id]!) start[id] = to
    if (from > stop[id]!) stop[id] = from
  }
  const origin = initial === NIL ? nil : initial
  writeFirst[origin] = 0
  observe(origin, 0, 0)
  for (let i = 0; i < count; i += 1) {
    const id = value[i] === NIL ? nil : value[i]!
    observe(id, first[i]!, last[i]!)
    if (role[i] !== INSERT) {
      hasRead[id] = 1
      if (last[i]! < readLast[id]!) readLast[id] = last[i]!
    } else {
      if (writeFirst[id] !== -1) return undefined
      writeFirst[id] = first[i]!
      isLost[id] = 1 - isEnded[i]!
    }
  }
  const forward = new Int32Array(end + 2).fill(-1)
  for (let id = 0; id < values; id += 1) {
    if (hasRead[id] && (writeFirst[id] === -1 || readLast[id]! < writeFirst[id]!)) return blame([id])
    const isAbsent = writeFirst[id] === -1 || (isLost[id] && !hasRead[id])
    if (isAbsent) start[id] = -1
    else if (start[id]! < stop[id]!) {
      const other = forward[start[id]!]!
      if (other !== -1) return blame([other, id])
      forward[start[id]!] = id
    }
  }
  const both = findOverlappingZones(forward, start, stop)
  if (both) return blame(both)
  return isRegisterOrder(columns, orderOfClusters(columns, start, stop)) ? LEGAL : undefined
}

/**
 * Orders the clusters by the midpoints of their zones, each with its write first. Cluster `a` must precede `b` if
 * `start[a] < stop[b]`. The converse is then false in a legal history, so `stop[a] <= start[b]`, and `a` has the smaller sum.
 */
function orderOfClusters(
  { count, role, value, end }: OperationColumns,
  start: Int32Array,
  stop: Int32Array,
): Int32Array {
  const nil = start.length - 1
  // Linked lists sort in fewer passes than `groupItems`, which matters because the verdict itself takes so few.
  const writes = new Int32Array(start.length).fill(-1)
  const [firstRead, nextRead] = [new Int32Array(start.length).fill(-1), new Int32Array(count)]
  for (let i = count - 1; i >= 0; i -= 1) {
    const id = value[i] === NIL ? nil : value[i]!
    if (role[i] === INSERT) writes[id] = i
    else {
      nextRead[i] = firstRead[id]!
      firstRead[id] = i
    }
  }
  const [firstWithSum, nextWithSum] = [new Int32Array(2 * end + 1).fill(-1), new Int32Array(start.length)]
  for (let id = 0; id <= nil; id += 1) {
    if (start[id] === -1) continue
    const sum = start[id]! + stop[id]!
    nextWithSum[id] = firstWithSum[sum]!
    firstWithSum[sum] = id
  }
  const order = new Int32Array(count)
  let length = 0
  for (let sum = 0; sum < firstWithSum.length; sum += 1) {
    for (let id = firstWithSum[sum]!; id !== -1; id = nextWithSum[id]!) {
      if (writes[id] !== -1) order[length++] = writes[id]!
      for (let read = firstRead[id]!; read !== -1; read = nextRead[read]!) order[length++] = read
    }
  }
  return order.subarray(0, length)
}

/** Finds two values with overlapping forward zones, or a backward zone inside a forward zone. */
function findOverlappingZones(forward: Int32Array, start: Int32Array, stop: Int32Array): readonly number[] | undefined {
  /** For each slot, the latest value that is certainly present from an earlier slot. */
  const before = new Int32Array(forward.length)
  let latest = -1
  for (let slot = 0; slot < forward.length; slot += 1) {
    before[slot] = latest
    const id = forward[slot]!
    if (id === -1) continue
    if (latest !== -1 && slot < stop[latest]!) return [latest, id]
    latest = id
  }
  for (let id = 0; id < start.length; id += 1) {
    if (start[id] === -1 || start[id]! < stop[id]!) continue
    const around = before[stop[id]!]!
    if (around !== -1 && start[id]! < stop[around]!) return [around, id]
  }
  return undefined
}

/** The operations that define a value's zone: the write, the first to return and the last to be invoked. */
export function boundsOfZone({ role, last }: OperationColumns, cluster: readonly number[]): readonly number[] {
  const earliest = cluster.reduce((best, i) => (last[i]! < last[best]! ? i : best), cluster[0] ?? 0)
  return cluster.filter((i) => role[i] === INSERT || i === earliest || i === cluster.at(-1))
}
