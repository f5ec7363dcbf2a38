/** Decides whether the reads of a history put isolation to the test. */
import { AMBIGUOUS_WRITER, INITIAL, type Observations } from './observations/index.js'

const NO_READ = 'no committed transaction read anything, so isolation was not tested'
const NO_MATCH =
  'no committed query matches an initial or written row, so isolation was not tested: compare the predicates with the keys and values'
const NO_WRITE_SEEN =
  "no read returned another transaction's write, so isolation was not tested: an answer must list the steps with their results, not repeat the invocation"
const NO_WRITE_SEEN_IN_SEARCH =
  "no read returned another transaction's write, so isolation was not tested: complete(id) repeats the invocation, so if the model responds with that, use complete(id, steps) with the results"

/** Returns why a pass of this history alone would prove nothing. */
export function vacuityOfReads(seen: Observations): string | undefined {
  if (!seen.observes) return seen.hasPredicates ? NO_MATCH : NO_READ
  const whole = withAllReads(seen)
  return !seesWrite(whole) && readsAfterWrite(whole) ? NO_WRITE_SEEN : undefined
}

/**
 * Returns why a search would prove nothing if all of its histories were like this one. Concurrent transactions that see only
 * initial values, as in a write skew, are a test. But a search also runs them one after the other, and then one must see a write.
 */
export function vacuityInSearch(seen: Observations): string | undefined {
  if (!seen.observes && seen.hasPredicates && seen.count > 0) return NO_MATCH
  return seesWrite(withAllReads(seen)) ? undefined : NO_WRITE_SEEN_IN_SEARCH
}

const withAllReads = (seen: Observations): Observations => seen.incomplete?.complete?.() ?? seen

/** A flawed read, such as one of an aborted write, has returned more than the initial value too. */
function seesWrite({ readWriter, candidates, flaws }: Observations): boolean {
  const isOfWrite = (writer: number, read: number): boolean =>
    writer === AMBIGUOUS_WRITER ? candidates.shared(read)[0] !== INITIAL : writer !== INITIAL
  return flaws.length > 0 || readWriter.some(isOfWrite)
}

/**
 * Whether a transaction returned the initial value of a key, although it began after a write of that key had committed. One that
 * overwrote what another had read does not count: it can be part of a write skew, so it is a test whatever it read.
 */
function readsAfterWrite(seen: Observations): boolean {
  const { count, invoked, completed, readStart, readKey, readWriter, writeStart, writeKey } = seen
  if (!seen.history.realTime) return false
  const keysOf = (keys: Int32Array, start: Int32Array, node: number) => keys.subarray(start[node], start[node + 1])
  const writtenAt = new Map<number, number>()
  const readers = new Map<number, Set<number>>()
  for (let node = 0; node < count; node += 1) {
    for (const key of keysOf(writeKey, writeStart, node))
      writtenAt.set(key, Math.min(completed[node]!, writtenAt.get(key) ?? Infinity))
    for (const key of keysOf(readKey, readStart, node)) readers.getOrInsertComputed(key, () => new Set()).add(node)
  }
  for (let node = 0; node < count; node += 1) {
    const hasOtherReader = (key: number): boolean =>
      (readers.get(key)?.size ?? 0) > Number(readers.get(key)?.has(node) ?? 0)
    if (keysOf(writeKey, writeStart, node).some(hasOtherReader)) continue
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1)
      if (readWriter[read] === INITIAL && (writtenAt.get(readKey[read]!) ?? Infinity) < invoked[node]!) return true
  }
  return false
}
