/** Predecessor lists of the observed edges: session order, reads-from and list order. */
import { groupItems } from '../../../kernel/base/integers/index.js'
import { forEachWriterRead, type Observations } from '../observations/index.js'

/** CSR predecessor lists: a node's predecessors are in `before` at [start[node], start[node + 1]). */
export interface Precedence {
  readonly start: Int32Array
  readonly before: Int32Array
}

interface EdgeKinds {
  readonly sessions: boolean
  readonly reads: boolean
  readonly lists: boolean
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
  const { sessions, reads, lists } = kinds
  const { count, sessionBefore, readStart, readWriter } = observations
  for (let node = 0; node < count; node += 1) {
    if (sessions && sessionBefore[node]! >= 0) visit(sessionBefore[node]!, node)
    if (!reads) continue
    let last = -1
    const visitWriter = (writer: number): void => {
      if (writer >= 0 && writer !== last) visit(writer, node)
      last = writer
    }
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      // With the order of the lists, the edges from the writers of earlier elements follow by transitivity.
      if (lists) visitWriter(readWriter[read]!)
      else forEachWriterRead(observations, read, visitWriter)
    }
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
