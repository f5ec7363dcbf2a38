/**
 * Read committed as defined by Biswas and Enea, with monotonic reads: if a transaction reads from `a` and then reads
 * one of `a`'s keys from `b`, then `a` precedes `b`.
 * Source: AWDIT's O(n^1.5) algorithm, which needs only the first later read of each key from another writer.
 */
import { AMBIGUOUS_WRITER, forEachWriterRead, NONE } from '../observations/index.js'
import type { InferenceContext } from './context.js'
import type { ForcedEdges } from './forced.js'

const NO_WRITER = -3

export function forceReadCommitted({ observations, writes, watch }: InferenceContext, forced: ForcedEdges): void {
  const { count, keys, readStart, readKey, readWriter, writeStart, writeKey } = observations
  // The current node's first read from each writer.
  const firstOf = new Int32Array(count).fill(NONE)
  // The two nearest distinct writers among the later reads of each key; valid if `stamp` is the current node.
  const stamp = new Int32Array(keys.length).fill(NONE)
  const nearest = new Int32Array(keys.length)
  const second = new Int32Array(keys.length)
  const later = new Int32Array(keys.length)
  const relate = (writer: number, key: number, reader: number) => {
    const other = nearest[key] === writer ? second[key]! : nearest[key]!
    if (other !== NO_WRITER) forced.offer(writer, other, reader, key)
  }
  let [node, read, laterKeys, earliest] = [0, 0, 0, 0]
  const isTooEarly = (writer: number): boolean => forced.rankOf(writer) < earliest
  const noteFirstRead = (writer: number): void => {
    if (firstOf[writer]! < readStart[node]!) firstOf[writer] = read
  }
  const relateToLaterReads = (writer: number): void => {
    if (firstOf[writer] !== read) return
    const first = writeStart[writer]!
    const end = writeStart[writer + 1]!
    if (end - first <= laterKeys) {
      for (let write = first; write < end; write += 1)
        if (stamp[writeKey[write]!] === node) relate(writer, writeKey[write]!, node)
    } else {
      for (let at = 0; at < laterKeys; at += 1)
        if (writes.indexOf(writer, later[at]!) !== NONE) relate(writer, later[at]!, node)
    }
  }
  for (; node < count; node += 1) {
    watch.step()
    const [from, to] = [readStart[node]!, readStart[node + 1]!]
    if (to - from < 2) continue
    earliest = forced.earliestVersionRead(node)
    // No read follows the last one, so its writers constrain nothing.
    for (read = from; read < to - 1; read += 1) forEachWriterRead(observations, read, noteFirstRead, isTooEarly)
    laterKeys = 0
    for (read = to - 1; read >= from; read -= 1) {
      const writer = readWriter[read]!
      if (writer === AMBIGUOUS_WRITER) continue
      if (laterKeys > 0) forEachWriterRead(observations, read, relateToLaterReads, isTooEarly)
      const key = readKey[read]!
      if (stamp[key] !== node) {
        stamp[key] = node
        nearest[key] = writer
        second[key] = NO_WRITER
        later[laterKeys] = key
        laterKeys += 1
      } else if (nearest[key] !== writer) {
        second[key] = nearest[key]!
        nearest[key] = writer
      }
    }
  }
}
