/**
 * Forced edges: if `reader` read a key from `to`, and another writer `from` is visible to it, `from` must precede `to`.
 * Only edges that violate the current topological order are stored.
 * Sources: Biswas & Enea (2019), section 3; AWDIT for the reduced edge sets.
 */
import { growArray } from '../../../kernel/base/integers/index.js'
import { INITIAL, type Observations } from '../observations/index.js'

export interface ForcedEdge {
  readonly from: number
  /** `INITIAL` for a read of the initial version, which nothing can precede. */
  readonly to: number
  readonly reader: number
  readonly key: number
}

/** Maximum number of edges stored when no order filters them. */
const UNFILTERED_MAX = 2_000_000

export class ForcedEdges {
  from = new Int32Array(64)
  to = new Int32Array(64)
  #reader = new Int32Array(64)
  #key = new Int32Array(64)
  length = 0
  /** The first edge into the initial version, which is a violation by itself. */
  impossible: ForcedEdge | undefined
  #rank: Int32Array | undefined

  constructor(private readonly observations: Observations) {}

  /** Sets the order whose forward edges are discarded. `undefined` keeps all edges up to `UNFILTERED_MAX`. */
  filterBy(rank: Int32Array | undefined): void {
    this.#rank = rank
  }

  /** The position of a node in the order that filters the edges. Without an order, all nodes have the same one. */
  rankOf(node: number): number {
    return this.#rank === undefined ? 0 : this.#rank[node]!
  }

  /** The lowest rank among the versions that a node read. A writer below it already precedes them all, so it forces no edge. */
  earliestVersionRead(reader: number): number {
    const { readStart, readWriter } = this.observations
    let earliest = Number.POSITIVE_INFINITY
    for (let read = readStart[reader]!; read < readStart[reader + 1]!; read += 1)
      earliest = Math.min(earliest, readWriter[read]! < 0 ? 0 : this.rankOf(readWriter[read]!))
    return earliest
  }

  offer(from: number, to: number, reader: number, key: number): void {
    // An optional transaction may have aborted, so it forces nothing.
    if (from === to || this.observations.isOptional[from] === 1) return
    if (to === INITIAL) {
      this.impossible ??= { from, to, reader, key }
      return
    }
    const rank = this.#rank
    if (rank === undefined ? this.length > UNFILTERED_MAX : rank[from]! < rank[to]!) return
    if (this.length === this.from.length) this.#grow()
    this.from[this.length] = from
    this.to[this.length] = to
    this.#reader[this.length] = reader
    this.#key[this.length] = key
    this.length += 1
  }

  at(index: number): ForcedEdge {
    return {
      from: this.from[index]!,
      to: this.to[index]!,
      reader: this.#reader[index]!,
      key: this.#key[index]!,
    }
  }

  #grow(): void {
    const length = 2 * this.length
    this.from = growArray(this.from, length)
    this.to = growArray(this.to, length)
    this.#reader = growArray(this.#reader, length)
    this.#key = growArray(this.#key, length)
  }
}
