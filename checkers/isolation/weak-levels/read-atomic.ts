/**
 * Read atomic: a transaction that reads from `a`, or follows it in a session, sees all of `a`'s writes. Any other
 * version of those keys that it reads must be newer. The reader of a list reads from the writer of every element.
 * Source: AWDIT's O(n^1.5) algorithm, which scans the smaller of the read and write sets and keeps only the last writer
 * per key and session.
 */
import { AMBIGUOUS_WRITER, forEachWriterRead, NONE } from '../observations/index.js'
import type { InferenceContext } from './context.js'
import type { ForcedEdges } from './forced.js'

export function forceReadAtomic(context: InferenceContext, forced: ForcedEdges): void {
  forceByReads(context, forced)
  if (context.bySession) forceBySessions(context, forced)
}

function forceByReads({ observations, writes, watch }: InferenceContext, forced: ForcedEdges): void {
  const { count, keys, readStart, readKey, readWriter, writeStart, writeKey } = observations
  const writerSeen = new Int32Array(count).fill(NONE)
  const keySeen = new Int32Array(keys.length).fill(NONE)
  const readFrom = new Int32Array(keys.length)
  const read = new Int32Array(keys.length)
  let node = 0
  let readKeys = 0
  let earliest = 0
  const isTooEarly = (writer: number): boolean => forced.rankOf(writer) < earliest
  const requireAllWrites = (writer: number): void => {
    if (writerSeen[writer] === node) return
    writerSeen[writer] = node
    const first = writeStart[writer]!
    const end = writeStart[writer + 1]!
    if (end - first <= readKeys) {
      for (let write = first; write < end; write += 1) {
        const key = writeKey[write]!
        if (keySeen[key] === node) forced.offer(writer, readFrom[key]!, node, key)
      }
    } else {
      for (let i = 0; i < readKeys; i += 1) {
        const key = read[i]!
        if (writes.indexOf(writer, key) !== NONE) forced.offer(writer, readFrom[key]!, node, key)
      }
    }
  }
  for (; node < count; node += 1) {
    watch.step()
    const [from, to] = [readStart[node]!, readStart[node + 1]!]
    // A single read returns all that its writers wrote to its key, or a newer version.
    if (to - from < 2) continue
    readKeys = 0
    for (let at = from; at < to; at += 1) {
      const [key, writer] = [readKey[at]!, readWriter[at]!]
      if (writer === AMBIGUOUS_WRITER) continue
      if (keySeen[key] !== node) {
        keySeen[key] = node
        readFrom[key] = writer
        read[readKeys] = key
        readKeys += 1
      } else if (readFrom[key]! >= 0) {
        // Two versions of one key force edges both ways; the loop below adds the reverse edge.
        forced.offer(readFrom[key]!, writer, node, key)
      }
    }
    earliest = forced.earliestVersionRead(node)
    for (let at = from; at < to; at += 1) forEachWriterRead(observations, at, requireAllWrites, isTooEarly)
  }
}

function forceBySessions({ observations, bySessions, watch }: InferenceContext, forced: ForcedEdges): void {
  const { keys, isOptional, session, readStart, readKey, readWriter, writeStart, writeKey } = observations
  const writtenIn = new Int32Array(keys.length).fill(NONE)
  const lastWriter = new Int32Array(keys.length)
  for (const node of bySessions) {
    watch.step()
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      const [key, writer] = [readKey[read]!, readWriter[read]!]
      if (writer !== AMBIGUOUS_WRITER && writtenIn[key] === session[node])
        forced.offer(lastWriter[key]!, writer, node, key)
    }
    if (isOptional[node] === 1) continue
    for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1) {
      writtenIn[writeKey[write]!] = session[node]!
      lastWriter[writeKey[write]!] = node
    }
  }
}
