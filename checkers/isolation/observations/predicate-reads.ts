/**
 * Reduces predicate reads to reads of single keys.
 *
 * A query sees one version of every key: its version set (Adya, 1999). A returned row is an ordinary read. An omitted
 * key is a read of some version that does not match. If no version of a key matches, the query may have seen whichever
 * one a level requires, so that read is left out.
 */
import { HistoryError, sameValue, type Transaction, valueKey } from '../../history/index.js'
import type { RowPredicate } from '../../history/predicates.js'
import type { Access } from '../../history/transactions.js'
import { KeyIndex } from './key-index.js'
import { expectConsistentNumbers } from './numerals.js'
import type { TransactionHistory } from './observations.js'

/** Maximum number of omitted rows (about 500 MB). Queries of a growing table omit quadratically many. */
export const OMITTED_MAX = 4_000_000
/** Maximum number of versions tested against predicates (a few seconds). */
const TESTS_MAX = 200_000_000

export interface Expansion {
  readonly history: TransactionHistory
  /** Whether a limit was reached, so that later queries have only their returned rows. */
  readonly isTruncated: boolean
}

export const hasPredicateReads = ({ transactions }: TransactionHistory): boolean =>
  transactions.some(({ accesses }) => accesses.some(({ type }) => type === 'predicate-read'))

/** Whether two steps of one transaction are the same row of the same query. */
export const areCopiesOfRow = (a: Access | undefined, b: Access | undefined): boolean =>
  a?.predicate !== undefined && b?.predicate !== undefined && a.step === b.step && sameValue(a.key, b.key)

/** Whether an expanded step is a row that its query returned more than once. The copies are adjacent. */
export const isRepeatedRow = (accesses: readonly Access[], at: number): boolean =>
  areCopiesOfRow(accesses[at], accesses[at + 1]) || (at > 0 && areCopiesOfRow(accesses[at - 1], accesses[at]))

/**
 * Replaces each predicate read by one read per returned or omitted row. O(steps + omitted rows).
 * @throws HistoryError for a predicate that does not fit the history; `position` is the transaction index
 */
export function expandPredicateReads(history: TransactionHistory, omittedMax = OMITTED_MAX): Expansion {
  expectConsistentNumbers(history)
  const index = new KeyIndex(history)
  const queries = new Map<string, { readonly predicate: RowPredicate; readonly keys: readonly number[] }>()
  const returnedBy = new Int32Array(index.keys.size)
  let [queryCount, omitted, isTruncated] = [0, 0, false]

  const addQuery = (accesses: Access[], { key: given, value: rows }: Access, step: number, position: number) => {
    if (history.type !== 'register')
      throw new HistoryError({
        position,
        expected: 'only reads and appends in a list-append history',
        got: 'a predicate read',
      })
    if (rows === undefined) return
    isTruncated ||= omitted > omittedMax || index.tested > TESTS_MAX
    const { predicate, keys } = queries.getOrInsertComputed(valueKey(given), () => ({
      predicate: given as RowPredicate,
      keys: isTruncated ? [] : index.matchingKeys(given as RowPredicate, position),
    }))
    queryCount += 1
    const first = accesses.length
    let hasCopies = false
    for (const [key, value] of index.rowsOf(rows)) {
      const id = index.keys.find(key)!
      hasCopies ||= returnedBy[id] === queryCount
      returnedBy[id] = queryCount
      accesses.push({ type: 'read', key, value, predicate, step })
    }
    // `isRepeatedRow` looks only at neighbours.
    if (hasCopies)
      for (const row of accesses.splice(first).sort((a, b) => index.keys.find(a.key)! - index.keys.find(b.key)!))
        accesses.push(row)
    for (const id of isTruncated ? [] : keys) {
      if (returnedBy[id] === queryCount) continue
      accesses.push({ type: 'read', key: index.keys.values[id]!, predicate, isOmitted: true, step })
      omitted += 1
    }
  }

  const transactions = history.transactions.map((transaction, position): Transaction => {
    const accesses: Access[] = []
    for (const [step, access] of transaction.accesses.entries()) {
      if (access.type === 'predicate-read') addQuery(accesses, access, step, position)
      else accesses.push({ step, ...access })
    }
    // The copy has no spare capacity.
    return { ...transaction, accesses: accesses.slice(), recordedSteps: transaction.accesses.length }
  })
  return { history: { ...history, transactions }, isTruncated }
}
