/**
 * Facts that the axiomatic and graph references start from: writers, read candidates, list orders and flaws.
 *
 * Transactions are numbered from 1; 0 writes the initial state. Sets are bitsets, and a relation is an array of
 * predecessor sets.
 */

import { initialOf } from '../../../kernel/base/index.js'
import { type RecordedTransactions, type Transaction, type Value, valueKey } from '../../history/index.js'

export const FIRST = 0

interface ExternalRead {
  readonly reader: number
  readonly key: number
  /** Possible writers; more than one only if values repeat. */
  readonly candidates: readonly number[]
  /** The writers of all elements of a list, apart from the reader. It has read from each of them. */
  readonly appenders: number
}

export interface HistoryFacts {
  /** Number of transactions, including `FIRST`. */
  readonly size: number
  readonly keys: number
  /** The weakest level that a flaw refutes, if any. */
  readonly refutedFrom?: 'read-uncommitted' | 'read-committed'
  /** External reads of committed transactions, in program order. */
  readonly reads: readonly ExternalRead[]
  /** Non-aborted writers per key. */
  readonly writers: readonly number[]
  /** Committed transactions, including indeterminate ones with an observed append. */
  readonly certain: number
  /** List-order predecessors, per key and writer. */
  readonly shown: readonly (readonly number[])[]
  readonly session: readonly number[]
  readonly sessionAndTime: readonly number[]
}

interface Write {
  readonly by: number
  readonly isFinal: boolean
  /** Index among its transaction's writes to the key. */
  readonly position: number
}

type Access = Transaction['accesses'][number]

const cache = new WeakMap<RecordedTransactions, HistoryFacts>()

/**
 * With `allowsDirtyReads`, a list shows only the order of its committed elements, and not that their writers committed.
 * @throws Error for a malformed history, such as one with a duplicate append
 */
export function factsOf(history: RecordedTransactions, allowsDirtyReads = false): HistoryFacts {
  if (allowsDirtyReads) return new FactCollector(history, true).facts()
  return cache.getOrInsertComputed(history, () => new FactCollector(history, false).facts())
}

class FactCollector {
  private readonly keys = new Map<string, number>()
  /** Writes by key and value, including aborted ones. */
  private readonly writes: Map<string, Write[]>[] = []
  private readonly lists: (readonly string[])[][] = []
  private readonly reads: ExternalRead[] = []
  private readonly transactions: readonly (Transaction | undefined)[]
  private refutedFrom: HistoryFacts['refutedFrom']

  constructor(
    private readonly history: RecordedTransactions,
    private readonly allowsDirtyReads: boolean,
  ) {
    this.transactions = [undefined, ...history.transactions]
  }

  facts(): HistoryFacts {
    const { transactions, history } = this
    for (const [by, transaction] of transactions.entries()) if (transaction) this.addWrites(by, transaction)
    for (const [by, transaction] of transactions.entries())
      if (transaction?.status === 'committed') this.addReads(by, transaction)
    const isLists = history.type === 'list-append'
    if (isLists && this.lists.some((lists) => !arePrefixes(lists)))
      this.refute(this.allowsDirtyReads ? 'read-uncommitted' : 'read-committed')
    const session = this.rows((a, b, [i, j]) => a.session === b.session && i < j)
    const time = this.rows((a, b) => a.status === 'committed' && a.completed! < b.invoked!)
    return {
      size: transactions.length,
      keys: this.keys.size,
      ...(this.refutedFrom ? { refutedFrom: this.refutedFrom } : {}),
      reads: this.reads,
      writers: this.writes.map((writes) => {
        return setOf([
          FIRST,
          ...[...writes.values()]
            .flat()
            .filter(this.isInstalled)
            .map((write) => write.by),
        ])
      }),
      certain: this.certain(),
      shown: this.writes.map((_, key) => this.shownOf(key)),
      session,
      sessionAndTime: history.realTime ? session.map((before, i) => before | time[i]!) : session,
    }
  }

  private statusOf(index: number): Transaction['status'] {
    return this.transactions[index]?.status ?? 'committed'
  }

  private readonly isInstalled = ({ by, isFinal }: Write): boolean => isFinal && this.statusOf(by) !== 'aborted'

  private rows(isBefore: (a: Transaction, b: Transaction, positions: [number, number]) => boolean): number[] {
    const { transactions } = this
    return transactions.map((b, j) =>
      setOf(
        numbers(transactions.length).filter((i) => {
          const a = transactions[i]
          return a !== undefined && b !== undefined && i !== j && isBefore(a, b, [i, j])
        }),
      ),
    )
  }

  private keyOf(key: Value): number {
    const name = valueKey(key)
    const known = this.keys.get(name)
    if (known !== undefined) return known
    this.writes.push(new Map())
    this.lists.push([])
    this.keys.set(name, this.keys.size)
    return this.keys.size - 1
  }

  private addWrites(by: number, { accesses }: Transaction): void {
    for (const [i, { type, key: name, value = null }] of accesses.entries()) {
      const key = this.keyOf(name)
      if (type === 'read') continue
      const position = accesses.slice(0, i).filter((e) => e.type !== 'read' && this.keyOf(e.key) === key).length
      const isFinal = !accesses.slice(i + 1).some((later) => later.type !== 'read' && this.keyOf(later.key) === key)
      const same = this.writes[key]!.get(valueKey(value)) ?? []
      if (type === 'append' && same.length > 0) throw new Error(`Appended twice: ${valueKey(value)}`)
      this.writes[key]!.set(valueKey(value), [...same, { by, isFinal, position }])
    }
  }

  private addReads(reader: number, { accesses }: Transaction): void {
    for (const [i, { type, key: name, value }] of accesses.entries()) {
      if (type !== 'read' || value === undefined) continue
      const key = this.keyOf(name)
      const own = accesses.slice(0, i).filter((earlier) => earlier.type !== 'read' && this.keyOf(earlier.key) === key)
      if (this.history.type === 'list-append') this.addList(reader, key, value, own)
      else this.addRegister(reader, name, value, own)
    }
  }

  private addRegister(reader: number, name: Value, value: Value, own: readonly Access[]): void {
    const initial = initialOf(this.history.initial, name)
    const key = this.keyOf(name)
    const isInitial = initial !== undefined && valueKey(initial) === valueKey(value)
    const writes = this.writes[key]!.get(valueKey(value)) ?? []
    if (writes.length === 0 && !isInitial) this.refute('read-uncommitted')
    if (own.length > 0) {
      if (valueKey(own.at(-1)!.value ?? null) !== valueKey(value)) this.refute('read-uncommitted')
      return
    }
    const candidates = writes.filter((write) => write.by !== reader && this.isInstalled(write)).map(({ by }) => by)
    if (isInitial) candidates.unshift(FIRST)
    // The value is aborted, intermediate or the reader's own later write.
    if (candidates.length === 0) this.refute('read-committed')
    this.reads.push({ reader, key, candidates, appenders: 0 })
  }

  private addList(reader: number, key: number, value: Value, own: readonly Access[]): void {
    if (value !== null && !Array.isArray(value)) throw new Error(`No list: ${valueKey(value)}`)
    const list = ((value ?? []) as readonly Value[]).map(valueKey)
    const isCommitted = (element: string) =>
      this.writes[key]!.get(element)?.some(({ by }) => this.statusOf(by) === 'committed')
    this.lists[key]!.push(this.allowsDirtyReads ? list.filter(isCommitted) : list)
    const foreign = list.slice(0, Math.max(0, list.length - own.length))
    const tail = list.slice(foreign.length)
    const isOwnTail = tail.length === own.length && tail.every((e, i) => e === valueKey(own[i]!.value ?? null))
    const writes = list.map((element) => this.writes[key]!.get(element)?.[0])
    if (!isOwnTail || new Set(list).size < list.length || writes.includes(undefined)) this.refute('read-uncommitted')
    if (this.isTorn(writes)) this.refute('read-committed')
    const isAborted = writes.some((write) => write && this.statusOf(write.by) === 'aborted')
    const last = writes[foreign.length - 1]
    const isOwnLater = writes.slice(0, foreign.length).some((write) => write?.by === reader)
    if (isAborted || isOwnLater || last?.isFinal === false) this.refute('read-committed')
    const appenders = setOf(writes.slice(0, foreign.length).flatMap((write) => write?.by ?? []))
    this.reads.push({ reader, key, candidates: foreign.length === 0 ? [FIRST] : last ? [last.by] : [], appenders })
  }

  /**
   * Whether a non-aborted transaction's appends are interleaved (G0), reordered, or incomplete before the end of the
   * list.
   */
  private isTorn(writes: readonly (Write | undefined)[]): boolean {
    return writes.some((write, i) => {
      if (!write || this.statusOf(write.by) === 'aborted') return false
      const [before, after] = [writes[i - 1], writes[i + 1]]
      const isJoined = write.position === 0 || (before?.by === write.by && before.position === write.position - 1)
      return !isJoined || (i < writes.length - 1 && !write.isFinal && after?.by !== write.by)
    })
  }

  private refute(from: NonNullable<HistoryFacts['refutedFrom']>): void {
    if (this.refutedFrom !== 'read-uncommitted') this.refutedFrom = from
  }

  private certain(): number {
    const observed = this.lists.flatMap((lists, key) =>
      lists.flatMap((list) => list.flatMap((element) => (this.writes[key]!.get(element) ?? []).map(({ by }) => by))),
    )
    const isCertain = (i: number) => {
      return this.statusOf(i) === 'committed' || (this.statusOf(i) === 'unknown' && observed.includes(i))
    }
    return setOf(numbers(this.transactions.length).filter(isCertain))
  }

  /** Orders writers by all their appends. Unobserved appends follow observed ones. */
  private shownOf(key: number): number[] {
    const appended = [...this.writes[key]!].flatMap(([element, writes]) =>
      writes.filter(({ by }) => this.statusOf(by) !== 'aborted').map(({ by }) => ({ element, by })),
    )
    const lists = this.lists[key]!
    const isBefore = (a: string, b: string) => {
      const isSeen = (element: string) => lists.some((list) => list.includes(element))
      return lists.some((list) => list.includes(a) && list.indexOf(a) < list.indexOf(b)) || (isSeen(a) && !isSeen(b))
    }
    return this.transactions.map((_, b) => {
      // Incompatible lists prove no order.
      if (this.history.type !== 'list-append' || !arePrefixes(lists)) return 0
      const own = appended.filter(({ by }) => by === b)
      const others = appended.filter(({ by }) => by !== b)
      return setOf(others.filter((a) => own.some(({ element }) => isBefore(a.element, element))).map(({ by }) => by))
    })
  }
}

export const numbers = (n: number): number[] => [...Array(n).keys()]

const setOf = (members: readonly number[]): number => members.reduce((set, member) => set | (1 << member), 0)

export const has = (set: number, member: number): boolean => ((set >> member) & 1) === 1

function arePrefixes(lists: readonly (readonly string[])[]): boolean {
  return lists.every((a) => lists.every((b) => a.every((element, i) => i >= b.length || element === b[i])))
}
