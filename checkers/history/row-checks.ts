/** Checks the keys and initial rows of a table: a history with the steps `insert`, `delete` or `rp`. */
import { isList, isRecord, sameValue, showValue, type Value } from '../../kernel/base/index.js'
import { HistoryError } from './error.js'
import { isPredicate } from './predicates.js'
import { isRows, rowsAsRecord } from './row-steps.js'
import type { Access, RecordedTransactions, Transaction } from './transactions.js'

const isQuery = ({ type }: Access): boolean => type === 'predicate-read'
const isRowStep = (access: Access): boolean => isQuery(access) || access.statement !== undefined

/** @throws HistoryError for a step of a table whose key is a predicate, or for a committed one without a key */
export function expectRowKeys(transactions: readonly Transaction[]): void {
  if (!transactions.some(({ accesses }) => accesses.some(isRowStep))) return
  for (const { status, accesses, invoked } of transactions)
    for (const access of accesses) {
      const { key } = access
      if (isQuery(access) || (key === null ? status !== 'committed' : !(isList(key) && isPredicate(key)))) continue
      throw new HistoryError({
        position: invoked!,
        expected: 'the key of one row',
        got: showValue(key),
        hint:
          key === null
            ? 'record a generated key in the completion'
            : 'record a statement with WHERE as an rp with the old rows, followed by one write per row',
      })
    }
}

/**
 * Returns the initial value that a flag or the settings line declares. A table may have it as pairs.
 * @throws HistoryError if it contradicts the `init` operation, does not say which rows exist, or puts elements into a list
 */
export function declaredInitial(declared: Value, { initial = null, transactions, type }: RecordedTransactions): Value {
  const has = (test: (access: Access) => boolean) => transactions.some(({ accesses }) => accesses.some(test))
  const refuse = (expected: string, hint: string) =>
    new HistoryError({ position: 0, expected, got: showValue(declared), hint })
  const hasElements = (value: Value): boolean => isList(value) && value.length > 0
  if (type === 'list-append' && (isRecord(declared) ? Object.values(declared) : [declared]).some(hasElements))
    throw refuse('lists that start empty', 'append their first elements in a transaction')
  const isTable = initial !== null || has(isRowStep)
  const given = isTable && isList(declared) && isRows(declared) ? rowsAsRecord(declared) : declared
  if (initial !== null && given !== null && !sameValue(given, initial))
    throw refuse(`the initial rows of the init operation, ${showValue(initial)}`, 'declare them only once')
  if (initial !== null) return initial
  // Text that is not JSON is taken for a string, which would be the value of every row.
  const isMistyped = isTable && typeof given === 'string' && /^\s*[[{]/.test(given)
  if (isMistyped || (given !== null && !isRecord(given) && has(isQuery)))
    throw refuse('the initial rows of a table as JSON', 'write them as {"1": 10}, with double quotes around each key')
  return given
}
