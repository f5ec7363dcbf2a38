/**
 * Enumerates the certain edges of a small history (about a dozen transactions). Transitive edges, such as all pairs in
 * a session, are included to keep cycles short.
 */

import type { Edge, ExtraOrder, LevelRule, OrderProof } from '../levels/index.js'
import {
  AMBIGUOUS_WRITER,
  finalWrite,
  forEachWriterRead,
  INITIAL,
  NONE,
  type Observations,
  predicateMark,
  readAt,
  writtenBy,
} from '../observations/index.js'

export function certainEdges(
  seen: Observations,
  { order, base }: LevelRule,
  sources: ReadonlyMap<number, number>,
): Edge[] {
  const reads = readEdges(seen, sources)
  const edges = [...orderEdges(seen, order), ...reads]
  // Under read uncommitted, reads do not constrain the version order.
  if (seen.history.type === 'register' && base !== 'read-uncommitted')
    edges.push(...reads.flatMap((edge) => updateEdges(seen, edge, sources)))
  for (let key = 0; key < seen.keys.length; key += 1)
    edges.push(...chainEdges(seen, key), ...initialEdges(seen, key, sources))
  return edges
}

function orderEdges({ count, session, invoked, completed }: Observations, order: ExtraOrder): Edge[] {
  const edges: Edge[] = []
  for (let from = 0; from < count && order !== 'none'; from += 1) {
    for (let to = 0; to < count; to += 1) {
      if (from < to && session[from] === session[to]) edges.push({ type: 'so', from, to })
      else if (order === 'real-time' && completed[from]! < invoked[to]!) edges.push({ type: 'rt', from, to })
    }
  }
  return edges
}

/** Returns a read's writer: a node, `INITIAL`, or `AMBIGUOUS_WRITER` if none has been chosen. */
function sourceOf({ readWriter }: Observations, sources: ReadonlyMap<number, number>, read: number): number {
  return readWriter[read] === AMBIGUOUS_WRITER ? (sources.get(read) ?? AMBIGUOUS_WRITER) : readWriter[read]!
}

type ReadEdge = Edge & { readonly type: 'wr' }

function readEdges(seen: Observations, sources: ReadonlyMap<number, number>): ReadEdge[] {
  const edges: ReadEdge[] = []
  for (let to = 0; to < seen.count; to += 1) {
    for (let read = seen.readStart[to]!; read < seen.readStart[to + 1]!; read += 1) {
      const key = seen.readKey[read]!
      const at = readAt(seen, to, read)
      const add = (from: number): void => {
        edges.push({
          type: 'wr',
          from,
          to,
          key,
          write: finalWrite(seen, from, key),
          read: at,
          ...predicateMark(seen, at),
        })
      }
      const chosen = sources.get(read)
      if (chosen === undefined) forEachWriterRead(seen, read, add)
      else if (chosen !== INITIAL) add(chosen)
    }
  }
  return edges
}

/** Returns the edges of a read-modify-write. It must follow the version it read, since the reverse order is a cycle. */
function updateEdges(seen: Observations, edge: ReadEdge, sources: ReadonlyMap<number, number>): Edge[] {
  const { from, to, key, write, read } = edge
  if (!writtenBy(seen, to).includes(key)) return []
  const overwrite = finalWrite(seen, to, key)
  const proof = { type: 'writes-follow-reads', read } as const
  return [
    { type: 'ww', from, to, key, write, overwrite, proof },
    ...antiDependencies(seen, key, from, to, proof, sources),
  ]
}

function chainEdges(seen: Observations, key: number): Edge[] {
  const { chainStart, chain, unseenStart, unseen, longest, isContradicted } = seen
  if (isContradicted[key] === 1) return []
  const shown = Array.from(chain.subarray(chainStart[key]!, chainStart[key + 1]!))
  const hidden = Array.from(unseen.subarray(unseenStart[key]!, unseenStart[key + 1]!))
  const list = { transaction: longest.transaction[key]!, access: longest.access[key]! }
  const wasRead = list.transaction !== NONE
  const edges: Edge[] = []
  const add = (from: number, to: number, proof: OrderProof) => {
    if (from === to) return
    edges.push({
      type: 'ww',
      from,
      to,
      key,
      write: finalWrite(seen, from, key),
      overwrite: finalWrite(seen, to, key),
      proof,
    })
    edges.push(...antiDependencies(seen, key, from, to, proof))
  }
  const unseenProof: OrderProof = wasRead ? { type: 'unseen', read: list } : { type: 'unseen' }
  for (const [i, from] of shown.entries()) {
    for (const to of shown.slice(i + 1)) add(from, to, { type: 'list', read: list })
    for (const to of hidden) add(from, to, unseenProof)
  }
  return edges
}

/** Returns rw edges from the readers of `from`'s version to its overwriter `to`. */
export function antiDependencies(
  seen: Observations,
  key: number,
  from: number,
  to: number,
  proof: OrderProof,
  sources: ReadonlyMap<number, number> = NO_SOURCES,
): Edge[] {
  const edges: Edge[] = []
  for (let reader = 0; reader < seen.count; reader += 1) {
    if (reader === to) continue
    for (let read = seen.readStart[reader]!; read < seen.readStart[reader + 1]!; read += 1) {
      if (seen.readKey[read] !== key || sourceOf(seen, sources, read) !== from) continue
      edges.push({
        type: 'rw',
        from: reader,
        to,
        key,
        read: readAt(seen, reader, read),
        ...predicateMark(seen, readAt(seen, reader, read)),
        ...(from === INITIAL ? {} : { write: finalWrite(seen, from, key) }),
        overwrite: finalWrite(seen, to, key),
        proof,
      })
    }
  }
  return edges
}

const NO_SOURCES: ReadonlyMap<number, number> = new Map()

function initialEdges(seen: Observations, key: number, sources: ReadonlyMap<number, number>): Edge[] {
  return writersOf(seen, key).flatMap((to) => antiDependencies(seen, key, INITIAL, to, { type: 'initial' }, sources))
}

function writersOf(seen: Observations, key: number): number[] {
  const writers: number[] = []
  for (let node = 0; node < seen.count; node += 1) if (writtenBy(seen, node).includes(key)) writers.push(node)
  return writers
}

export function openPairs(
  seen: Observations,
): { readonly key: number; readonly first: number; readonly second: number }[] {
  const pairs = []
  for (let key = 0; key < seen.keys.length; key += 1) {
    const isList = seen.history.type === 'list-append' && seen.isContradicted[key] === 0
    const writers = isList
      ? Array.from(seen.unseen.subarray(seen.unseenStart[key]!, seen.unseenStart[key + 1]!))
      : writersOf(seen, key)
    for (const [i, first] of writers.entries())
      for (const second of writers.slice(i + 1)) pairs.push({ key, first, second })
  }
  return pairs
}
