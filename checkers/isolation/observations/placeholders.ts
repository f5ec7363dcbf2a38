/**
 * The writes that were invoked with nil as their value, by a transaction whose answer would have filled it in. Each gets a
 * value that no read returns, so that it still orders its transaction, but explains nothing.
 */
import type { Transaction, Value } from '../../history/index.js'
import type { Access } from '../../history/transactions.js'
import type { TransactionHistory } from './observations.js'

const UNRECORDED = '(unrecorded value of step '

export const isUnrecorded = (value: Value | undefined): boolean =>
  typeof value === 'string' && value.startsWith(UNRECORDED)

export const isPlaceholder = ({ type, value, statement }: Access): boolean =>
  (type === 'write' || type === 'append') && value === null && statement !== 'delete'

/** The appends of an aborted transaction are included, because a list may hold each element only once. */
export function withDistinctPlaceholders(history: TransactionHistory): TransactionHistory {
  const isAffected = ({ status, unknownWrites, accesses }: Transaction): boolean =>
    (unknownWrites !== undefined || (status === 'aborted' && history.type === 'list-append')) &&
    accesses.some(isPlaceholder)
  if (!history.transactions.some(isAffected)) return history
  const transactions = history.transactions.map((transaction, index): Transaction => {
    if (!isAffected(transaction)) return transaction
    const accesses = transaction.accesses.map((access, at) =>
      isPlaceholder(access)
        ? { ...access, value: `${UNRECORDED}${(access.step ?? at) + 1} of T${index + 1})` }
        : access,
    )
    return { ...transaction, accesses }
  })
  return { ...history, transactions }
}
