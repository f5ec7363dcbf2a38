/** Extracts a refutation's core: the transactions on a short cycle and the witnesses of its edges. */
import { forEachWriterRead, type Observations } from '../observations/index.js'
import type { InferenceContext } from './context.js'
import type { ForcedEdge } from './forced.js'
import { type PrecedenceGraph, shortPrecedenceCycle } from './short-cycle.js'

/** Returns the sorted core for an edge into the initial version. */
export function nodesOf(context: InferenceContext, impossible: ForcedEdge): readonly number[] {
  const nodes = new Set<number>()
  addVisibilityWitness(context, nodes, impossible)
  return ascending(withObservers(context.observations, nodes))
}

/** Returns the sorted core for a cycle in the graph. */
export function sufficientNodes(context: InferenceContext, graph: PrecedenceGraph): readonly number[] {
  const { forced, observations } = graph
  const nodes = new Set<number>()
  const links = shortPrecedenceCycle(graph)
  for (const { from } of links) nodes.add(from)
  for (const link of links) if (link.type === 'forced') addVisibilityWitness(context, nodes, forced.at(link.edge))
  // List witnesses come last, so that they can reuse readers already in the core.
  for (const link of links) if (link.type === 'shown') addListWitness(observations, nodes, link)
  return ascending(withObservers(observations, nodes))
}

const ascending = (nodes: ReadonlySet<number>) => [...nodes].sort((a, b) => a - b)

function addVisibilityWitness(
  { observations, bySession }: InferenceContext,
  nodes: Set<number>,
  { from, to, reader }: ForcedEdge,
): void {
  if (to >= 0) nodes.add(to)
  for (const node of visibilityPath(observations, bySession, from, reader)) nodes.add(node)
}

/**
 * Returns a shortest visibility path from writer to reader, inclusive. Any distance within a session is one BFS step.
 */
function visibilityPath(observations: Observations, bySession: boolean, writer: number, reader: number): number[] {
  const { count, sessionBefore, readStart } = observations
  const next = new Map([[reader, reader]])
  const queue = [reader]
  // Marks nodes whose session predecessors have already been scanned.
  const isScanned = new Uint8Array(count)
  for (const node of queue) {
    if (node === writer) break
    const reach = (before: number) => {
      if (before < 0 || next.has(before)) return
      next.set(before, node)
      queue.push(before)
    }
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1)
      forEachWriterRead(observations, read, reach)
    if (!bySession) continue
    for (let before = sessionBefore[node]!; before >= 0 && isScanned[before] === 0; before = sessionBefore[before]!) {
      isScanned[before] = 1
      reach(before)
    }
  }
  const path = [writer]
  for (let node = writer; node !== reader; path.push(node)) node = next.get(node)!
  return path
}

/** Adds a reader of each indeterminate transaction, to prove that it committed. */
function withObservers(observations: Observations, nodes: Set<number>): ReadonlySet<number> {
  const { history, transactionOf, count, readStart, readWriter, chainStart, chain } = observations
  for (const node of [...nodes]) {
    if (history.transactions[transactionOf[node]!]!.status === 'committed') continue
    const readers: number[] = []
    for (let reader = 0; reader < count; reader += 1)
      if (readWriter.subarray(readStart[reader], readStart[reader + 1]).includes(node)) readers.push(reader)
    if (readers.some((reader) => nodes.has(reader))) continue
    if (readers.length > 0) nodes.add(readers[0]!)
    else {
      const position = chain.indexOf(node)
      const key = chainStart.findLastIndex((start) => start <= position)
      addListWitness(observations, nodes, { key, position })
    }
  }
  return nodes
}

/**
 * Adds a reader, and its writer, whose list is long enough to prove the edge. An unobserved append follows every
 * observed one, so only the earlier append then needs a witness.
 */
function addListWitness(
  { chainStart, chain, count, readStart, readKey, readWriter, longest, nodeOf }: Observations,
  nodes: Set<number>,
  { key, position, later = position }: { readonly key: number; readonly position: number; readonly later?: number },
): void {
  const end = chainStart[key + 1]!
  const positionOf = new Map<number, number>()
  for (let at = later; at < end; at += 1) positionOf.set(chain[at]!, at)
  let best: { readonly reader: number; readonly writer: number; readonly more: number; readonly at: number } | undefined
  for (let reader = 0; reader < count; reader += 1) {
    for (let read = readStart[reader]!; read < readStart[reader + 1]!; read += 1) {
      const writer = readWriter[read]!
      const at = readKey[read] === key ? positionOf.get(writer) : undefined
      if (at === undefined) continue
      const more = (nodes.has(reader) ? 0 : 1) + (nodes.has(writer) ? 0 : 1)
      if (best === undefined || more < best.more || (more === best.more && at < best.at))
        best = { reader, writer, more, at }
    }
  }
  // Only a flawed read proves the edge; fall back to the longest list.
  best ??= { reader: nodeOf[longest.transaction[key]!]!, writer: chain[end - 1]!, more: 2, at: end }
  nodes.add(best.reader)
  nodes.add(best.writer)
}
