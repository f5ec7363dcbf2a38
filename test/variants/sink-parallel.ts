/**
 * Correct. Orders are inserted concurrently, and the offset of the oldest open one is committed (Confluent's parallel
 * consumer). The daily count and the expiring keys need their writes in order, so they keep the sequential consumer.
 */
import { type Context, suite, type VocabularyOf, vocabularyOf } from 'faultline'
import { idempotentSink } from 'faultline/models/idempotent-sink'
import { propertiesOf } from 'faultline/properties'
import { Map } from 'immutable'

const { variant, next, send, setTimer } = vocabularyOf(idempotentSink, {
  state: { consumer: { open: Map<number, string>(), unconfirmed: null as number | null } },
  messages: { record: { asked: null as number | null }, end: { asked: null as number | null } },
})
const isOrdered = ({ config }: Context<VocabularyOf<typeof idempotentSink>>) =>
  config.table !== 'orders' || !!config.expiries

const parallel = variant(idempotentSink, 'parallel', ({ consumer }) => ({
  broker: {
    receive: {
      // A reply may answer a fetch from before a crash, so it names the offset that was asked for.
      fetch(state, { from, offset: asked }, { config }) {
        const offset = asked ?? state.committed
        const order = config.orders[offset]
        return next(
          state,
          send(from, order === undefined ? { type: 'end', asked } : { type: 'record', offset, order, asked }),
        )
      },
    },
  },
  consumer: {
    receive: {
      record(state, record, context) {
        if (isOrdered(context)) return consumer.receive.record(state, record, context)
        const { offset, order, asked } = record
        if (asked !== state.offset) return next(state)
        return next(
          state.merge({ offset: offset + 1, open: state.open.set(offset, order), isDone: false }),
          send('sink', { type: 'insert', order, offset }),
          send('broker', { type: 'fetch', offset: offset + 1 }),
          setTimer('retry'),
        )
      },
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
