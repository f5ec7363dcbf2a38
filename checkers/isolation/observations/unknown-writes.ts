/**
 * Finds the reads that may have seen an unrecorded write of an indeterminate transaction. A violation among the remaining
 * reads holds whatever was written.
 *
 * An unrecorded write of a register may have any value, also one that the key has had before. The elements of a list are
 * unique, so an unrecorded append explains only an element that nobody else appended.
 */
import { initialOf, isList, sameValue } from '../../../kernel/base/index.js'
import { type Transaction, type Value, valueKey } from '../../history/index.js'
import { comparisonsOf, matchesRow } from '../../history/predicates.js'
import type { Access } from '../../history/transactions.js'
import { KeyIndex } from './key-index.js'
import type { TransactionHistory, UnknownWrite, UnknownWriteCases } from './observations.js'
import { isUnrecorded } from './placeholders.js'
import { isRepeatedRow } from './predicate-reads.js'

export class UncertainReads implements UnknownWriteCases {
  /** The transactions that have unknown writes. */
  readonly #writers: readonly number[]
  readonly #index: KeyIndex
  /** The uncertain reads, by the id of their key. */
  readonly #byKey = new Map<number, Access[]>()
  /** By transaction: the indices of its uncertain reads. */
  readonly #byReader = new Map<number, Set<number>>()
  /** A transaction whose unknown writes made a read uncertain. */
  writer = -1

  /**
   * Returns `undefined` if every read is certain.
   * @param history one without unexpanded predicate reads
   */
  static of(history: TransactionHistory): UncertainReads | undefined {
    if (history.transactions.every(({ unknownWrites }) => unknownWrites === undefined)) return undefined
    const found = new UncertainReads(history)
    return found.writer < 0 ? undefined : found
  }

  private constructor(readonly history: TransactionHistory) {
    const { transactions, realTime, type } = history
    this.#writers = [...transactions.keys()].filter((index) => transactions[index]!.unknownWrites !== undefined)
    this.#index = new KeyIndex(history)
    const firstWriters = this.#firstWriters()
    const isExplained = type === 'list-append' ? appendedElementsTest(history) : () => false
    for (const [reader, { status, completed = Infinity, accesses }] of transactions.entries()) {
      if (status !== 'committed') continue
      const overwritten = new Set<number>()
      for (const [at, access] of accesses.entries()) {
        const id = this.#index.keys.find(access.key)!
        if (access.type === 'write') overwritten.add(id)
        const writer = access.type === 'read' && !overwritten.has(id) ? firstWriters.get(id) : undefined
        if (writer === undefined || (realTime && completed < transactions[writer]!.invoked!)) continue
        if (!dependsOnWrite(accesses, at) || isExplained(access)) continue
        if (this.writer < 0) this.writer = writer
        this.#byKey.getOrInsertComputed(id, () => []).push(access)
        this.#byReader.getOrInsertComputed(reader, () => new Set()).add(at)
      }
    }
  }

  listWrites(max: number): readonly UnknownWrite[] | undefined {
    if (this.history.type !== 'register') return undefined
    const writersByKey = new Map<number, number[]>()
    let count = 0
    for (const writer of this.#writers) {
      const covered = this.history.transactions[writer]!.unknownWrites!.flatMap((each) => this.#index.coveredKeys(each))
      for (const id of new Set(covered)) {
        if (!this.#byKey.has(id)) continue
        if (++count > max) return undefined
        writersByKey.getOrInsertComputed(id, () => []).push(writer)
      }
    }
    return [...writersByKey].flatMap(([id, writers]) => {
      const [key, values] = [this.#index.keys.values[id]!, this.#possibleValues(id)]
      return writers.map((writer) => ({ writer, key, values }))
    })
  }

  /** The history without the uncertain reads. */
  withoutReads(): TransactionHistory {
    return this.#without(this.history.transactions, () => true)
  }

  supposing(writes: readonly UnknownWrite[], values: readonly (Value | undefined)[]): TransactionHistory {
    const transactions = [...this.history.transactions]
    for (const [i, value] of values.entries()) {
      const { writer, key } = writes[i]!
      if (value !== undefined) transactions[writer] = withWrite(transactions[writer]!, key, value)
    }
    const open = writes.slice(values.length)
    return this.#without(transactions, (key) => open.some((write) => sameValue(write.key, key)))
  }

  #without(all: readonly Transaction[], isOpen: (key: Value) => boolean): TransactionHistory {
    const transactions = all.map(({ unknownWrites: _, ...transaction }, reader): Transaction => {
      const uncertain = this.#byReader.get(reader)
      if (uncertain === undefined) return transaction
      // A recorded read keeps its index, and loses its result.
      const accesses = transaction.accesses.flatMap((access, at): Access[] => {
        if (!uncertain.has(at) || !isOpen(access.key)) return [access]
        const { value: _value, ...unanswered } = access
        return access.predicate === undefined ? [unanswered] : []
      })
      return { ...transaction, accesses }
    })
    return { ...this.history, transactions }
  }

  /** By the id of a key: the earliest transaction that may have written it without a record. */
  #firstWriters(): ReadonlyMap<number, number> {
    const writers = new Map<number, number>()
    for (const writer of this.#writers)
      for (const predicate of this.history.transactions[writer]!.unknownWrites!) {
        for (const id of this.#index.coveredKeys(predicate)) if (!writers.has(id)) writers.set(id, writer)
        if (comparisonsOf(predicate).every(([name]) => name !== 'keys')) return writers
      }
    return writers
  }

  /** Nil stands for every version that a query omits, since it matches no predicate. */
  #possibleValues(id: number): (Value | undefined)[] {
    const { transactions, initial } = this.history
    const read = new Map(this.#byKey.get(id)!.map(({ value = null }) => [valueKey(value), value]))
    const recorded = new Set([valueKey(initialOf(initial, this.#index.keys.values[id]!) ?? null)])
    for (const { status, accesses } of transactions)
      for (const { type, key, value = null } of accesses)
        if (type === 'write' && status !== 'aborted' && this.#index.keys.find(key) === id) recorded.add(valueKey(value))
    const select = (isRecorded: boolean): Value[] =>
      [...read].filter(([name]) => recorded.has(name) === isRecorded).map(([, value]) => value)
    return [...select(false), undefined, ...select(true)]
  }
}

/** No write explains a row that is returned twice, or that does not match its query. */
function dependsOnWrite(accesses: readonly Access[], at: number): boolean {
  const { key, value, predicate, isOmitted = false } = accesses[at]!
  if (value === undefined) return isOmitted
  return predicate === undefined || (matchesRow(predicate, key, value) && !isRepeatedRow(accesses, at))
}

/** Fills in the last write of the key if that is a placeholder, and otherwise adds one. */
function withWrite(transaction: Transaction, key: Value, value: Value): Transaction {
  const { accesses, recordedSteps } = transaction
  const last = accesses.findLastIndex((access) => access.type === 'write' && sameValue(access.key, key))
  if (isUnrecorded(accesses[last]?.value))
    return { ...transaction, accesses: accesses.with(last, { ...accesses[last]!, value }) }
  const write: Access = { type: 'write', key, value }
  if (recordedSteps === undefined) return { ...transaction, accesses: [...accesses, write] }
  return {
    ...transaction,
    accesses: [...accesses, { ...write, step: recordedSteps }],
    recordedSteps: recordedSteps + 1,
  }
}

/** Returns a test of whether every element that a read returned has a recorded append. */
function appendedElementsTest({ transactions }: TransactionHistory): (read: Access) => boolean {
  const appended = new Set<string>()
  for (const { accesses } of transactions)
    for (const { type, key, value = null } of accesses) if (type === 'append') appended.add(valueKey([key, value]))
  return ({ key, value }) => !isList(value) || value.every((element) => appended.has(valueKey([key, element])))
}
