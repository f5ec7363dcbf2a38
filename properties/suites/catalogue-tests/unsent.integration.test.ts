/** The families whose designs recover from a message that a crash loses meet that fault, and so do their variants. */
import { describe, expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyProtocol, System, vocabularyOf } from '../../../kernel/index.js'
import { multiLeader } from '../../../models/multi-leader/index.js'
import { Outbox, orderSaga } from '../../../models/order-saga/index.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { catalogue } from '../../catalogue.js'
import { isSampledConfig } from '../../internal.js'
import { expectationIn } from '../../kinds/suite.js'
import { multiLeaderSuite } from '../multi-leader/suite.js'
import { orderSagaSuite } from '../order-saga/suite.js'

test.each([
  'order-saga',
  'orchestrated-saga',
  'idempotent-sink',
  'upsert-sink',
  'two-phase-commit',
  'xa-commit',
  'multi-leader',
])('in the general configurations of %s, a crash can lose messages', (name) => {
  const { protocol } = catalogue.find((suite) => suite.protocol.name === name)!
  const withCrashes = Object.keys(protocol.definition.configs)
    .filter((config) => isSampledConfig(protocol, config))
    .map((config) => new System(protocol, { config }).cluster.budgets)
    .filter(({ crash }) => crash > 0)
  expect([...new Set(withCrashes.map(({ unsent }) => unsent))]).toEqual([Infinity])
})

describe('order-saga', () => {
  const { variant, next } = vocabularyOf(orderSaga)

  test('a relay that deletes a row before it is acknowledged loses the event', () => {
    const hasty = variant(orderSaga, 'deletes-early', ({ order }) => ({
      order: {
        timeout: {
          relay: (state, context) =>
            next(state.set('outbox', Outbox()), ...order.timeout.relay(state, context).effects),
        },
      },
    }))
    expectCaught(orderSagaSuite, hasty, 'outbox-relay', 'no order is stuck')
  })
})

describe('multi-leader', () => {
  const CONVERGES = 'all leaders that are up hold the same'
  const converges = multiLeaderSuite.properties.find(({ name }) => name === CONVERGES)!
  const clients = [
    [{ f: 'write', key: 'x', value: 1, at: 'leader1' }],
    [{ f: 'write', key: 'y', value: 2, at: 'leader2' }],
  ]
  const threeLeaders = { leaders: 3, clock: { horizon: 0, jumps: [] }, clients }
  const restarts = { resendsLog: true, faults: { crash: 1, restart: 1 } }

  test.each<[object, 'holds' | 'violated']>([
    [{ topology: 'all-to-all', faults: { crash: 1 } }, 'violated'],
    [{ topology: 'all-to-all', faults: { crash: 1, unsent: 0 } }, 'holds'],
    [{ topology: 'flooding', faults: { crash: 1 } }, 'holds'],
    [{ topology: 'flooding', dependencies: true, faults: { crash: 1 } }, 'holds'],
    [{ topology: 'all-to-all', ...restarts }, 'holds'],
    [{ topology: 'ring', ...restarts }, 'holds'],
  ])('with %j, convergence is as expected: %s', (settings, outcome) => {
    const config = { ...threeLeaders, ...settings }
    const search = searchOf(multiLeader as AnyProtocol, [converges], { system: { config } })
    const { end, findings } = search.run()
    search.release()
    expect(findings[0]!.length === undefined ? end : 'violated').toBe(outcome === 'holds' ? 'complete' : 'violated')
    expect(expectationIn(multiLeaderSuite, converges, config).type).toBe(outcome)
  })

  test('a leader that does not send its log again loses a change', () => {
    const { variant, next } = vocabularyOf(multiLeader)
    const silent = variant(multiLeader, 'silent-restart', { leader: { recover: (state) => next(state) } })
    expectCaught(multiLeaderSuite, silent, 'restart', CONVERGES)
  })

  test('a variant may have a log of its own, and a recovery that calls the original', () => {
    const { variant } = vocabularyOf(multiLeader, { state: { leader: { log: '' } } })
    const noted = variant(multiLeader, 'notes-restarts', ({ leader }) => ({
      leader: {
        durable: [...leader.durable, 'log'],
        recover: (state, context) => leader.recover(state.set('log', 'restarted'), context),
      },
    }))
    const config = { ...threeLeaders, ...restarts }
    const search = searchOf(noted as AnyProtocol, [converges], { system: { config } })
    const { end, findings } = search.run()
    search.release()
    expect([end, findings[0]!.length]).toEqual(['complete', undefined])
  })
})
