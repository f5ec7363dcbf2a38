/**
 * One high-water mark in place of all keys, as for Kafka's idempotent producer. `dailyOffset` holds it for both
 * tables.
 */
import { suite, vocabularyOf } from 'faultline'
import { idempotentSink } from 'faultline/models/idempotent-sink'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send } = vocabularyOf(idempotentSink)

const rows = variant(idempotentSink, 'rows', {
  sink: {
    receive: {
      insert: (state, { from, order, offset }) =>
        next(
          offset < state.dailyOffset
            ? state
            : state.merge({ orders: state.orders.push(order), dailyOffset: offset + 1 }),
          send(from, { type: 'written', offset }),
        ),
    },
  },
})

const highWaterMark = variant(rows, 'high-water-mark', {
  sink: {
    receive: {
      count: (state, { from, offset }) =>
        next(
          offset < state.dailyOffset
            ? state
            : state.merge({ dailyCount: state.dailyCount + 1, dailyOffset: offset + 1 }),
          send(from, { type: 'written', offset }),
        ),
    },
  },
})

export const checks = suite(highWaterMark, propertiesOf(idempotentSink))
