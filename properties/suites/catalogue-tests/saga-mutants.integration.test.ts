/** Faults in the sagas, each with a property that must catch it alone. */
import { describe, expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { logInMemory, orchestratedSaga } from '../../../models/orchestrated-saga/index.js'
import { orderSaga, type Status } from '../../../models/order-saga/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { propertiesFor } from '../../kinds/index.js'
import { orchestratedSagaSuite } from '../orchestrated-saga/suite.js'
import { orderSagaSuite } from '../order-saga/suite.js'

describe('order-saga', () => {
  const { variant, next, mapTransitions } = vocabularyOf(orderSaga)
  type Patch = Parameters<typeof variant<typeof orderSaga.definition.roles, unknown>>[2]
  const CANCELLATIONS = 'a cancellation reaches logistics exactly for the orders that missed the deadline'
  const cancelsSilently: Patch = {
    order: {
      timeout: {
        deadline: (state) =>
          next(
            state.set(
              'orders',
              state.orders.map((): Status => 'CANCELLED'),
            ),
          ),
      },
    },
  }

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
    [
      'a deadline does nothing',
      'confirmed-last',
      'a deadline starts the cancellation of every pending order',
      { order: { timeout: { deadline: (state) => next(state) } } },
    ],
    [
      'a deadline cancels a confirmed order without a notification',
      'confirmed-last',
      "an order's outcome is written once",
      cancelsSilently,
    ],
    [
      'the customer is not told of a cancellation',
      'confirmed-last',
      'an order once confirmed is not cancelled',
      cancelsSilently,
    ],
    [
      'an order is paid for after the order service has lost it',
      'outbox',
      'all steps succeed, or the completed ones are compensated',
      { order: { durable: ['outbox'] } },
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(orderSagaSuite, variant(orderSaga, 'mutant', patch), config, property),
  )
})

describe('orchestrated-saga', () => {
  const { variant, next, send } = vocabularyOf(orchestratedSaga)
  const RESPONSE = 'the customer is told what becomes of the order'

  type Patch = Parameters<typeof variant<typeof orchestratedSaga.definition.roles, unknown>>[2]

  test.each<[string, string, string, Patch]>([
    [
      'a deadline does nothing',
      'deadline',
      'a deadline aborts a saga that has not reached its pivot',
      { orchestrator: { timeout: { deadline: (state) => next(state) } } },
    ],
    [
      'logistics forgets its decision in a crash',
      'forward-recovery',
      'the outcome of the pivot step is written once',
      { logistics: { durable: [] } },
    ],
    [
      'payment forgets a refusal in a crash',
      'forward-recovery',
      'a refused or compensated charge stays closed',
      { payment: { durable: ['wallet'] } },
    ],
    [
      'payment never records a charge',
      'lossy',
      'charged at most once',
      {
        payment: {
          receive: {
            charge: (state, { from, order, amount }) =>
              next(state.set('wallet', state.wallet - amount), send(from, { type: 'done', task: 'charge', order })),
          },
        },
      },
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(orchestratedSagaSuite, variant(orchestratedSaga, 'mutant', patch), config, property),
  )

  test.each(['the saga log is append-only', 'no saga stays open while all services are up'])(
    "a log in memory violates '%s'",
    (property) => expectCaught(orchestratedSagaSuite, logInMemory, 'forward-recovery', property),
  )

  test('the contract accepts an orchestrator that erases its log at the end', () => {
    const forgetful = variant(orchestratedSaga, 'erases-log', ({ orchestrator }) => ({
      orchestrator: {
        receive: {
          done(before, reply, context) {
            const { state, effects } = orchestrator.receive.done(before, reply, context)
            return next(state.log.last() === 'end saga' ? state.delete('log') : state, ...effects)
          },
        },
      },
    }))
    expect(brokenPromises(orchestratedSagaSuite, forgetful, 'failing-compensation')).toEqual([])
  })

  test('the contract notices a deadline that does nothing', () => {
    const idle = variant(orchestratedSaga, 'idle', { orchestrator: { timeout: { deadline: (state) => next(state) } } })
    const givesUp = propertiesFor(orchestratedSagaSuite, 'deadline').filter(
      ({ name, lemma }) => !lemma && name === 'a saga is given up although no service has refused it',
    )
    const isReached = (protocol: object): boolean =>
      runAndRelease(searchOf(protocol as AnyProtocol, givesUp, { system: { config: 'deadline' } })).findings[0]!
        .length !== undefined
    expect([orchestratedSaga, idle].map(isReached)).toEqual([true, false])
  })

  test('a wiped disk is not blamed on the protocol', () => {
    const steps = propertiesFor(orchestratedSagaSuite, 'forward-recovery').filter(({ kind }) => kind === 'step')
    const search = searchOf(orchestratedSagaSuite.protocol, steps, {
      system: { config: 'forward-recovery', faults: { wipe: 1, timeout: 0 } },
    })
    const { findings } = search.run()
    search.release()
    expect(findings.map(({ length }) => length)).toEqual([undefined, undefined, undefined])
  })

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
