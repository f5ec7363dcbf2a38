/** The output table. It is outside the job, so it does not roll back with it. */
import { List } from 'immutable'
import { cityOf, type Order } from './configs.js'
import { type Context, choose, type FlushError, next, type Received, send, type Table } from './state.js'

const add = (state: Table, city: string): Table => state.setIn(['counts', city], state.counts.get(city, 0) + 1)

/** A flush that fails before its effect loses the transaction's orders. The operator cannot tell whether it did. */
function flushTransaction(state: Table, { from, transaction }: Received<'flush-transaction'>, { config }: Context) {
  const { errors } = state
  if (errors.size >= (config.errors ?? 0)) return next(state)
  const failure = (table: Table, error: FlushError) =>
    next(table.set('errors', errors.push(error)), send(from, { type: 'flush-failed', transaction }))
  return choose({
    success: next(state),
    'error before the flush': failure(state.deleteIn(['open', transaction]), 'error before the flush'),
    'error after the flush': failure(state, 'error after the flush'),
  })
}

export const receive = {
  increment: (state: Table, { city, order, transaction }: Received<'increment'>) =>
    next(
      transaction === null
        ? add(state, city)
        : state.setIn(['open', transaction], state.open.get(transaction, List<Order>()).push(order)),
    ),
  upsert: (state: Table, { city, count }: Received<'upsert'>) => next(state.setIn(['counts', city], count)),
  'flush-transaction': flushTransaction,
  /** After this, the transaction can be committed even if its owner fails. */
  precommit: (state: Table, { from, transaction }: Received<'precommit'>) =>
    next(state, send(from, { type: 'precommitted', transaction })),
  expire: (state: Table) => next(state.set('open', state.open.clear())),
  // Commits are idempotent.
  commit: (state: Table, { transaction }: Received<'commit'>) => {
    if (state.committed.has(transaction)) return next(state)
    const orders = state.open.get(transaction, List<Order>())
    const committed = state.merge({ open: state.open.delete(transaction), committed: state.committed.add(transaction) })
    return next(orders.reduce((table, order) => add(table, cityOf(order)), committed))
  },
}
