/**
 * Computes the causal past of suspect reads by propagating bitsets of 256 writers along the topological order, from the
 * first writer to the last suspect reader. These spans are short if the order is close to the real execution. O(nodes ·
 * edges / 32) in the worst case.
 */

import type { InferenceContext } from './context.js'
import type { ForcedEdges } from './forced.js'
import type { Precedence } from './precedence.js'
import { type Batch, type FlowSources, WORDS } from './sources.js'
import type { Suspects } from './suspects.js'
import type { TopologicalOrder } from './topological-order.js'

export function flowCost(
  { observations }: InferenceContext,
  visible: Precedence,
  suspects: Suspects,
  { batches }: FlowSources,
): number {
  let [spans, pairs] = [0, 0]
  for (const { ranks, end } of batches.flat()) spans += end - ranks[0]! + 1
  for (let i = 0; i < suspects.length; i += 1) pairs += suspects.high[i]! - suspects.low[i]!
  return (spans * WORDS * (visible.before.length + observations.count)) / observations.count + pairs
}

export class VisibilityFlow {
  /** One bitset of `WORDS` words per node in the span; valid only where `#isKnown` is 1. */
  #rows = new Int32Array(0)
  #isKnown = new Uint8Array(0)
  readonly #covered = new Int32Array(WORDS)
  readonly #bitOf: Int32Array
  /** Index of each suspect's first unchecked writer. */
  readonly #next: Int32Array
  /** Bitmask of the span classes of each suspect's writers. */
  readonly #lengths: Int32Array
  #length = 0
  /** First suspect that the remaining batches of this span class can affect. */
  #firstSuspect = 0

  constructor(
    private readonly context: InferenceContext,
    private readonly visible: Precedence,
    private readonly forced: ForcedEdges,
    private readonly sequence: TopologicalOrder,
    private readonly suspects: Suspects,
    private readonly lengthOf: Uint8Array,
  ) {
    const { length, low, high, writers } = suspects
    this.#bitOf = new Int32Array(sequence.nodes.length)
    this.#next = new Int32Array(length)
    this.#lengths = new Int32Array(length)
    for (let suspect = 0; suspect < length; suspect += 1) {
      for (let position = low[suspect]!; position < high[suspect]!; position += 1)
        this.#lengths[suspect]! |= 1 << lengthOf[writers[position]!]!
    }
  }

  follow({ batches }: FlowSources): void {
    for (const [length, ofLength] of batches.entries()) {
      if (ofLength.length === 0) continue
      this.#length = length
      this.#next.set(this.suspects.low.subarray(0, this.suspects.length))
      this.#firstSuspect = 0
      for (const batch of ofLength) this.#followBatch(batch)
    }
  }

  #followBatch({ ranks, end }: Batch): void {
    const { nodes, rank } = this.sequence
    const { reader, length } = this.suspects
    const first = ranks[0]!
    for (const [bit, at] of ranks.entries()) this.#bitOf[nodes[at]!] = bit
    this.#reserve(end - first + 1)
    while (this.#firstSuspect < length && rank[reader[this.#firstSuspect]!]! < first) this.#firstSuspect += 1
    let suspect = this.#firstSuspect
    let source = 0
    for (let at = first; at <= end; at += 1) {
      this.context.watch.step()
      this.#mergePredecessors(at, first)
      for (; suspect < length && reader[suspect] === nodes[at]; suspect += 1)
        if ((this.#lengths[suspect]! >> this.#length) % 2 !== 0) this.#checkSuspect(suspect, at, ranks)
      if (source === ranks.length || ranks[source] !== at) continue
      const row = (at - first) * WORDS
      if (this.#isKnown[at - first] === 0) this.#rows.fill(0, row, row + WORDS)
      this.#isKnown[at - first] = 1
      this.#rows[row + (source >>> 5)]! |= 1 << (source & 31)
      source += 1
    }
  }

  #reserve(width: number): void {
    if (this.#isKnown.length < width) {
      this.#rows = new Int32Array(2 * width * WORDS)
      this.#isKnown = new Uint8Array(2 * width)
    } else this.#isKnown.fill(0, 0, width)
  }

  /** Sets a node's bitset to the union of its direct predecessors' bitsets. */
  #mergePredecessors(at: number, first: number): void {
    const { nodes, rank } = this.sequence
    const { start, before } = this.visible
    const rows = this.#rows
    const isKnown = this.#isKnown
    const row = (at - first) * WORDS
    for (let i = start[nodes[at]!]!, last = start[nodes[at]! + 1]!; i < last; i += 1) {
      const seen = rank[before[i]!]! - first
      if (seen < 0 || isKnown[seen] === 0) continue
      const from = seen * WORDS
      if (isKnown[at - first] === 0) for (let word = 0; word < WORDS; word += 1) rows[row + word] = rows[from + word]!
      else for (let word = 0; word < WORDS; word += 1) rows[row + word]! |= rows[from + word]!
      isKnown[at - first] = 1
    }
  }

  /** Adds edges for the batch's writers that a suspect missed although they were visible. */
  #checkSuspect(suspect: number, at: number, ranks: Int32Array): void {
    const { rank } = this.sequence
    const { writers, high, reader, key, writer } = this.suspects
    const rows = this.#rows
    const first = ranks[0]!
    const last = ranks.at(-1)!
    const from = this.#next[suspect]!
    let to = from
    while (to < high[suspect]! && rank[writers[to]!]! <= last) to += 1
    this.#next[suspect] = to
    if (this.#isKnown[at - first] === 0) return
    const row = (at - first) * WORDS
    const covered = this.#covered.fill(0)
    for (let position = to - 1; position >= from; position -= 1) {
      const missed = writers[position]!
      if (this.lengthOf[missed] !== this.#length) continue
      const bit = this.#bitOf[missed]!
      const word = bit >>> 5
      if (((rows[row + word]! & ~covered[word]!) >>> (bit & 31)) % 2 === 0) continue
      this.forced.offer(missed, writer[suspect]!, reader[suspect]!, key[suspect]!)
      // Writers visible to this one are ordered transitively.
      const missedRow = (rank[missed]! - first) * WORDS
      for (let i = 0; i < WORDS; i += 1) covered[i]! |= rows[missedRow + i]!
    }
  }
}
