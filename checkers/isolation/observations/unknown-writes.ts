/**
 * Removes the reads that may have seen an unrecorded write of an indeterminate transaction. A violation among the
 * remaining reads holds whatever was written.
 */
import { initialOf, isList } from '../../../kernel/base/index.js'
import { type Transaction, type Value, valueKey } from '../../history/index.js'
import { comparisonsOf, matchesRow } from '../../history/predicates.js'
import type { Access } from '../../history/transactions.js'
import { KeyIndex } from './key-index.js'
import type { TransactionHistory } from './observations.js'
import { isRepeatedRow } from './predicate-reads.js'

export interface CertainReads {
  readonly history: TransactionHistory
  /** Index of a transaction whose unknown writes made a read uncertain. */
  readonly writer: number
}

/**
 * Returns `undefined` if every read is certain.
 * @param history one without unexpanded predicate reads
 * @param mayRepeatValues whether an unknown write may equal a recorded one, as a delete does. Otherwise it explains only
 * values that nobody else wrote
 */
export function withoutUncertainReads(history: TransactionHistory, mayRepeatValues: boolean): CertainReads | undefined {
  const { transactions, realTime } = history
  if (transactions.every(({ unknownWrites }) => unknownWrites === undefined)) return undefined
  const firstWriterOf = indexUnknownWrites(history)
  const isExplained = mayRepeatValues ? () => false : writtenValuesTest(history)
  let found: number | undefined
  const certain = transactions.map(({ unknownWrites: _, ...transaction }): Transaction => {
    const { status, completed = Infinity, accesses } = transaction
    const ownKeys = new Set<Value>()
    const isCertain = (access: Access): boolean => {
      const { type, key, value, predicate } = access
      if (type === 'write') ownKeys.add(key)
      const writer = type === 'read' && status === 'committed' && !ownKeys.has(key) ? firstWriterOf(key) : undefined
      if (writer === undefined || (realTime && completed < transactions[writer]!.invoked!)) return true
      if (predicate !== undefined && value !== undefined && !matchesRow(predicate, key, value)) return true
      if (isExplained(access)) return true
      found ??= writer
      return false
    }
    // A recorded read keeps its index, and loses its result.
    const kept = accesses.flatMap((access, at): Access[] => {
      // No write explains a row that is returned twice.
      if (isRepeatedRow(accesses, at) || isCertain(access)) return [access]
      const { value: _value, ...unanswered } = access
      return access.predicate === undefined ? [unanswered] : []
    })
    return { ...transaction, accesses: kept }
  })
  return found === undefined ? undefined : { history: { ...history, transactions: certain }, writer: found }
}

/** Returns a lookup of the earliest transaction that may have written a key without a record. */
function indexUnknownWrites(history: TransactionHistory): (key: Value) => number | undefined {
  const index = new KeyIndex(history)
  const writers = new Map<number | undefined, number>()
  for (const [writer, { unknownWrites = [] }] of history.transactions.entries()) {
    for (const predicate of unknownWrites) {
      for (const id of index.coveredKeys(predicate)) if (!writers.has(id)) writers.set(id, writer)
      if (comparisonsOf(predicate).every(([name]) => name !== 'keys')) return lookUp
    }
  }
  return lookUp

  function lookUp(key: Value): number | undefined {
    return writers.get(index.keys.find(key))
  }
}

/** Returns a test of whether all that a read returned was initial or is a recorded write. */
function writtenValuesTest({ transactions, type: kind, initial }: TransactionHistory): (read: Access) => boolean {
  const written = new Set<string>()
  for (const { accesses } of transactions)
    for (const { type, key, value = null } of accesses) if (type !== 'read') written.add(valueKey([key, value]))
  return ({ key, value }) => {
    if (value === undefined) return true
    if (kind === 'list-append') return !isList(value) || value.every((element) => written.has(valueKey([key, element])))
    return valueKey(value) === valueKey(initialOf(initial, key) ?? null) || written.has(valueKey([key, value]))
  }
}
