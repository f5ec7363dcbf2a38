/**
 * Builds the graph of certain dependencies, whose cycles are anomalies.
 *
 * For lists, the longest read orders the appends, and unobserved appends follow the last observed one. For registers,
 * the initial version comes first, and user assumptions supply any further order. A reader follows its writer and
 * precedes the next version's writer. Session and real-time edges are included. Optional transactions are omitted.
 *
 * To stay linear, the graph has a wr edge only from the writer of a list's last element. Those of the other elements
 * reach the reader along ww edges, which `contract.ts` folds into one wr edge.
 */
import { INITIAL, NEVER, NONE, type Observations, readsByKey, writersByKey } from '../observations/index.js'
import { addRealTime, DependencyEdges, fanOut, RW, SO, type TransactionGraph, WR, WW, WW_DISPUTED } from './graph.js'
import type { VersionOrders } from './versions.js'

/** @param versions register version orders derived from user assumptions */
export function dependencies(observations: Observations, versions: VersionOrders): TransactionGraph {
  const { count, invoked, completed } = observations
  const edges = new DependencyEdges(count)
  if (observations.history.type === 'list-append') addLists(edges, observations)
  else addRegisters(edges, observations, versions)
  addReads(edges, observations)
  addSessions(edges, observations)
  if (invoked.length > 0) addRealTime(edges, invoked, completed, NEVER)
  return edges.graph()
}

function addReads(edges: DependencyEdges, { count, readStart, readKey, readWriter }: Observations): void {
  for (let reader = 0; reader < count; reader += 1) {
    for (let read = readStart[reader]!; read < readStart[reader + 1]!; read += 1) {
      // An unambiguous writer is never optional.
      if (readWriter[read]! >= 0) edges.add(readWriter[read]!, reader, WR, readKey[read]!)
    }
  }
}

function addSessions(edges: DependencyEdges, { count, sessionBefore, isOptional }: Observations): void {
  for (let node = 0; node < count; node += 1) {
    if (isOptional[node] === 1) continue
    let before = sessionBefore[node]!
    while (before !== NONE && isOptional[before] === 1) before = sessionBefore[before]!
    if (before !== NONE) edges.add(before, node, SO)
  }
}

function addLists(edges: DependencyEdges, observations: Observations): void {
  const { keys, chainStart, chain, unseenStart, unseen, isContradicted, readChainEnd } = observations
  const reads = readsByKey(observations)
  // Reused per key: each node's index among the unseen appenders.
  const unseenPosition = new Map<number, number>()
  for (let key = 0; key < keys.length; key += 1) {
    const [first, end] = [chainStart[key]!, chainStart[key + 1]!]
    const ww = isContradicted[key] === 1 ? WW_DISPUTED : WW
    for (let at = first; at + 1 < end; at += 1) edges.add(chain[at]!, chain[at + 1]!, ww, key)
    const rest = unseen.subarray(unseenStart[key]!, unseenStart[key + 1]!)
    // An append that the longest list lacks may be in a list that contradicts it, so it need not have come later.
    const isRestLater = isContradicted[key] === 0
    const beforeRest: [number, number][] = end > first && isRestLater ? [[chain[end - 1]!, WW]] : []
    for (let i = reads.start[key]!; i < reads.start[key + 1]!; i += 1) {
      const [reader, next] = [reads.reader[i]!, readChainEnd[reads.read[i]!]!]
      if (next === NONE) continue
      if (next === end) beforeRest.push([reader, RW])
      else if (chain[next] !== reader) edges.add(reader, chain[next]!, RW, key)
    }
    if (rest.length === 0 || beforeRest.length === 0) continue
    unseenPosition.clear()
    for (const [position, node] of rest.entries()) unseenPosition.set(node, position)
    fanOut(edges, beforeRest, rest, key, (node) => unseenPosition.get(node))
  }
}

function addRegisters(edges: DependencyEdges, observations: Observations, versions: VersionOrders): void {
  const { keys, readWriter } = observations
  const [reads, writes] = [readsByKey(observations), writersByKey(observations)]
  const position = new Map<number, number>()
  const readersOf = new Map<number, number[]>()
  for (let key = 0; key < keys.length; key += 1) {
    const writers = writes.items.subarray(writes.start[key]!, writes.start[key + 1]!)
    if (writers.length === 0) continue
    const initially: [number, number][] = []
    readersOf.clear()
    for (let i = reads.start[key]!; i < reads.start[key + 1]!; i += 1) {
      const [reader, writer] = [reads.reader[i]!, readWriter[reads.read[i]!]!]
      if (writer === INITIAL) initially.push([reader, RW])
      else if (writer >= 0) {
        const readers = readersOf.get(writer)
        if (readers === undefined) readersOf.set(writer, [reader])
        else readers.push(reader)
      }
    }
    if (initially.length > 0) {
      position.clear()
      for (const [i, node] of writers.entries()) position.set(node, i)
      fanOut(edges, initially, writers, key, (node) => position.get(node))
    }
    versions.each(key, (earlier, later) => {
      if (earlier === INITIAL) return
      edges.add(earlier, later, WW, key)
      for (const reader of readersOf.get(earlier) ?? []) if (reader !== later) edges.add(reader, later, RW, key)
    })
  }
}
