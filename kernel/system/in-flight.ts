/** Sorts in-flight messages, so that equivalent states have equal vectors. */

type Rank = (envelope: number) => number

/** Number of moves after which insertion sort gives way to the built-in sort. */
const MOVES_MAX = 128

/**
 * Stably sorts the words from `network` up to `length` by `rank`, or else by value, in place. Starts with insertion sort,
 * because the input is usually short or nearly sorted. A backlog of resent messages is neither.
 */
export function sortInFlight(words: Int32Array, network: number, length: number, rank?: Rank): void {
  let moves = 0
  let i = network + 1
  for (; i < length && moves <= MOVES_MAX; i++) {
    const envelope = words[i]!
    let to = i
    if (rank === undefined) for (; to > network && words[to - 1]! > envelope; to--) words[to] = words[to - 1]!
    else for (const own = rank(envelope); to > network && rank(words[to - 1]!) > own; to--) words[to] = words[to - 1]!
    words[to] = envelope
    moves += i - to
  }
  if (i >= length) return
  if (rank === undefined) words.subarray(network, length).sort()
  else sortByRank(words.subarray(network, length), rank)
}

/** `rank` returns whole numbers that are not negative. Each key ends with a position, which makes the sort stable. */
function sortByRank(envelopes: Int32Array, rank: Rank): void {
  const { length } = envelopes
  const unsorted = envelopes.slice()
  const keys = new Float64Array(length)
  for (let i = 0; i < length; i++) keys[i] = rank(unsorted[i]!) * length + i
  keys.sort()
  for (let i = 0; i < length; i++) envelopes[i] = unsorted[keys[i]! % length]!
}
