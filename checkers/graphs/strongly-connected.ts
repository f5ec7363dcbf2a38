/**
 * Strongly connected components: the largest sets of nodes each of which leads to each other one. All cycles are in them.
 * Source: Tarjan, "Depth-first search and linear graph algorithms" (1972), with a stack of its own in place of recursion.
 */

/** In place of a successor: there are no more edges; or this one does not count. */
export const [NO_MORE, PASSED] = [-1, -2]

/** The node to which an edge leads: the edges of a node are asked for one after the other, from place 0 on. */
type Successor = (node: number, place: number) => number

/** What is found: the members are in `nodes`, from `start` up to `end`, in the order in which they were met. */
type Found = (nodes: Int32Array, start: number, end: number) => void

/** For graphs of up to `size` nodes; one after the other, or parts of one. */
export class StronglyConnected {
  /** The lowest node to which it leads back, by when it was met; 0 before it is met; afterwards more than any. */
  readonly #low: Int32Array
  readonly #met: Int32Array
  readonly #place: Int32Array
  readonly #path: Int32Array
  readonly #open: Int32Array

  constructor(readonly size: number) {
    this.#low = new Int32Array(size)
    this.#met = new Int32Array(size)
    this.#place = new Int32Array(size)
    this.#path = new Int32Array(size)
    this.#open = new Int32Array(size)
  }

  /**
   * All components, those of one node as well; each after all others to which it leads. O(nodes + edges).
   * @param nodes of a part that no edge that counts leaves; default: all
   */
  each(successor: Successor, found: Found, nodes?: readonly number[]): void {
    const [low, met, place, path, open] = [this.#low, this.#met, this.#place, this.#path, this.#open]
    const closed = this.size + 1
    let [count, opened] = [0, 0]
    if (nodes === undefined) low.fill(0)
    else for (const node of nodes) low[node] = 0
    const roots = nodes?.length ?? this.size
    for (let i = 0; i < roots; i += 1) {
      const root = nodes === undefined ? i : nodes[i]!
      if (low[root] !== 0) continue
      path[0] = root
      for (let depth = 1; depth > 0; ) {
        const node = path[depth - 1]!
        if (low[node] === 0) {
          count += 1
          low[node] = count
          met[node] = count
          place[node] = 0
          open[opened] = node
          opened += 1
        }
        const next = successor(node, place[node]!)
        place[node]! += 1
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
        if (low[node] !== met[node]) continue
        const end = opened
        do {
          opened -= 1
          low[open[opened]!] = closed
        } while (open[opened] !== node)
        found(open, opened, end)
      }
    }
  }
}

interface DirectedGraph {
  readonly size: number
  /** The edges of node n lead to `targets[offsets[n]]` up to `targets[offsets[n + 1]]`; below 0: nowhere. */
  readonly offsets: Int32Array
  readonly targets: Int32Array
}

/** Strongly connected components within parts of a large graph, which are looked at one after the other. */
export class ComponentSearch {
  readonly #search: StronglyConnected

  constructor(readonly graph: DirectedGraph) {
    this.#search = new StronglyConnected(graph.size)
  }

  /**
   * The components, of two nodes or more, of the part of the graph that consists of some nodes and the edges between them.
   * `region` says of each node which part it belongs to, and `part` which is meant. The others lie on no cycle.
   */
  of(nodes: readonly number[], region: Int32Array, part: number): number[][] {
    const { offsets, targets } = this.graph
    const found: number[][] = []
    this.#search.each(
      (node, place) => {
        const edge = offsets[node]! + place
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
