/** Prunes the sources of ambiguous reads that would close a cycle. */
import type { StopPoller } from '../levels/index.js'
import { NONE } from '../observations/index.js'
import type { Inferences } from './inferences.js'
import type { OpenRead, Polygraph } from './polygraph.js'
import type { Reachability } from './reach.js'

export class ReadPruner {
  /** The initially ambiguous reads. Inferences refer to them by index. */
  readonly all: readonly OpenRead[]
  /** Reader entries resolved in the previous round, which still need their rw edges. */
  #resolved: number[] = []

  constructor(
    private readonly polygraph: Polygraph,
    private readonly reach: Reachability,
    private readonly visible: Reachability,
    private readonly inferences: Inferences,
    private readonly poller: StopPoller,
  ) {
    this.all = polygraph.openReads
  }

  /** Adds rw edges from newly resolved reads to their known overwriters. Returns whether any were added. */
  addAntiDependencies(): boolean {
    const { polygraph, reach, inferences } = this
    const { readers, isCommitted, slotStart, slotNode } = polygraph
    let hasChanged = false
    for (const entry of this.#resolved) {
      const source = readers.source.values[entry]!
      const reader = readers.node.values[entry]!
      const key = polygraph.keyOf(source)
      const isInitial = polygraph.isInitial(source)
      this.poller.step(slotStart[key + 1]! - slotStart[key]!)
      for (let slot = slotStart[key]!; slot < slotStart[key + 1]!; slot += 1) {
        const writer = slotNode[slot]!
        if (slot === source || writer === reader || isCommitted[writer] === 0) continue
        if (!isInitial && !reach.reaches(polygraph.end(slotNode[source]!), polygraph.end(writer))) continue
        const inference = isInitial ? NONE : inferences.addOrder(source, slot, polygraph.now)
        polygraph.addPrecedes(reader, writer, entry, inference)
        hasChanged = true
      }
    }
    this.#resolved = []
    return hasChanged
  }

  pruneSources(): void {
    const { polygraph, reach } = this
    for (const read of polygraph.openReads) {
      const begin = polygraph.begin(read.node)
      const latest = reach.parts > 1 ? [] : this.#latestVisibleWrites(read)
      this.poller.step(read.sources.length * (1 + latest.length))
      read.sources = read.sources.filter((source) => {
        if (polygraph.isInitial(source)) return latest.length === 0
        const end = polygraph.end(polygraph.slotNode[source]!)
        return !reach.reaches(begin, end) && !latest.some((other) => other !== end && reach.reaches(end, other))
      })
    }
  }

  /** Returns end nodes of writers that the reader must see. Every other such writer precedes one of them. */
  #latestVisibleWrites({ node, key }: OpenRead): number[] {
    const { polygraph, reach, visible } = this
    const { slotNode, slotStart, isCommitted } = polygraph
    const begin = polygraph.begin(node)
    const latest: number[] = []
    this.poller.step(slotStart[key + 1]! - slotStart[key]!)
    for (let slot = slotStart[key + 1]! - 1; slot >= slotStart[key]!; slot -= 1) {
      const writer = slotNode[slot]!
      const end = polygraph.end(writer)
      if (writer === node || isCommitted[writer] === 0 || !visible.reaches(end, begin)) continue
      if (!latest.some((other) => reach.reaches(end, other))) latest.push(end)
    }
    return latest
  }

  /**
   * Resolves the reads with one source left. Returns a read with no source left, if any, and the optional transactions
   * that are now known to have committed.
   */
  settle(): { readonly unread?: OpenRead; readonly hasChanged: boolean; readonly committed: readonly number[] } {
    const { polygraph, inferences } = this
    const { openReads, readers, slotNode, isCommitted } = polygraph
    const unread = openReads.find(({ sources }) => sources.length === 0)
    if (unread) return { unread, hasChanged: false, committed: [] }
    const committed: number[] = []
    // The open reads are a subsequence of all reads.
    let index = -1
    for (const read of openReads) {
      if (read.sources.length > 1) continue
      this.poller.step()
      index = this.all.indexOf(read, index + 1)
      const source = read.sources[0]!
      const before = readers.next.length
      const entry = readers.add(source, read.node, inferences.addRead(index, polygraph.now))
      if (entry < before) continue
      this.#resolved.push(entry)
      if (polygraph.isInitial(source)) continue
      const writer = slotNode[source]!
      polygraph.addRead(writer, read.node, entry)
      if (isCommitted[writer] === 1) continue
      isCommitted[writer] = 1
      polygraph.commitWitnesses.set(writer, entry)
      committed.push(writer)
      this.#orderAfterInitialReads(writer)
    }
    polygraph.openReads = openReads.filter(({ sources }) => sources.length > 1)
    return { hasChanged: polygraph.openReads.length < openReads.length, committed }
  }

  #orderAfterInitialReads(writer: number): void {
    const { polygraph } = this
    const { readers } = polygraph
    for (const slot of polygraph.slotsOf(writer)) {
      const initial = polygraph.initialOf(polygraph.keyOf(slot))
      for (let entry = readers.head[initial]!; entry !== NONE; entry = readers.next.values[entry]!) {
        const reader = readers.node.values[entry]!
        if (reader !== writer) polygraph.addPrecedes(reader, writer, entry, NONE)
      }
    }
  }
}
