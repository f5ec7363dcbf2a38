/** Idempotent sink variants, each with one planted bug. */
import { Map } from 'immutable'
import { vocabularyOf } from '../../kernel/index.js'
import { idempotentSink } from './model.js'

const { next, send, complete, variant } = vocabularyOf(idempotentSink)

/** `UPDATE daily SET order_count = order_count + 1`: a replayed order is counted again. */
export const incrementOnReplay = variant(idempotentSink, 'increment-on-replay', {
  sink: {
    receive: {
      count: (state, { from, offset }) =>
        next(state.set('dailyCount', state.dailyCount + 1), send(from, { type: 'written', offset })),
    },
  },
})

/** The offset is committed before the write, as with auto-commit. */
export const commitBeforeEffect = variant(idempotentSink, 'commit-before-effect', {
  rules: { steps: ['commit', 'write'] },
})

/** `INSERT INTO orders` without a key: a replayed order gets a second row. */
export const insertWithoutKey = variant(idempotentSink, 'insert-without-key', {
  sink: {
    receive: {
      insert: (state, { from, order, offset }) =>
        next(state.set('orders', state.orders.push(order)), send(from, { type: 'written', offset })),
    },
  },
})

/** `… WHERE run != EXCLUDED.run`: blocks an immediate retry, but lets an older run overwrite a newer one. */
export const guardedByRunId = variant(idempotentSink, 'guarded-by-run-id', {
  sink: {
    receive: {
      upsert: (state, { from, run, orderCount }) =>
        next(
          state.writtenByRun !== run ? state.merge({ orderCount, writtenByRun: run }) : state,
          send(from, { type: 'upserted', run }),
        ),
    },
  },
})

/**
 * Expiry only deletes the keys, so a write that is repeated later counts as new. Reported for JetStream's duplicate
 * window, which ends while the sender still repeats a message: github.com/nats-io/nats-server/issues/7302.
 */
export const expiryForgetsOrders = variant(idempotentSink, 'expiry-forgets-orders', {
  sink: { invoke: { expire: (state, { id }) => next(state.set('inbox', Map()), complete(id)) } },
})
