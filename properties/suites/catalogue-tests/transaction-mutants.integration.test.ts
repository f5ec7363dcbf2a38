/** Small faults in the sink, two-phase commit and the sagas, each with the configuration and property that notice it. */
import { describe, test } from 'vitest'
import { vocabularyOf } from '../../../kernel/index.js'
import { idempotentSink } from '../../../models/idempotent-sink/index.js'
import { orchestratedSaga } from '../../../models/orchestrated-saga/index.js'
import { orderSaga } from '../../../models/order-saga/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { idempotentSinkSuite } from '../idempotent-sink/suite.js'
import { orchestratedSagaSuite } from '../orchestrated-saga/suite.js'
import { orderSagaSuite } from '../order-saga/suite.js'
import { twoPhaseCommitSuite } from '../two-phase-commit/suite.js'

const RESPONSE = 'every client gets a response'
const MONEY = 'money is conserved, and the wallet is never overdrawn'
const STOCK = 'stock is conserved, and never oversold'

const isNot = (kind: string) => (each: { effect: string }) => each.effect !== kind

describe('idempotent-sink', () => {
  const { variant, next, filterEffects, mapTransitions } = vocabularyOf(idempotentSink)
  type Patch = Parameters<typeof variant<typeof idempotentSink.definition.roles, unknown>>[2]
  const TABLES = 'the tables end with every order exactly once'
  const LAST_RUN = 'the report ends with the result of the last run'
  const COUNT = 'the report has the count of the run that wrote it'
  const FINISHES = 'the consumer reaches the end of the partition'

  test.each<[string, string, string, Patch]>([
    [
      'the daily count is off by one',
      'daily-count',
      TABLES,
      ({ sink }) => ({
        sink: {
          receive: {
            count: (state, write, context) =>
              mapTransitions(sink.receive.count(state, write, context), (after) =>
                next(after.state.set('dailyCount', after.state.dailyOffset - 1), ...after.effects),
              ),
          },
        },
      }),
    ],
    [
      'a count is written as a row',
      'daily-count',
      TABLES,
      ({ sink }) => ({
        sink: {
          receive: {
            count: (state, write, context) => sink.receive.insert(state, { ...write, type: 'insert' }, context),
          },
        },
      }),
    ],
    [
      'the upsert adds to the report',
      'two-runs',
      COUNT,
      ({ sink }) => ({
        sink: {
          receive: {
            upsert: (state, write, context) =>
              sink.receive.upsert(state, { ...write, orderCount: state.orderCount + write.orderCount }, context),
          },
        },
      }),
    ],
    [
      'the upsert keeps the higher count',
      'lower-recount',
      COUNT,
      ({ sink }) => ({
        sink: {
          receive: {
            upsert: (state, write, context) =>
              sink.receive.upsert(
                state,
                { ...write, orderCount: Math.max(state.orderCount, write.orderCount) },
                context,
              ),
          },
        },
      }),
    ],
    ['a run does not resume after a crash', 'one-run', LAST_RUN, { run: { recover: (state) => next(state) } }],
    ['a run forgets its number in a crash', 'one-run', LAST_RUN, { run: { durable: ['op', 'isDone'] } }],
    [
      'a run retries only once',
      'lower-recount',
      LAST_RUN,
      ({ run }) => ({
        run: {
          timeout: { retry: (state, context) => filterEffects(run.timeout.retry(state, context), isNot('set-timer')) },
        },
      }),
    ],
    [
      'a restarted run does not retry',
      'lower-recount',
      LAST_RUN,
      ({ run }) => ({
        run: { recover: (state, context) => filterEffects(run.recover(state, context), isNot('set-timer')) },
      }),
    ],
    [
      'a run does not note its acknowledgement',
      'two-runs',
      'every run finishes',
      ({ run }) => ({
        run: {
          receive: {
            upserted: (state, message, context) =>
              mapTransitions(run.receive.upserted(state, message, context), ({ effects }) => next(state, ...effects)),
          },
        },
      }),
    ],
    [
      'the consumer retries only once',
      'three-orders',
      FINISHES,
      ({ consumer }) => ({
        consumer: {
          timeout: {
            retry: (state, context) => filterEffects(consumer.timeout.retry(state, context), isNot('set-timer')),
          },
        },
      }),
    ],
    [
      'the consumer rereads its first order forever',
      'orders',
      FINISHES,
      ({ consumer }) => ({
        consumer: {
          receive: {
            committed: (state, _, context) =>
              state.step === 1 ? consumer.recover(state.merge({ order: null, step: 0 }), context) : next(state),
          },
        },
      }),
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(idempotentSinkSuite, variant(idempotentSink, 'mutant', patch), config, property),
  )
})

describe('two-phase-commit', () => {
  const { variant, filterEffects } = vocabularyOf(twoPhaseCommit)
  type Patch = Parameters<typeof variant<typeof twoPhaseCommit.definition.roles, unknown>>[2]

  test.each<[string, string, string, Patch]>([
    [
      'an unwilling participant votes yes',
      'one-unwilling',
      'an unwilling participant never votes yes',
      ({ participant }) => ({
        participant: {
          receive: {
            prepare: (state, message, context) =>
              participant.receive.prepare(state, message, { ...context, config: { ...context.config, unwilling: [] } }),
          },
        },
      }),
    ],
    [
      'a participant forgets its abort in a crash',
      'one-unwilling',
      'every participant that voted no aborts',
      { participant: { durable: ['vote'] } },
    ],
    [
      'a vote timeout is not reported to the client',
      'coordinator-lost',
      RESPONSE,
      ({ coordinator }) => ({
        coordinator: {
          timeout: { votes: (state, context) => filterEffects(coordinator.timeout.votes(state, context), isNot('ok')) },
        },
      }),
    ],
    [
      'a restart aborts a transaction that has not begun',
      'willing',
      RESPONSE,
      ({ coordinator }) => ({ coordinator: { recover: coordinator.timeout.votes } }),
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(twoPhaseCommitSuite, variant(twoPhaseCommit, 'mutant', patch), config, property),
  )
})

describe('order-saga', () => {
  const { variant, next, filterEffects, mapTransitions } = vocabularyOf(orderSaga)
  type Patch = Parameters<typeof variant<typeof orderSaga.definition.roles, unknown>>[2]

  /** The balance check sees `extra` more rupees than the wallet holds. */
  const misreadsBalance =
    (extra: number): Patch =>
    ({ payment }) => ({
      payment: {
        receive: {
          'order.placement.requested': (state, event, context) =>
            mapTransitions(
              payment.receive['order.placement.requested'](state.set('wallet', state.wallet + extra), event, context),
              (after) => next(after.state.set('wallet', after.state.wallet - extra), ...after.effects),
            ),
        },
      },
    })

  test.each<[string, string, string, Patch]>([
    ['the balance is not checked', 'short-wallet', MONEY, misreadsBalance(1_000)],
    ['an exact balance is refused', 'two-in-stock', 'no step fails without a cause', misreadsBalance(-1)],
    [
      'a refund on inventory.failed credits nothing',
      'as-written',
      MONEY,
      ({ payment }) => ({
        payment: {
          receive: {
            'inventory.failed': (state, event, context) =>
              mapTransitions(payment.receive['inventory.failed'](state, event, context), (after) =>
                next(after.state.set('wallet', state.wallet), ...after.effects),
              ),
          },
        },
      }),
    ],
    [
      'a requested refund credits nothing',
      'confirmed-last',
      MONEY,
      ({ payment }) => ({
        payment: {
          receive: {
            'payment.refund.requested': (state, event, context) =>
              mapTransitions(payment.receive['payment.refund.requested'](state, event, context), (after) =>
                next(after.state.set('wallet', state.wallet), ...after.effects),
              ),
          },
        },
      }),
    ],
    ['the wallet is not durable', 'outbox', MONEY, { payment: { durable: ['payments', 'outbox'] } }],
    ['the stock is not durable', 'outbox', STOCK, { inventory: { durable: ['reservations', 'outbox'] } }],
    [
      'placing an order gets no response',
      'as-written',
      RESPONSE,
      ({ order }) => ({
        order: {
          invoke: {
            place: (state, operation, context) =>
              filterEffects(order.invoke.place(state, operation, context), isNot('ok')),
          },
        },
      }),
    ],
    [
      'a cancellation is announced as a confirmation',
      'confirmed-last',
      'the customer is told the true outcome, once',
      ({ notification }) => ({
        notification: {
          receive: {
            'order.cancelled': (state, event, context) =>
              notification.receive['order.confirmed'](state, { ...event, type: 'order.confirmed' }, context),
          },
        },
      }),
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(orderSagaSuite, variant(orderSaga, 'mutant', patch), config, property),
  )
})

describe('orchestrated-saga', () => {
  const { variant, next, filterEffects, mapTransitions } = vocabularyOf(orchestratedSaga)
  type Patch = Parameters<typeof variant<typeof orchestratedSaga.definition.roles, unknown>>[2]

  test.each<[string, string, string, Patch]>([
    [
      'the balance is not checked',
      'short-wallet',
      MONEY,
      ({ payment }) => ({
        payment: {
          receive: {
            charge: (state, command, context) =>
              mapTransitions(
                payment.receive.charge(state.set('wallet', state.wallet + 1_000), command, context),
                (after) => next(after.state.set('wallet', after.state.wallet - 1_000), ...after.effects),
              ),
          },
        },
      }),
    ],
    ['the wallet is not durable', 'forward-recovery', MONEY, { payment: { durable: ['charges'] } }],
    [
      'the stock is not checked',
      'last-item',
      'stock is never oversold',
      ({ restaurant }) => ({
        restaurant: {
          receive: {
            reserve: (state, command, context) =>
              restaurant.receive.reserve(state, command, { ...context, config: { ...context.config, stock: 2 } }),
          },
        },
      }),
    ],
    [
      'a command is retried only once',
      'two-losses',
      'no saga stays open while all services are up',
      ({ orchestrator }) => ({
        orchestrator: {
          timeout: {
            retry: (state, context) => filterEffects(orchestrator.timeout.retry(state, context), isNot('set-timer')),
          },
        },
      }),
    ],
    [
      'a refused order gets no response',
      'calm',
      RESPONSE,
      ({ orchestrator }) => ({
        orchestrator: {
          receive: {
            refused: (state, reply, context) =>
              filterEffects(orchestrator.receive.refused(state, reply, context), isNot('ok')),
          },
        },
      }),
    ],
  ])('%s', (_, config, property, patch) =>
    expectCaught(orchestratedSagaSuite, variant(orchestratedSaga, 'mutant', patch), config, property),
  )
})
