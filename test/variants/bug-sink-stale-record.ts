/**
 * A bug. Orders are inserted concurrently, as in `sink-parallel.ts`, but a restarted consumer starts from the first record that it
 * gets. That may answer a fetch from before the crash, and lie beyond an order whose insertion was lost.
 */
import { type Context, suite, type VocabularyOf, vocabularyOf } from 'faultline'
import { idempotentSink } from 'faultline/models/idempotent-sink'
import { propertiesOf } from 'faultline/properties'
import { Map } from 'immutable'

const { variant, next, send, setTimer } = vocabularyOf(idempotentSink, {
  state: { consumer: { open: Map<number, string>(), unconfirmed: null as number | null } },
  messages: { end: { asked: null as number | null } },
})
const isOrdered = ({ config }: Context<VocabularyOf<typeof idempotentSink>>) =>
  config.table !== 'orders' || !!config.expiries

const parallel = variant(idempotentSink, 'stale-record', ({ broker, consumer }) => ({
  broker: {
    receive: {
      fetch: (state, fetch, context) =>
        (fetch.offset ?? state.committed) < context.config.orders.length
          ? broker.receive.fetch(state, fetch, context)
          : next(state, send(fetch.from, { type: 'end', asked: fetch.offset })),
    },
  },
  consumer: {
    receive: {
      record(state, record, context) {
        if (isOrdered(context)) return consumer.receive.record(state, record, context)
        const { offset, order } = record
        if ((state.offset ?? offset) !== offset) return next(state)
        return next(
          state.merge({ offset: offset + 1, open: state.open.set(offset, order), isDone: false }),
          send('sink', { type: 'insert', order, offset }),
          send('broker', { type: 'fetch', offset: offset + 1 }),
          setTimer('retry'),
        )
      },
      // An `end` may answer a fetch from before a crash, so it names the offset that was asked for.
      end: (state, end, context) =>
        isOrdered(context) || state.offset === end.asked ? consumer.receive.end(state, end, context) : next(state),
      written(state, written, context) {
        if (isOrdered(context)) return consumer.receive.written(state, written, context)
        if (!state.open.has(written.offset)) return next(state)
        const open = state.open.delete(written.offset)
        const offset = open.keySeq().min() ?? state.offset!
        return next(state.merge({ open, unconfirmed: offset }), send('broker', { type: 'commit', offset }))
      },
      committed: (state, committed, context) =>
        isOrdered(context)
          ? consumer.receive.committed(state, committed, context)
          : next(committed.offset === state.unconfirmed ? state.set('unconfirmed', null) : state),
    },
    timeout: {
      retry(state, context) {
        if (isOrdered(context)) return consumer.timeout.retry(state, context)
        const requests = [
          ...[...state.open].map(([offset, order]) => send('sink', { type: 'insert', order, offset })),
          ...(state.isDone ? [] : [send('broker', { type: 'fetch', offset: state.offset })]),
          ...(state.unconfirmed === null ? [] : [send('broker', { type: 'commit', offset: state.unconfirmed })]),
        ]
        return requests.length === 0 ? next(state) : next(state, ...requests, setTimer('retry'))
      },
    },
  },
}))

export const checks = suite(parallel, propertiesOf(idempotentSink))
