/**
 * Tracks `CLOSES` edges, which must not form a cycle with a path of `SHOWS` edges. Such paths follow the topological
 * order, so only edges that point backward in it need checking.
 */

import { growArray, Int32Vector } from '../../../kernel/base/integers/index.js'
import type { EdgeList } from '../polygraph/index.js'
import { type DynamicGraph, NO_EDGE } from './dynamic-graph.js'

const REORDERS_MAX = 2

export class ClosingEdges {
  /** Heads of the linked lists of active edges, by source (`#headTo`: by target). */
  readonly #headFrom: Int32Array
  readonly #headTo: Int32Array
  #nextFrom = new Int32Array(0)
  #nextTo = new Int32Array(0)
  #isActive = new Uint8Array(0)
  /** All backward edges, plus stale entries that are removed lazily. */
  readonly #backward = new Int32Vector()
  #isListed = new Uint8Array(0)
  /** Reordering attempts per edge. Capped because conflicting edges would oscillate. */
  #reorders = new Uint8Array(0)

  constructor(
    nodes: number,
    private readonly edges: EdgeList,
    private readonly graph: DynamicGraph,
  ) {
    this.#headFrom = new Int32Array(nodes).fill(NO_EDGE)
    this.#headTo = new Int32Array(nodes).fill(NO_EDGE)
  }

  /** Activates an edge and returns the path that it closes, if any. */
  add(edge: number): number[] | undefined {
    if (edge >= this.#isActive.length) this.#reserve(2 * this.edges.count)
    const [from, to] = [this.edges.from[edge]!, this.edges.to[edge]!]
    this.#nextFrom[edge] = this.#headFrom[from]!
    this.#headFrom[from] = edge
    this.#nextTo[edge] = this.#headTo[to]!
    this.#headTo[to] = edge
    this.#isActive[edge] = 1
    this.#reorders[edge] = 0
    const path = this.graph.path(to, from, true)
    if (path === undefined) this.#reorder(edge)
    else this.#list(edge)
    return path
  }

  #reorder(edge: number): void {
    if (this.graph.prefer(this.edges.from[edge]!, this.edges.to[edge]!)) this.recheckMoved(this.graph.reordered)
    else this.#list(edge)
  }

  reorderAll(): void {
    for (const edge of this.backwardEdges().slice()) {
      if (this.#reorders[edge]! >= REORDERS_MAX || !this.#isBackward(edge)) continue
      this.#reorders[edge]! += 1
      this.#reorder(edge)
    }
  }

  #reserve(edges: number): void {
    this.#nextFrom = growArray(this.#nextFrom, edges)
    this.#nextTo = growArray(this.#nextTo, edges)
    this.#isActive = growArray(this.#isActive, edges)
    this.#isListed = growArray(this.#isListed, edges)
    this.#reorders = growArray(this.#reorders, edges)
  }

  /** Deactivates an edge, which must be the most recently added. */
  remove(edge: number): void {
    this.#headFrom[this.edges.from[edge]!] = this.#nextFrom[edge]!
    this.#headTo[this.edges.to[edge]!] = this.#nextTo[edge]!
    this.#isActive[edge] = 0
  }

  /** Rechecks the edges of nodes that moved in the topological order. */
  recheckMoved(nodes: Int32Array): void {
    for (const node of nodes) {
      for (let edge = this.#headFrom[node]!; edge !== NO_EDGE; edge = this.#nextFrom[edge]!) this.#list(edge)
      for (let edge = this.#headTo[node]!; edge !== NO_EDGE; edge = this.#nextTo[edge]!) this.#list(edge)
    }
  }

  #isBackward(edge: number): boolean {
    const { rank } = this.graph
    return rank[this.edges.to[edge]!]! < rank[this.edges.from[edge]!]!
  }

  #list(edge: number): void {
    if (this.#isListed[edge] === 1 || !this.#isBackward(edge)) return
    this.#isListed[edge] = 1
    this.#backward.push(edge)
  }

  /** Returns the active backward edges. A path that closes one stays between its endpoints. */
  backwardEdges(): Int32Array {
    const backward = this.#backward
    for (let i = 0; i < backward.length;) if (this.#retain(i)) i += 1
    return backward.values.subarray(0, backward.length)
  }

  /** Whether entry `i` is still an active backward edge. Swap-removes it if not. */
  #retain(i: number): boolean {
    const backward = this.#backward
    const edge = backward.values[i]!
    if (this.#isActive[edge] === 1 && this.#isBackward(edge)) return true
    this.#isListed[edge] = 0
    backward.length -= 1
    backward.values[i] = backward.values[backward.length]!
    return false
  }

  /** Finds an edge that the new `SHOWS` edge closes, with the closing path. */
  closedOver(shown: number): { readonly edge: number; readonly path: number[] } | undefined {
    const { from, to } = this.edges
    const { rank } = this.graph
    const backward = this.#backward
    const [begin, end] = [rank[from[shown]!]!, rank[to[shown]!]!]
    for (let i = 0; i < backward.length;) {
      if (!this.#retain(i)) continue
      const edge = backward.values[i]!
      i += 1
      if (rank[to[edge]!]! > begin || rank[from[edge]!]! < end) continue
      const path = this.graph.path(to[edge]!, from[edge]!, true)
      if (path !== undefined) return { edge, path }
    }
    return undefined
  }
}
