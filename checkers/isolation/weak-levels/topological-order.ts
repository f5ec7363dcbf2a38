/** Topological sort of the transactions. */

import { accumulate } from '../../../kernel/base/integers/index.js'
import { NO_MORE } from '../../graphs/index.js'
import type { Observations } from '../observations/index.js'
import type { Precedence } from './precedence.js'

export interface TopologicalOrder {
  readonly nodes: Int32Array
  readonly rank: Int32Array
}

const [UNSEEN, OPEN, PLACED] = [0, 1, 2]

/**
 * Iterative DFS that places each node in `estimatedOrder` order, or just before its first dependant. Returns `undefined` on a
 * cycle. O(nodes + edges).
 */
export function topologicalOrder(
  estimatedOrder: Int32Array,
  first: Precedence,
  second: Precedence,
): TopologicalOrder | undefined {
  const count = estimatedOrder.length
  const state = new Uint8Array(count)
  // Number of predecessors visited, per node on the stack.
  const cursor = new Int32Array(count)
  const stack = new Int32Array(count)
  const nodes = new Int32Array(count)
  const rank = new Int32Array(count)
  let placed = 0
  for (const root of estimatedOrder) {
    if (state[root] !== UNSEEN) continue
    state[root] = OPEN
    stack[0] = root
    for (let depth = 1; depth > 0;) {
      const node = stack[depth - 1]!
      const before = predecessorAt(first, second, node, cursor[node]!)
      cursor[node]! += 1
      if (before === NONE_LEFT) {
        state[node] = PLACED
        rank[node] = placed
        nodes[placed] = node
        placed += 1
        depth -= 1
      } else if (state[before] === OPEN) return undefined
      else if (state[before] === UNSEEN) {
        state[before] = OPEN
        stack[depth] = before
        depth += 1
      }
    }
  }
  return { nodes, rank }
}

const NONE_LEFT = NO_MORE

/** Indexes into the concatenation of a node's two predecessor lists. */
export function predecessorAt(first: Precedence, second: Precedence, node: number, position: number): number {
  const at = first.start[node]! + position
  const beyond = at - first.start[node + 1]!
  if (beyond < 0) return first.before[at]!
  const other = second.start[node]! + beyond
  return other < second.start[node + 1]! ? second.before[other]! : NONE_LEFT
}

/**
 * Estimates the execution order: history order with real time, otherwise sessions interleaved in proportion to their
 * lengths. Affects only speed.
 */
export function estimateExecutionOrder({ count, session, sessions, invoked }: Observations): Int32Array {
  const estimatedOrder = new Int32Array(count)
  if (invoked.length > 0) return estimatedOrder.map((_, node) => node)
  const lengths = new Int32Array(sessions)
  for (let node = 0; node < count; node += 1) lengths[session[node]!]! += 1
  const done = new Int32Array(sessions)
  const slot = new Int32Array(count)
  const start = new Int32Array(count + 1)
  for (let node = 0; node < count; node += 1) {
    const of = session[node]!
    slot[node] = Math.floor(((done[of]! + 0.5) / lengths[of]!) * count)
    done[of]! += 1
    start[slot[node]! + 1]! += 1
  }
  accumulate(start)
  for (let node = 0; node < count; node += 1) {
    estimatedOrder[start[slot[node]!]!] = node
    start[slot[node]!]! += 1
  }
  return estimatedOrder
}
