/** Strongly connected components of dependencies, where only some kinds of edges count. */
import { NO_MORE, PASSED, StronglyConnected } from '../../graphs/index.js'
import { NONE } from '../observations/index.js'
import { ON, RW, type TransactionGraph } from './graph.js'

export interface Components {
  /** The number of the component of each state, or `NONE` for a state on no cycle. */
  readonly of: Int32Array
  readonly count: number
  /** A state reaches only states of which this number is not greater than its own; it is equal within a component. */
  readonly rank: Int32Array
}

/**
 * Only edges of `kinds` count (and those that lead on from stand-ins). O(states + edges).
 * @param layers 1: states are the nodes. 2: each node is twice there, as `2 * node` and, right after an rw-edge, as
 *   `2 * node + 1`, from which no rw-edge leads on: cycles are those without adjacent rw-edges
 */
export function components(graph: TransactionGraph, kinds: number, layers: 1 | 2): Components {
  const { start, to, kind, count } = graph
  const states = graph.size * layers
  const mask = kinds | ON
  const of = new Int32Array(states).fill(NONE)
  const rank = new Int32Array(states)
  let [found, ranks] = [0, 0]

  function successor(node: number, place: number): number {
    const edge = start[node]! + place
    if (edge >= start[node + 1]!) return NO_MORE
    return (kind[edge]! & mask) === 0 ? PASSED : to[edge]!
  }

  function layered(state: number, place: number): number {
    const next = successor(state >> 1, place)
    if (next < 0) return next
    if (state >> 1 >= count) return 2 * next + (state & 1)
    if (kind[start[state >> 1]! + place] !== RW) return 2 * next
    return (state & 1) === 1 ? PASSED : 2 * next + 1
  }

  new StronglyConnected(states).each(layers === 1 ? successor : layered, (members, from, end) => {
    const isCycle = end - from > 1
    for (let i = from; i < end; i += 1) {
      rank[members[i]!] = ranks
      if (isCycle) of[members[i]!] = found
    }
    ranks += 1
    if (isCycle) found += 1
  })
  return { of, count: found, rank }
}
