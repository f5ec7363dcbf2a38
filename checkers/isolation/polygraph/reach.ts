/**
 * Reachability index for a DAG.
 *
 * Uses vector clocks if the nodes decompose into few chains, such as sessions. Otherwise uses bitsets, computed for as
 * many source nodes at a time as memory allows.
 */

import type { StopPoller } from '../levels/index.js'
import { type Chains, greedyChains } from './chains.js'
import { adjacencyOf, CLOSES, type EdgeList, SHOWS } from './edge-list.js'

/** Maximum size of the bitset table, in 32-bit words. */
const WORDS_MAX = 2 ** 24
const SMALL_GRAPH_NODES = 512

export class Reachability {
  /** Topological order, with `position` as its inverse. Valid after `compute` returns `true`. */
  readonly order: Int32Array
  readonly position: Int32Array
  /** Number of source partitions; see `select`. */
  parts = 1
  /** Work counter, used as a proxy for time. */
  steps = 0

  #chains: Chains | undefined
  #width = 0
  #table = new Int32Array(0)
  #first = 0
  #last = 0
  #start: Int32Array = new Int32Array(0)
  #ends: Int32Array = new Int32Array(0)

  /**
   * @param relation the paths that count. `order`: those that order their ends, along `ORDERS` and `SHOWS` edges.
   * `visibility`: those by which the last node sees the writes of the first, along `SHOWS` edges alone
   * @param known an existing chain decomposition, if any
   */
  constructor(
    private readonly nodes: number,
    private readonly edges: EdgeList,
    private readonly relation: 'order' | 'visibility',
    private readonly known: Chains | undefined,
    private readonly poller?: StopPoller,
  ) {
    this.order = new Int32Array(nodes)
    this.position = new Int32Array(nodes)
  }

  isAcyclic(): boolean {
    this.#loadEdges()
    return this.#sort()
  }

  /** Rebuilds the index from the current edges. Returns `false` on a cycle. */
  compute(): boolean {
    this.#loadEdges()
    if (!this.#sort()) return false
    this.#chooseTable()
    this.select(0)
    return true
  }

  /** Whether a possibly empty path exists. Always `false` for sources outside the selected partition. */
  reaches(from: number, to: number): boolean {
    const chains = this.#chains
    if (chains) {
      const chain = chains.chain[from]!
      return this.#table[to * this.#width + chain]! >= chains.position[from]!
    }
    if (from < this.#first || from >= this.#last) return false
    const bit = from - this.#first
    return ((this.#table[to * this.#width + (bit >> 5)]! >>> (bit & 31)) & 1) === 1
  }

  /** Fills the table for one partition of source nodes. */
  select(part: number): void {
    if (this.#chains) this.#fillClocks(this.#chains)
    else {
      this.#first = part * this.#width * 32
      this.#last = Math.min(this.nodes, this.#first + this.#width * 32)
      this.#fillBits()
    }
  }

  #loadEdges(): void {
    const { from, to, kind, count } = this.edges
    const has = this.relation === 'visibility' ? (e: number) => kind[e] === SHOWS : (e: number) => kind[e] !== CLOSES
    const { start, items: edges } = adjacencyOf(this.nodes, from, count, has)
    this.#start = start
    for (let i = 0; i < edges.length; i += 1) edges[i] = to[edges[i]!]!
    this.#ends = edges
    this.steps += edges.length
  }

  #sort(): boolean {
    const { order, nodes, position } = this
    const [start, ends] = [this.#start, this.#ends]
    const inDegree = new Int32Array(nodes)
    for (let i = 0; i < ends.length; i += 1) inDegree[ends[i]!]! += 1
    let count = 0
    for (let node = 0; node < nodes; node += 1) {
      if (inDegree[node] !== 0) continue
      order[count] = node
      count += 1
    }
    for (let i = 0; i < count; i += 1) {
      const node = order[i]!
      position[node] = i
      for (let e = start[node]!; e < start[node + 1]!; e += 1) {
        const end = ends[e]!
        inDegree[end]! -= 1
        if (inDegree[end] !== 0) continue
        order[count] = end
        count += 1
      }
    }
    return count === nodes
  }

  #chooseTable(): void {
    const { nodes } = this
    const words = (nodes + 31) >> 5
    this.#chains = undefined
    if (nodes > SMALL_GRAPH_NODES) {
      if (this.known && this.known.count <= words) this.#chains = this.known
      else {
        const greedy = greedyChains(this.order, this.#start, this.#ends)
        if (greedy.count <= words) this.#chains = greedy
      }
    }
    if (this.#chains) {
      this.#width = this.#chains.count
      this.parts = 1
    } else {
      this.#width = Math.max(1, Math.min(words, Math.floor(WORDS_MAX / Math.max(1, nodes))))
      this.parts = Math.max(1, Math.ceil(words / this.#width))
    }
    const size = nodes * this.#width
    if (this.#table.length < size) this.#table = new Int32Array(size)
  }

  #fillClocks({ chain, position, count }: Chains): void {
    const [start, ends, table] = [this.#start, this.#ends, this.#table]
    table.fill(-1, 0, this.nodes * count)
    for (const node of this.order) {
      const at = node * count
      this.poller?.step((start[node + 1]! - start[node]!) * count)
      // A node is the latest member of its own chain that reaches it.
      if (position[node]! > table[at + chain[node]!]!) table[at + chain[node]!] = position[node]!
      for (let e = start[node]!; e < start[node + 1]!; e += 1) {
        const end = ends[e]! * count
        for (let c = 0; c < count; c += 1) if (table[at + c]! > table[end + c]!) table[end + c] = table[at + c]!
      }
    }
    this.steps += ends.length * count
  }

  #fillBits(): void {
    const [start, ends, table, width, first, last] = [
      this.#start,
      this.#ends,
      this.#table,
      this.#width,
      this.#first,
      this.#last,
    ]
    table.fill(0, 0, this.nodes * width)
    for (const node of this.order) {
      const at = node * width
      this.poller?.step((start[node + 1]! - start[node]!) * width)
      if (node >= first && node < last) table[at + ((node - first) >> 5)]! |= 1 << ((node - first) & 31)
      for (let e = start[node]!; e < start[node + 1]!; e += 1) {
        const end = ends[e]! * width
        for (let w = 0; w < width; w += 1) table[end + w]! |= table[at + w]!
      }
    }
    this.steps += ends.length * width
  }
}
