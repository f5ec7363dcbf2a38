/**
 * Strongly connected components, computed with an explicit stack instead of recursion.
 * Source: Tarjan, "Depth-first search and linear graph algorithms" (1972).
 */

/** Successor sentinels: end of the node's edges, and an edge to skip. */
export const [NO_MORE, PASSED] = [-1, -2]

/** Returns the target of a node's edge. Called with consecutive indices from 0. */
type Successor = (node: number, edgeIndex: number) => number

/** Receives a component as the range [start, end) of `nodes`, in discovery order. */
type ComponentVisitor = (nodes: Int32Array, start: number, end: number) => void

/** Reusable search state for graphs or subgraphs of up to `size` nodes. */
export class StronglyConnected {
  /** Lowlink per node: 0 if unvisited, `size + 1` once its component is complete. */
  readonly #low: Int32Array
  readonly #preorder: Int32Array
  readonly #edgeIndex: Int32Array
  readonly #path: Int32Array
  readonly #stack: Int32Array

  constructor(readonly size: number) {
    this.#low = new Int32Array(size)
    this.#preorder = new Int32Array(size)
    this.#edgeIndex = new Int32Array(size)
    this.#path = new Int32Array(size)
    this.#stack = new Int32Array(size)
  }

  /**
   * Visits all components, including singletons, in reverse topological order. O(nodes + edges).
   * @param nodes a subset closed under `successor`. Default: all nodes
   */
  each(successor: Successor, found: ComponentVisitor, nodes?: readonly number[]): void {
    const [low, preorder, edgeIndex, path, stack] = [
      this.#low,
      this.#preorder,
      this.#edgeIndex,
      this.#path,
      this.#stack,
    ]
    const closed = this.size + 1
    let [count, stackSize] = [0, 0]
    if (nodes === undefined) low.fill(0)
    else for (const node of nodes) low[node] = 0
    const roots = nodes?.length ?? this.size
    for (let i = 0; i < roots; i += 1) {
      const root = nodes === undefined ? i : nodes[i]!
      if (low[root] !== 0) continue
      path[0] = root
      for (let depth = 1; depth > 0;) {
        const node = path[depth - 1]!
        if (low[node] === 0) {
          count += 1
          low[node] = count
          preorder[node] = count
          edgeIndex[node] = 0
          stack[stackSize] = node
          stackSize += 1
        }
        const next = successor(node, edgeIndex[node]!)
        edgeIndex[node]! += 1
        if (next >= 0) {
          if (low[next] === 0) {
            path[depth] = next
            depth += 1
          } else if (low[next]! < low[node]!) low[node] = low[next]!
          continue
        }
        if (next !== NO_MORE) continue
        depth -= 1
        if (depth > 0 && low[node]! < low[path[depth - 1]!]!) low[path[depth - 1]!] = low[node]!
        if (low[node] !== preorder[node]) continue
        const end = stackSize
        do {
          stackSize -= 1
          low[stack[stackSize]!] = closed
        } while (stack[stackSize] !== node)
        found(stack, stackSize, end)
      }
    }
  }
}

interface DirectedGraph {
  readonly size: number
  /** CSR offsets: node n's targets are at [offsets[n], offsets[n + 1]). Negative targets are ignored. */
  readonly offsets: Int32Array
  readonly targets: Int32Array
}

export class ComponentSearch {
  readonly #search: StronglyConnected

  constructor(readonly graph: DirectedGraph) {
    this.#search = new StronglyConnected(graph.size)
  }

  /**
   * Returns the components with at least two nodes in the subgraph induced by `nodes`, which must be the nodes whose
   * `region` equals `part`.
   */
  of(nodes: readonly number[], region: Int32Array, part: number): number[][] {
    const { offsets, targets } = this.graph
    const found: number[][] = []
    this.#search.each(
      (node, edgeIndex) => {
        const edge = offsets[node]! + edgeIndex
        if (edge >= offsets[node + 1]!) return NO_MORE
        const target = targets[edge]!
        return target < 0 || region[target] !== part ? PASSED : target
      },
      (members, start, end) => {
        if (end - start > 1) found.push(Array.from(members.subarray(start, end)).reverse())
      },
      nodes,
    )
    return found
  }
}
