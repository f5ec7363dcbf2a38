/** Lazily built indexes shared by the weak-level algorithms. */

import { accumulate, PairTable, UNKNOWN } from '../../../kernel/base/integers/index.js'
import type { Limits } from '../../verdict.js'
import { StopPoller } from '../levels/index.js'
import { NONE, type Observations, startOffsetsOf } from '../observations/index.js'
import { type Precedence, precedenceOf } from './precedence.js'
import { estimateExecutionOrder } from './topological-order.js'

/** Equivalent ways to compute causality: bitset propagation, or vector clocks, which require session order. */
export type CausalAlgorithm = 'flow' | 'clocks'

export class InferenceContext {
  readonly writes: Writes
  readonly watch: StopPoller
  readonly #cache = new Map<string, unknown>()

  /**
   * @param bySession whether session order implies precedence and visibility
   * @param algorithm the causality algorithm. Default: the one with the lower estimated cost
   */
  constructor(
    readonly observations: Observations,
    readonly bySession: boolean,
    limits: Limits,
    readonly algorithm?: CausalAlgorithm,
  ) {
    this.writes = new Writes(observations)
    this.watch = new StopPoller(limits)
  }

  /** Each session's offset in `bySessions`, and each node's index within its session. */
  get positions(): { readonly start: Int32Array; readonly of: Int32Array } {
    return this.#once('positions', () => {
      const { count, session, sessions } = this.observations
      const start = new Int32Array(sessions + 1)
      const of = new Int32Array(count)
      for (let node = 0; node < count; node += 1) {
        of[node] = start[session[node]! + 1]!
        start[session[node]! + 1]! += 1
      }
      accumulate(start)
      return { start, of }
    })
  }

  get bySessions(): Int32Array {
    return this.#once('sessions', () => {
      const { start, of } = this.positions
      const { count, session } = this.observations
      const nodes = new Int32Array(count)
      for (let node = 0; node < count; node += 1) nodes[start[session[node]!]! + of[node]!] = node
      return nodes
    })
  }

  get estimatedOrder(): Int32Array {
    return this.#once('estimatedOrder', () => estimateExecutionOrder(this.observations))
  }

  /** The observed order: wr edges, list order, and session order if enforced. */
  get base(): Precedence {
    return this.#once('base', () => {
      return precedenceOf(this.observations, { sessions: this.bySession, reads: true, lists: true })
    })
  }

  /** `base` without wr edges, for read uncommitted. */
  get unread(): Precedence {
    return this.#once('unread', () => {
      return precedenceOf(this.observations, { sessions: this.bySession, reads: false, lists: true })
    })
  }

  /** Index into `writeKey` per read; `NONE` for initial and ambiguous reads. */
  get writeOfRead(): Int32Array {
    return this.#once('writeOfRead', () => {
      const { readKey, readWriter } = this.observations
      return readKey.map((key, read) => (readWriter[read]! < 0 ? -1 : this.writes.indexOf(readWriter[read]!, key)))
    })
  }

  /** Each key's offset in a list of writers sorted by key. */
  get writersStart(): Int32Array {
    return this.#once('writersStart', () => startOffsetsOf(this.observations.writeKey, this.observations.keys.length))
  }

  #once<T>(name: string, make: () => T): T {
    if (!this.#cache.has(name)) this.#cache.set(name, make())
    return this.#cache.get(name) as T
  }
}

/** Largest write set for which a linear scan is used instead of the hash table. */
const LINEAR_SCAN_MAX = 8

/** Index of writes by transaction and key. */
class Writes {
  #table: PairTable | undefined

  constructor(private readonly observations: Observations) {}

  /** Index of the write among `writeKey`, or `NONE`. */
  indexOf(node: number, key: number): number {
    const { writeStart, writeKey } = this.observations
    const [from, to] = [writeStart[node]!, writeStart[node + 1]!]
    if (to - from > LINEAR_SCAN_MAX) return this.#find(node, key)
    for (let write = from; write < to; write += 1) if (writeKey[write] === key) return write
    return NONE
  }

  #find(node: number, key: number): number {
    this.#table ??= tableOf(this.observations)
    const write = this.#table.get(node, key)
    return write === UNKNOWN ? NONE : write
  }
}

function tableOf({ count, writeStart, writeKey }: Observations): PairTable {
  const table = new PairTable(writeKey.length)
  for (let node = 0; node < count; node += 1) {
    if (writeStart[node + 1]! - writeStart[node]! <= LINEAR_SCAN_MAX) continue
    for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1)
      table.set(node, writeKey[write]!, write)
  }
  return table
}
