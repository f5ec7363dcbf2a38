/** Derives observations with fewer constraints, for the search. Nodes keep their numbers; reads and keys do not. */
import { Int32Vector } from '../../../kernel/base/integers/index.js'
import { Candidates } from './candidates.js'
import { AMBIGUOUS_WRITER, INITIAL, type Observations } from './observations.js'
import { writtenBy } from './steps.js'

const DROPPED = -1
const itemViews = new WeakMap<Observations, Observations>()

/**
 * Removes predicate anti-dependencies, which turns a check of serializability into one of PL-2.99.
 *
 * An omitted row then requires only that one of its candidates precedes the reader. In a serial order, that is the same
 * as a read of an extra key which only the candidates write.
 */
export function withoutPredicateAntiDependencies(seen: Observations): Observations {
  return itemViews.getOrInsertComputed(seen, () => {
    const { readKey, readWriter, isOmitted, candidates } = seen
    const keys = [...seen.keys]
    const extraKeys = new Map<Int32Array | number, number>()
    const extraWrites = new Map<number, number[]>()
    const keyOf = (read: number): number => {
      if (isOmitted[read] === 0) return readKey[read]!
      const source = readWriter[read] === AMBIGUOUS_WRITER ? candidates.shared(read) : readWriter[read]!
      const writers = typeof source === 'number' ? [source] : source
      if (writers[0] === INITIAL) return DROPPED
      return extraKeys.getOrInsertComputed(source, () => {
        for (const writer of writers) extraWrites.getOrInsertComputed(writer, () => []).push(keys.length)
        return keys.push(null) - 1
      })
    }
    const reads = remapReads(seen, keyOf)
    const writes = remapWrites(seen, (node) => [...writtenBy(seen, node), ...(extraWrites.get(node) ?? [])])
    return withoutUnreadOptionals({ ...seen, keys, ...reads, ...writes })
  })
}

/** Removes the ambiguous reads. A violation that remains is one of the whole history. */
export function withoutAmbiguousReads(seen: Observations): Observations {
  const { readKey, readWriter } = seen
  const reads = remapReads(seen, (read) => (readWriter[read] === AMBIGUOUS_WRITER ? DROPPED : readKey[read]!))
  return withoutUnreadOptionals({ ...seen, ...reads })
}

/** Without ambiguous reads, the search expects every node to have committed. An empty one constrains nothing. */
function withoutUnreadOptionals(seen: Observations): Observations {
  const { isOptional, candidates, count } = seen
  if (candidates.size > 0 || !isOptional.includes(1)) return seen
  const writes = remapWrites(seen, (node) => (isOptional[node] === 1 ? [] : writtenBy(seen, node)))
  return { ...seen, ...writes, isOptional: new Uint8Array(count) }
}

/** @param keyOf the new key of a read, or `DROPPED` */
function remapReads(seen: Observations, keyOf: (read: number) => number) {
  const readStart = new Int32Array(seen.count + 1)
  const [kept, keys, candidates] = [new Int32Vector(), new Int32Vector(), new Candidates()]
  for (let node = 0; node < seen.count; node += 1) {
    for (let read = seen.readStart[node]!; read < seen.readStart[node + 1]!; read += 1) {
      const key = keyOf(read)
      if (key === DROPPED) continue
      if (seen.readWriter[read] === AMBIGUOUS_WRITER) candidates.add(kept.length, seen.candidates.shared(read), node)
      kept.push(read)
      keys.push(key)
    }
    readStart[node + 1] = kept.length
  }
  const reads = kept.values.subarray(0, kept.length)
  return {
    readStart,
    readKey: keys.values.slice(0, keys.length),
    readWriter: reads.map((read) => seen.readWriter[read]!),
    readChainEnd: reads.map((read) => seen.readChainEnd[read]!),
    readAccess: reads.map((read) => seen.readAccess[read]!),
    isOmitted: new Uint8Array(reads.length),
    candidates,
  }
}

/** The search does not use step indices, so `writeAccess` is left empty. */
function remapWrites({ count }: Observations, keysOf: (node: number) => Iterable<number>) {
  const [writeStart, keys] = [new Int32Array(count + 1), new Int32Vector()]
  for (let node = 0; node < count; node += 1) {
    for (const key of keysOf(node)) keys.push(key)
    writeStart[node + 1] = keys.length
  }
  return { writeStart, writeKey: keys.values.slice(0, keys.length), writeAccess: new Int32Array() }
}
