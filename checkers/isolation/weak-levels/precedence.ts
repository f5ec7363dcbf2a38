/** Predecessor lists of the observed edges: session order, reads-from and list order. */
import { groupItems } from '../../../kernel/base/integers/index.js'
import { forEachWriterRead, NONE, type Observations } from '../observations/index.js'

/** CSR predecessor lists: a node's predecessors are in `before` at [start[node], start[node + 1]). */
export interface Precedence {
  readonly start: Int32Array
  readonly before: Int32Array
}

interface EdgeKinds {
  readonly sessions: boolean
  readonly reads: boolean
  readonly lists: boolean
  /**
   * Adds wr edges from the writers of a list's earlier elements, back to the first for which this is true. Default: only
   * the writer of the last element has one, which is enough for an order that also follows the lists.
   */
  readonly isTooEarly?: (writer: number, reader: number) => boolean
}

export function precedenceOf(observations: Observations, kinds: EdgeKinds): Precedence {
  const { start, items } = groupItems(observations.count, (put) =>
    forEachEdge(observations, kinds, (from, to) => put(to, from)),
  )
  return { start, before: items }
}

export function precedenceFrom(count: number, from: Int32Array, to: Int32Array, length: number): Precedence {
  const { start, items } = groupItems(count, (put) => {
    for (let i = 0; i < length; i += 1) put(to[i]!, from[i]!)
  })
  return { start, before: items }
}

function forEachEdge(observations: Observations, kinds: EdgeKinds, visit: (from: number, to: number) => void): void {
  const { sessions, reads, lists, isTooEarly = () => true } = kinds
  const { count, sessionBefore, readStart } = observations
  let [node, last] = [0, NONE]
  const endsWalk = (writer: number): boolean => isTooEarly(writer, node)
  const visitWriter = (writer: number): void => {
    if (writer !== last) visit(writer, node)
    last = writer
  }
  for (; node < count; node += 1) {
    if (sessions && sessionBefore[node]! >= 0) visit(sessionBefore[node]!, node)
    if (!reads) continue
    last = NONE
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1)
      forEachWriterRead(observations, read, visitWriter, endsWalk)
  }
  if (!lists) return
  const { chainStart, chain, unseenStart, unseen, isContradicted } = observations
  for (let key = 0; key + 1 < chainStart.length; key += 1) {
    const [from, to] = [chainStart[key]!, chainStart[key + 1]!]
    if (from === to || isContradicted[key] === 1) continue
    for (let at = from + 1; at < to; at += 1) visit(chain[at - 1]!, chain[at]!)
    const last = chain[to - 1]!
    for (let at = unseenStart[key]!; at < unseenStart[key + 1]!; at += 1)
      if (unseen[at] !== last) visit(last, unseen[at]!)
  }
}
