/** Faults in the sagas that need two orders, or a command that is repeated after it has used up a resource. */
import { describe, test } from 'vitest'
import { vocabularyOf } from '../kernel/index.js'
import { orchestratedSaga } from '../models/orchestrated-saga/index.js'
import { orderSaga } from '../models/order-saga/index.js'
import { expectCaught } from '../test/caught.js'
import { orchestratedSagaSuite } from './orchestrated-saga/suite.js'
import { orderSagaSuite } from './order-saga/suite.js'

describe('order-saga', () => {
  const { variant, next, mapTransitions } = vocabularyOf(orderSaga)
  type Patch = Parameters<typeof variant<typeof orderSaga.definition.roles, unknown>>[2]
  const CANCELLATIONS = 'a cancellation reaches logistics exactly for the orders that missed the deadline'

  test.each<[string, string, string, Patch]>([
    [
      'a deadline requests the cancellation of only one late order',
      'two-orders-deadline',
      CANCELLATIONS,
      ({ order }) => ({
        order: {
          timeout: {
            deadline: (state, context) =>
              mapTransitions(order.timeout.deadline(state, context), (after) =>
                next(after.state, ...after.effects.slice(0, 1)),
              ),
          },
        },
      }),
    ],
    [
      'logistics ignores a cancellation once it has decided any order',
      'two-orders-deadline',
      CANCELLATIONS,
      ({ logistics }) => ({
        logistics: {
          receive: {
            'order.cancellation.requested': (state, event, context) =>
              state.deliveries.isEmpty()
                ? logistics.receive['order.cancellation.requested'](state, event, context)
                : next(state),
          },
        },
      }),
    ],
    [
      'inventory refuses an order because another one was given up',
      'two-orders-deadline',
      'no step fails without a cause',
      ({ inventory }) => ({
        inventory: {
          receive: {
            'payment.completed': (state, event, context) =>
              inventory.receive['payment.completed'](
                state.reservations.includes('refused') ? state.setIn(['reservations', event.order], 'refused') : state,
                event,
                context,
              ),
          },
        },
      }),
    ],
    [
      'a relay publishes only the first row of its outbox',
      'two-orders-outbox',
      'no order is stuck',
      ({ payment }) => ({
        payment: {
          timeout: {
            relay: (state, context) => payment.timeout.relay(state.set('outbox', state.outbox.take(1)), context),
          },
        },
      }),
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(orderSagaSuite, variant(orderSaga, 'mutant', patch), config, property),
  )
})

describe('orchestrated-saga', () => {
  const { variant, next, send } = vocabularyOf(orchestratedSaga)
  const RESPONSE = 'the customer is told what becomes of the order'

  test('the balance is checked before the idempotency key', () => {
    const mutant = variant(orchestratedSaga, 'mutant', ({ payment }) => ({
      payment: {
        receive: {
          charge: (state, command, context) =>
            state.wallet < command.amount
              ? next(state, send(command.from, { type: 'refused', task: 'charge', order: command.order, reason: '' }))
              : payment.receive.charge(state, command, context),
        },
      },
    }))
    expectCaught(orchestratedSagaSuite, mutant, 'exact-retried', RESPONSE)
  })

  test('the stock is checked before the idempotency key', () => {
    const mutant = variant(orchestratedSaga, 'mutant', ({ restaurant }) => ({
      restaurant: {
        receive: {
          reserve: (state, command, context) =>
            state.tickets.count((ticket) => ticket === 'reserved') >= (context.config.stock ?? Infinity)
              ? next(state, send(command.from, { type: 'refused', task: 'reserve', order: command.order, reason: '' }))
              : restaurant.receive.reserve(state, command, context),
        },
      },
    }))
    expectCaught(orchestratedSagaSuite, mutant, 'exact-retried', RESPONSE)
  })
})
