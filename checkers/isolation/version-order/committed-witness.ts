/**
 * Proves Adya's read committed for registers with ambiguous reads, without a search.
 *
 * The level holds iff the transactions have an order in which each read follows one of its possible writers: that order
 * also serves as the version order. Placing a transaction never blocks another, so any greedy order will do.
 */
import { AMBIGUOUS_WRITER, INITIAL, type Observations } from '../observations/index.js'

/** A writer, or a list of possible writers that several reads share. */
type Source = number | Int32Array

/** O(reads + the lengths of the distinct lists of candidates). Assumes no single-read flaws. */
export function hasCommittedWitness({ count, readStart, readWriter, candidates }: Observations): boolean {
  const waitingReaders = new Map<Source, number[]>()
  const unexplainedReads = new Int32Array(count)
  for (let node = 0; node < count; node += 1)
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      const source = readWriter[read] === AMBIGUOUS_WRITER ? candidates.shared(read) : readWriter[read]!
      if ((typeof source === 'number' ? source : source[0]) === INITIAL) continue
      waitingReaders.getOrInsertComputed(source, () => []).push(node)
      unexplainedReads[node]! += 1
    }
  const sourcesOf = Array.from({ length: count }, (): Source[] => [])
  for (const source of waitingReaders.keys())
    for (const writer of typeof source === 'number' ? [source] : source) sourcesOf[writer]!.push(source)
  // A list may include its reader, which cannot explain its own read because it is placed only afterwards.
  const order = [...unexplainedReads.keys()].filter((node) => unexplainedReads[node] === 0)
  for (const writer of order)
    for (const source of sourcesOf[writer]!) {
      for (const reader of waitingReaders.get(source) ?? []) {
        unexplainedReads[reader]! -= 1
        if (unexplainedReads[reader] === 0) order.push(reader)
      }
      waitingReaders.delete(source)
    }
  return order.length === count
}
