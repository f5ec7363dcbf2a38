/**
 * The lists of a history as read uncommitted judges them. That level orders only the versions of committed transactions, and allows
 * a read to show any other element. So a writer that aborted or timed out orders nothing, even if its element was read.
 */
import { type Value, valueKey } from '../../history/index.js'
import type { Observations } from './observations.js'
import { observeItems } from './observe-items.js'

const views = new WeakMap<Observations, Observations>()

/** Removes from every read the elements that no committed transaction appended. Returns `seen` if they cannot affect the order. */
export function withCommittedElementsOnly(seen: Observations): Observations {
  const { history, transactionOf, isContradicted } = seen
  if (history.type !== 'list-append') return seen
  return views.getOrInsertComputed(seen, () => {
    const hasUnknownWriter = transactionOf.some((t) => history.transactions[t]!.status !== 'committed')
    if (!hasUnknownWriter && !isContradicted.includes(1)) return seen
    const nameOf = (key: Value, element: Value | undefined): string => valueKey([key, element ?? null])
    const committed = new Set<string>()
    for (const { status, accesses } of history.transactions)
      for (const { type, key, value } of status === 'committed' ? accesses : [])
        if (type === 'append') committed.add(nameOf(key, value))
    const transactions = history.transactions.map((transaction) => ({
      ...transaction,
      accesses: transaction.accesses.map((access) =>
        access.type === 'read' && Array.isArray(access.value)
          ? { ...access, value: access.value.filter((element) => committed.has(nameOf(access.key, element))) }
          : access,
      ),
    }))
    const view = observeItems({ ...history, transactions })
    views.set(view, view)
    return view
  })
}
