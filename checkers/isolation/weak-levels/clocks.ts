/**
 * Computes the causal past of suspect reads with vector clocks. O((edges + writes) · sessions), independent of the
 * distance between writers and readers.
 * Source: AWDIT's algorithm for causal consistency, which needs only the last visible writer per key and session.
 */
import { INITIAL, NONE } from '../observations/index.js'
import type { InferenceContext } from './context.js'
import type { ForcedEdges } from './forced.js'
import type { Precedence } from './precedence.js'
import type { Suspects } from './suspects.js'
import type { TopologicalOrder } from './topological-order.js'

/** Maximum number of clock entries in memory; sessions are processed in batches that fit. */
const ENTRIES_MAX = 2 ** 24

export function clocksCost({ observations }: InferenceContext, visible: Precedence, suspects: Suspects): number {
  const { sessions, writeKey, count } = observations
  return sessions * (visible.before.length + count + writeKey.length + suspects.length)
}

/** Adds the edges that the suspect reads force. Requires session order. */
export function forceByClocks(
  context: InferenceContext,
  visible: Precedence,
  forced: ForcedEdges,
  sequence: TopologicalOrder,
  suspects: Suspects,
): void {
  const { count, sessions } = context.observations
  const batchSize = Math.max(1, Math.min(sessions, Math.floor(ENTRIES_MAX / count)))
  const firstOf = new Int32Array(count).fill(NONE)
  for (let suspect = suspects.length - 1; suspect >= 0; suspect -= 1) firstOf[suspects.reader[suspect]!] = suspect
  for (let first = 0; first < sessions; first += batchSize) {
    const clocks = new Clocks(context, visible, sequence, first, Math.min(batchSize, sessions - first))
    new SessionSweep(context, forced, sequence.rank, suspects, clocks).all(firstOf)
  }
}

/** Vector clocks for a range of sessions: the number of each session's nodes visible to a node, including itself. */
class Clocks {
  readonly seen: Int32Array

  constructor(
    { observations, positions, watch }: InferenceContext,
    visible: Precedence,
    { nodes }: TopologicalOrder,
    readonly first: number,
    readonly width: number,
  ) {
    const { session } = observations
    const seen = new Int32Array(observations.count * width)
    for (const node of nodes) {
      watch.step()
      const row = node * width
      for (let i = visible.start[node]!; i < visible.start[node + 1]!; i += 1) {
        const before = visible.before[i]! * width
        for (let s = 0; s < width; s += 1) if (seen[before + s]! > seen[row + s]!) seen[row + s] = seen[before + s]!
      }
      const own = session[node]! - first
      if (own >= 0 && own < width) seen[row + own] = positions.of[node]! + 1
    }
    this.seen = seen
  }
}

/** Scans each session, tracking the last visible writer per key and writing session. */
class SessionSweep {
  /** Offsets into `#last` per key, with one cell for each session that writes the key. */
  readonly #cellsStart: Int32Array
  readonly #cellOf: Int32Array
  readonly #last: Int32Array
  readonly #applied: Int32Array
  #missed: number[] = []

  constructor(
    private readonly context: InferenceContext,
    private readonly forced: ForcedEdges,
    private readonly rank: Int32Array,
    private readonly suspects: Suspects,
    private readonly clocks: Clocks,
  ) {
    const { keys, writeKey } = context.observations
    const start = new Int32Array(keys.length + 1)
    const lastSession = new Int32Array(keys.length)
    this.#eachWrite(lastSession, (_, key, isNew) => {
      if (isNew) start[key + 1]! += 1
    })
    for (let key = 1; key <= keys.length; key += 1) start[key]! += start[key - 1]!
    const next = start.slice()
    this.#cellOf = new Int32Array(writeKey.length)
    this.#eachWrite(lastSession, (write, key, isNew) => {
      if (isNew) next[key]! += 1
      this.#cellOf[write] = next[key]! - 1
    })
    this.#cellsStart = start
    this.#last = new Int32Array(start.at(-1)!)
    this.#applied = new Int32Array(clocks.width)
  }

  /** Visits the writes of the clocks' sessions in order. `isNew` marks a session's first write to a key. */
  #eachWrite(lastSession: Int32Array, each: (write: number, key: number, isNew: boolean) => void): void {
    const { observations, bySessions, positions } = this.context
    const { writeStart, writeKey } = observations
    const { first, width } = this.clocks
    lastSession.fill(NONE)
    for (let s = first; s < first + width; s += 1) {
      for (let at = positions.start[s]!; at < positions.start[s + 1]!; at += 1) {
        const node = bySessions[at]!
        for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1) {
          const key = writeKey[write]!
          each(write, key, lastSession[key] !== s)
          lastSession[key] = s
        }
      }
    }
  }

  /** @param firstOf first suspect read per node, or `NONE` */
  all(firstOf: Int32Array): void {
    const { observations, bySessions, watch } = this.context
    const { session } = observations
    let current = NONE
    for (const node of bySessions) {
      watch.step()
      if (firstOf[node] === NONE) continue
      if (session[node] !== current) {
        this.#last.fill(NONE)
        this.#applied.fill(0)
        current = session[node]!
      }
      this.#advanceTo(node)
      const { reader, length } = this.suspects
      for (let suspect = firstOf[node]!; suspect < length && reader[suspect] === node; suspect += 1)
        this.#checkSuspect(suspect)
    }
  }

  #advanceTo(reader: number): void {
    const { observations, bySessions, positions } = this.context
    const { session, isOptional, writeStart } = observations
    const { seen, first, width } = this.clocks
    for (let s = 0; s < width; s += 1) {
      // Exclude the reader itself.
      const seenOf = seen[reader * width + s]! - (first + s === session[reader] ? 1 : 0)
      for (; this.#applied[s]! < seenOf; this.#applied[s]! += 1) {
        const node = bySessions[positions.start[first + s]! + this.#applied[s]!]!
        if (isOptional[node] === 1) continue
        for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1)
          this.#last[this.#cellOf[write]!] = node
      }
    }
  }

  #checkSuspect(suspect: number): void {
    const { rank, suspects } = this
    const key = suspects.key[suspect]!
    const writer = suspects.writer[suspect]!
    const from = writer === INITIAL ? -1 : rank[writer]!
    const missed = this.#missed
    missed.length = 0
    for (let cell = this.#cellsStart[key]!; cell < this.#cellsStart[key + 1]!; cell += 1) {
      const node = this.#last[cell]!
      if (node !== NONE && rank[node]! > from) missed.push(node)
    }
    if (missed.length > 1) missed.sort((a, b) => rank[b]! - rank[a]!)
    for (const [i, node] of missed.entries()) {
      // Skip writers that are ordered transitively through a later one.
      let isSeen = false
      for (let later = 0; later < i && !isSeen; later += 1) isSeen = this.#sees(missed[later]!, node)
      if (!isSeen) this.forced.offer(node, writer, suspects.reader[suspect]!, key)
    }
  }

  #sees(node: number, other: number): boolean {
    const { seen, first, width } = this.clocks
    const { session } = this.context.observations
    return seen[node * width + session[other]! - first]! > this.context.positions.of[other]!
  }
}
