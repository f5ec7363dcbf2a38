/**
 * Seeded generators of operations. The sequence depends only on the seed; which client executes an operation, and when,
 * does not. Every written value is unique, so a read identifies its write. Generators use constant memory.
 */
import seedrandom from 'seedrandom'
import { sessionCheckers } from '../../checkers/index.js'
import type { Value } from '../../kernel/base/index.js'
import { isolationChecks } from '../../runner/history/index.js'
import type { ListStep, RecorderOperation, RowStep, WorkloadName } from './adapter.js'

export interface WorkloadGenerator {
  next(): RecorderOperation
  /** Reads of every key so far, because a system may lose only old data. They end the run. */
  finalReads(): Iterable<RecorderOperation>
}

interface WorkloadDefinition {
  readonly checks: readonly string[]
  /** The check if neither the user nor the adapter names one. */
  readonly check: string
  /** The sequential specification, for `linearizable` and `sequential`. */
  readonly model?: string
  readonly generate: (below: RandomInteger, check: string | undefined) => WorkloadGenerator
}

/** Returns a random integer in [0, limit). */
type RandomInteger = (limit: number) => number

const ACCOUNTS = 8
const TRANSFER_MAX = 20
const STEPS_MAX = 4
const KEYS_PER_RANGE = 4
/** A read returns up to 512 elements, so frequent ones would dominate the size of the history. */
const OPERATIONS_PER_SET_READ = 8
export const INITIAL_BALANCES: Readonly<Record<number, number>> = Object.freeze(
  Object.fromEntries(Array.from({ length: ACCOUNTS }, (_, account) => [account, 100])),
)

/** A few live keys, for contention. Each is retired after some writes, which keeps lists and searches short. */
class KeyPool {
  readonly live: { key: number; writes: number; latest?: number }[]
  /** The number of keys so far, which are numbered from 0. */
  count: number
  #values = 0

  constructor(
    size: number,
    private readonly writesPerKey: number,
    private readonly below: RandomInteger,
  ) {
    this.live = Array.from({ length: size }, (_, key) => ({ key, writes: 0 }))
    this.count = size
  }

  /** Every key so far, in groups as large as the pool. */
  *groups(): Iterable<number[]> {
    const size = this.live.length
    for (let first = 0; first < this.count; first += size)
      yield Array.from({ length: Math.min(size, this.count - first) }, (_, i) => first + i)
  }

  /** Picks a key to read. */
  read(): number {
    return this.live[this.below(this.live.length)]!.key
  }

  /**
   * Picks a key and a new value. `previous` is the value that was last generated for the key, and
   * `index` counts its earlier writes.
   */
  write(): { key: number; value: number; previous: number | undefined; index: number } {
    const at = this.below(this.live.length)
    // Retired only now, so that its last value can still be read.
    if (this.live[at]!.writes === this.writesPerKey) this.live[at] = { key: this.count++, writes: 0 }
    const slot = this.live[at]!
    const previous = slot.latest
    slot.writes += 1
    slot.latest = ++this.#values
    return { key: slot.key, value: slot.latest, previous, index: slot.writes - 1 }
  }
}

function registers(below: RandomInteger, withCas: boolean): WorkloadGenerator {
  const keys = new KeyPool(4, 32, below)
  return {
    next() {
      if (below(2) === 0) return { f: 'read', key: keys.read() }
      const { key, value, previous } = keys.write()
      const isCas = withCas && previous !== undefined && below(2) === 0
      return isCas ? { f: 'cas', key, value: [previous, value] } : { f: 'write', key, value }
    },
    *finalReads() {
      for (let key = 0; key < keys.count; key += 1) yield { f: 'read', key, final: true }
    },
  }
}

function listAppend(below: RandomInteger): WorkloadGenerator {
  const keys = new KeyPool(6, 24, below)
  const step = (): ListStep => {
    if (below(2) === 0) return ['r', keys.read(), null]
    const { key, value } = keys.write()
    return ['append', key, value]
  }
  return {
    next() {
      const steps: ListStep[] = []
      for (let left = 1 + below(STEPS_MAX); left > 0; left -= 1) steps.push(step())
      return { f: 'txn', value: steps }
    },
    *finalReads() {
      for (const group of keys.groups()) yield { f: 'txn', value: group.map((key) => ['r', key, null]), final: true }
    },
  }
}

const readRanges = (first: number, last = first): RowStep => [
  'rp',
  ['keys', first * KEYS_PER_RANGE, (last + 1) * KEYS_PER_RANGE - 1],
  null,
]

/**
 * Bookings: a transaction reads one or two ranges of keys, may insert into each, and may read the first again.
 *
 * - Each key is changed once, so a row that a read omits can only be in its initial state, and the checker has no
 *   versions to choose between. This rules out deletes.
 * - No write depends on a read, so the invocation of an indeterminate transaction has all that it may have written.
 * - A writer reads exactly the ranges that it inserts into. Under snapshot isolation, any violation of serializability
 *   therefore contains two transactions that miss each other's rows.
 */
function bookings(below: RandomInteger): WorkloadGenerator {
  const ranges = new KeyPool(4, KEYS_PER_RANGE, below)
  return {
    next() {
      const isWriter = below(2) === 0
      const chosen = new Set<number>()
      const inserts: RowStep[] = []
      for (let left = 1 + below(2); left > 0; left -= 1) {
        if (isWriter) {
          const { key: range, index, value } = ranges.write()
          chosen.add(range)
          inserts.push(['insert', range * KEYS_PER_RANGE + index, value])
        } else chosen.add(ranges.read())
      }
      const reads = [...chosen].map((range) => readRanges(range))
      return { f: 'row-txn', value: [...reads, ...inserts, ...(below(4) === 0 ? [reads[0]!] : [])] }
    },
    *finalReads() {
      for (const group of ranges.groups())
        yield { f: 'row-txn', value: [readRanges(group[0]!, group.at(-1))], final: true }
    },
  }
}

/** `set` trusts the last read of a key, which must therefore not be stale. Only `set-full` gets reads during the run. */
function sets(below: RandomInteger, check: string | undefined): WorkloadGenerator {
  const keys = new KeyPool(2, 512, below)
  return {
    next() {
      if (check === 'set-full' && below(OPERATIONS_PER_SET_READ) === 0) return { f: 'read-set', key: keys.read() }
      const { key, value } = keys.write()
      return { f: 'add', key, value }
    },
    *finalReads() {
      for (let key = 0; key < keys.count; key += 1) yield { f: 'read-set', key, final: true }
    },
  }
}

function transfers(below: RandomInteger): WorkloadGenerator {
  return {
    next() {
      if (below(2) === 0) return { f: 'read-balances' }
      const from = below(ACCOUNTS)
      const to = (from + 1 + below(ACCOUNTS - 1)) % ACCOUNTS
      return { f: 'transfer', value: { from, to, amount: 1 + below(TRANSFER_MAX) } }
    },
    finalReads: () => [{ f: 'read-balances', final: true }],
  }
}

const SESSION_CHECKS = Object.keys(sessionCheckers)

export const RECORDING_WORKLOADS: Readonly<Record<WorkloadName, WorkloadDefinition>> = {
  'list-append': { checks: [...isolationChecks, ...SESSION_CHECKS], check: 'serializable', generate: listAppend },
  phantom: { checks: isolationChecks, check: 'serializable', generate: bookings },
  register: {
    checks: ['linearizable', 'sequential', ...SESSION_CHECKS],
    check: 'linearizable',
    model: 'register',
    generate: (below) => registers(below, false),
  },
  'compare-and-set': {
    checks: ['linearizable', 'sequential'],
    check: 'linearizable',
    model: 'cas-register',
    generate: (below) => registers(below, true),
  },
  set: { checks: ['set', 'set-full'], check: 'set', generate: sets },
  bank: { checks: ['bank'], check: 'bank', generate: transfers },
}

export const WORKLOAD_NAMES = Object.keys(RECORDING_WORKLOADS) as readonly WorkloadName[]

/** Whether the workload is checked against an isolation level, which a database's setting then decides. */
export const checksIsolation = (workload: WorkloadName): boolean =>
  RECORDING_WORKLOADS[workload].checks.includes('serializable')

export function generateOperations(workload: WorkloadName, seed: number, check?: string): WorkloadGenerator {
  const random = seedrandom.alea(`operations ${seed}`)
  return RECORDING_WORKLOADS[workload].generate((limit) => Math.floor(random() * limit), check)
}

export function initialResult(read: RecorderOperation): Value {
  if (read.f === 'txn' || read.f === 'row-txn') return read.value.map(([f, key]) => [f, key, []])
  return read.f === 'read-balances' ? INITIAL_BALANCES : read.f === 'read-set' ? [] : null
}

export function isReadOnly(operation: RecorderOperation): boolean {
  if (operation.f === 'row-txn') return operation.value.every(([f]) => f === 'rp')
  return operation.f === 'txn' ? operation.value.every(([f]) => f === 'r') : operation.f.startsWith('read')
}
