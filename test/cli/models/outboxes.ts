/** An outbox whose recovery sends its pending events in pages. */
import { finallyHolds, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Record, Set } from 'immutable'

const { role, next, send, complete, protocol } = vocabulary<{
  role: 'service' | 'broker'
  operation: { f: 'order'; value: number }
  message: { type: 'event'; order: number } | { type: 'ack'; order: number }
  config: { orders: number }
}>()
const Service = Record({ stored: 0, outbox: List<number>() })
const Broker = Record({ orders: Set<number>() })

const publish = (order: number) => send('broker', { type: 'event', order })

/** `resent` selects the orders of the outbox that a restart publishes again. */
function outboxWith(name: string, resent: (pending: List<number>) => List<number>) {
  const service = role({
    durable: ['stored', 'outbox'],
    init: () => Service(),
    recover: (state) => next(state, ...resent(state.outbox).map(publish)),
    invoke: {
      order: (state, { id, value }) =>
        next(state.merge({ stored: state.stored + 1, outbox: state.outbox.push(value) }), publish(value), complete(id)),
    },
    receive: {
      ack: (state, { order }) => next(state.update('outbox', (outbox) => outbox.filter((each) => each !== order))),
    },
  })
  const broker = role({
    reliable: true,
    init: () => Broker(),
    receive: {
      event: (state, { from, order }) =>
        next(state.set('orders', state.orders.add(order)), send(from, { type: 'ack', order })),
    },
  })
  return protocol({
    name,
    roles: { service, broker },
    cluster: () => ({ service: 1, broker: 1 }),
    configs: { default: { orders: 2 } },
    fields: { orders: { about: 'the orders to place', least: 1, tried: 3 } },
    workload: ({ orders }) => [Array.from({ length: orders }, (_, value) => ({ f: 'order' as const, value }))],
    faults: { crash: 1, restart: 1 },
  })
}

const published = finallyHolds<ViewOf<ReturnType<typeof outboxWith>>>(
  'every order is published',
  ({ nodes }) => nodes.service[0]!.stored === nodes.broker[0]!.orders.size,
)

export const pageOfTen = suite(
  outboxWith('page-of-ten', (pending) => pending.take(10)),
  [published],
)
export const pageOfThirty = suite(
  outboxWith('page-of-thirty', (pending) => pending.take(30)),
  [published],
)
export const everyPage = suite(
  outboxWith('every-page', (pending) => pending.take(10).concat(pending.skip(10))),
  [published],
)
