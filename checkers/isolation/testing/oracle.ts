/**
 * The isolation levels as conditions on abstract executions, decided by trying every execution.
 *
 * An execution orders the committed transactions, and gives each a set of earlier ones that it sees. A read returns what
 * the visible writes and the transaction's own leave behind, when they are applied in that order. There is no
 * reads-from relation and no dependency graph here, so the oracle cannot share the checker's idea of their edges.
 *
 * Sources: Cerone, Bernardi & Gotsman, "A framework for transactional consistency models with atomic visibility" (2015),
 * for the executions and the axioms from read atomic up; Adya, "Weak consistency" (1999), for PL-1, PL-2 and PL-2.99;
 * Biswas & Enea (2019), for monotonic read committed. As in Adya's model, a read returns a version of its key, so every
 * list is a prefix of the final one.
 */
import type { Value } from '../../history/index.js'
import { permutations, subsets } from '../../testing/combinations.js'
import {
  isPrefix,
  type SmallHistory,
  type SmallTransaction,
  type Step,
  valuesWritten,
} from '../../testing/small-transactions.js'

/** Transactions in commit order. */
type Transactions = readonly SmallTransaction[]

/** What each transaction of an execution sees. */
type Visibility = ReadonlyMap<SmallTransaction, Transactions>

/** A condition on the set that `reader` sees, among the transactions that commit `before` it. */
type Axiom = (visible: Transactions, reader: SmallTransaction, before: Transactions, visibility: Visibility) => boolean

const transitive: Axiom = (visible, _, __, visibility) =>
  visible.every((seen) => visibility.get(seen)!.every((earlier) => visible.includes(earlier)))
const prefix: Axiom = (visible, _, before) => visible.every((seen, i) => seen === before[i])
const total: Axiom = (visible, _, before) => visible.length === before.length
const noConflict: Axiom = (visible, reader, before) =>
  before.every(
    (other) => visible.includes(other) || !keysWritten(other).some((key) => keysWritten(reader).includes(key)),
  )

const keysWritten = ({ steps }: SmallTransaction): Value[] =>
  steps.flatMap(([type, key]) => (type === 'r' || type === 'rp' ? [] : [key]))

type Precedes = (a: SmallTransaction, b: SmallTransaction) => boolean

const inRealTime: Precedes = (a, b) => a.outcome === 'ok' && a.end < b.start
const inSession: Precedes = (a, b) => a.process === b.process && a.start < b.start

/** The levels at which a transaction reads from one snapshot. */
const SNAPSHOT_LEVELS: Readonly<Record<string, { readonly axioms: readonly Axiom[]; readonly order?: Precedes }>> = {
  'read-atomic': { axioms: [] },
  causal: { axioms: [transitive] },
  'parallel-snapshot-isolation': { axioms: [transitive, noConflict] },
  prefix: { axioms: [prefix] },
  'snapshot-isolation': { axioms: [prefix, noConflict] },
  'strong-session-snapshot-isolation': { axioms: [prefix, noConflict], order: inSession },
  'strong-snapshot-isolation': { axioms: [prefix, noConflict], order: inRealTime },
  'repeatable-read': { axioms: [total] },
  serializable: { axioms: [total] },
  'strong-session-serializable': { axioms: [total], order: inSession },
  'strict-serializable': { axioms: [total], order: inRealTime },
}

/** A read of one key. A query reads every key, and `returned` is absent for a row that it omits. */
interface Read {
  readonly key: string
  readonly returned?: Value
  readonly isQuery: boolean
  /** What the transaction had written to the key before. */
  readonly own: readonly Value[]
}

/** The only predicate of the small histories. */
const isOdd = (value: Value): boolean => typeof value === 'number' && value % 2 === 1

export class Oracle {
  readonly #isLists: boolean
  readonly #reads: ReadonlyMap<SmallTransaction, readonly Read[]>
  /** Every commit order. A transaction without an answer may or may not be in it. */
  readonly #orders: readonly Transactions[]
  /** Those in which every list that was read is a version of its key. */
  readonly #ordersOfVersions: readonly Transactions[]

  /** @param initial the values of the keys that do not start as nil */
  constructor(
    private readonly history: SmallHistory,
    private readonly initial: Readonly<Record<string, Value>> = {},
  ) {
    const steps = history.flatMap((transaction) => transaction.steps)
    this.#isLists = steps.some(([type, , value]) => type === 'append' || (type === 'r' && Array.isArray(value)))
    const keys = new Set([...Object.keys(initial), ...steps.flatMap(keysNamedBy)])
    this.#reads = new Map(history.map((transaction) => [transaction, readsOf(transaction, [...keys])]))
    const [committed, open] = ['ok', 'info'].map((wanted) => history.filter(({ outcome }) => outcome === wanted))
    this.#orders = subsets(open!).flatMap((some) => permutations([...committed!, ...some]))
    this.#ordersOfVersions = this.#orders.filter((order) => this.#returnsVersions(order))
  }

  holds(level: string, definition: 'adya' | 'biswas-enea'): boolean {
    const precedes = SNAPSHOT_LEVELS[level]?.order ?? (definition === 'adya' ? () => false : inSession)
    const isAllowed = (order: Transactions) => order.every((a, i) => order.every((b, j) => j <= i || !precedes(b, a)))
    if (level === 'read-uncommitted')
      return this.#returnsOnlyWrites() && this.#orders.some((order) => isAllowed(order) && this.#ordersAppends(order))
    const possible = this.#ordersOfVersions.filter(isAllowed)
    if (level === 'read-committed')
      return possible.some((order) =>
        order.every((_, i) => this.#readsCommitted(order, i, definition === 'biswas-enea')),
      )
    if (!(level in SNAPSHOT_LEVELS)) throw new Error(`Expected a level that the oracle defines, got ${level}`)
    return possible.some((order) => this.#hasSnapshots(level, order, precedes, new Map()))
  }

  /** Whether the read returns what the `visible` transactions, and then its own, leave behind. */
  #explains(visible: Transactions, { key, returned, isQuery, own }: Read): boolean {
    const written = [...visible.flatMap(({ steps }) => valuesWritten(steps, key)), ...own]
    if (this.#isLists) return `${written}` === `${returned ?? []}`
    const value = written.length > 0 ? written.at(-1)! : (this.initial[key] ?? null)
    return returned === undefined ? !isOdd(value) : value === returned && (!isQuery || isOdd(value))
  }

  #returnsVersions(order: Transactions): boolean {
    const finalList = (key: string) => order.flatMap(({ steps }) => valuesWritten(steps, key))
    return !this.#isLists || this.#allReads().every((read) => isPrefix(listOf(read), finalList(read.key)))
  }

  /** Chooses what the next transaction of the order sees, given the choices for the earlier ones. */
  #hasSnapshots(level: string, order: Transactions, precedes: Precedes, visibility: Visibility): boolean {
    const reader = order[visibility.size]
    if (reader === undefined) return true
    const before = order.slice(0, visibility.size)
    // PL-2.99 protects only the rows that a query returns. For the others, any committed version will do.
    const isExplained = (visible: Transactions, read: Read): boolean =>
      level === 'repeatable-read' && read.returned === undefined
        ? subsets(before).some((other) => this.#explains(other, read))
        : this.#explains(visible, read)
    return subsets(before).some(
      (visible) =>
        before.every((other) => visible.includes(other) || !precedes(other, reader)) &&
        SNAPSHOT_LEVELS[level]!.axioms.every((axiom) => axiom(visible, reader, before, visibility)) &&
        this.#reads.get(reader)!.every((read) => isExplained(visible, read)) &&
        this.#hasSnapshots(level, order, precedes, new Map([...visibility, [reader, visible]])),
    )
  }

  /** Each read sees its own set of earlier transactions. If reads are monotonic, that set only grows. */
  #readsCommitted(order: Transactions, position: number, isMonotonic: boolean): boolean {
    const choices = subsets(order.slice(0, position))
    let possible: Transactions[] = [[]]
    for (const read of this.#reads.get(order[position]!)!) {
      const follows = (visible: Transactions) => (earlier: Transactions) =>
        !isMonotonic || earlier.every((seen) => visible.includes(seen))
      possible = choices.filter((visible) => this.#explains(visible, read) && possible.some(follows(visible)))
    }
    return possible.length > 0
  }

  /** PL-1 allows a read of any write, even an aborted or later one. A transaction still sees its own writes. */
  #returnsOnlyWrites(): boolean {
    return this.#allReads().every((read) => {
      const { key, returned, isQuery, own } = read
      const written = this.history.flatMap(({ steps }) => valuesWritten(steps, key))
      if (this.#isLists) {
        const list = listOf(read)
        const endsWithOwn = own.length === 0 || `${list.slice(-own.length)}` === `${own}`
        return endsWithOwn && new Set(list).size === list.length && list.every((element) => written.includes(element))
      }
      if (own.length > 0) return this.#explains([], read)
      if (returned === undefined) return true
      return [this.initial[key] ?? null, ...written].includes(returned) && (!isQuery || isOdd(returned))
    })
  }

  /** PL-1: the appends to each key follow the commit order. Elements of a transaction outside it are dirty, and show no order. */
  #ordersAppends(order: Transactions): boolean {
    const reads = this.#isLists ? this.#allReads() : []
    return reads.every((read) => {
      const writerOf = (element: Value) => order.find(({ steps }) => valuesWritten(steps, read.key).includes(element))
      const committedOf = (each: Read) => listOf(each).filter(writerOf)
      const list = committedOf(read)
      const others = reads.filter(({ key }) => key === read.key).map(committedOf)
      if (!others.every((other) => isPrefix(other, list) || isPrefix(list, other))) return false
      const later = order.filter(({ steps }) =>
        valuesWritten(steps, read.key).some((element) => !list.includes(element)),
      )
      const ranks = [...list.map(writerOf), ...later].map((writer) => order.indexOf(writer!))
      return ranks.every((rank, i) => i === 0 || ranks[i - 1]! <= rank)
    })
  }

  #allReads(): Read[] {
    return [...this.#reads.values()].flat()
  }
}

const keysNamedBy = (step: Step): string[] => (step[0] === 'rp' ? (step[2] ?? []).map(([key]) => key) : [step[1]])

const listOf = ({ returned }: Read): readonly Value[] => (returned ?? []) as readonly Value[]

function readsOf({ outcome, steps }: SmallTransaction, keys: readonly string[]): Read[] {
  const readsOfStep = (step: Step, at: number): Read[] => {
    const ownOf = (key: string) => valuesWritten(steps.slice(0, at), key)
    if (step[0] === 'r') return [{ key: step[1], returned: step[2], isQuery: false, own: ownOf(step[1]) }]
    if (step[0] !== 'rp') return []
    const rows = new Map(step[2])
    return keys.map((key) => ({
      key,
      ...(rows.has(key) && { returned: rows.get(key)! }),
      isQuery: true,
      own: ownOf(key),
    }))
  }
  return outcome === 'ok' ? steps.flatMap(readsOfStep) : []
}
