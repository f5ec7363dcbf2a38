/** The services that come with Faultline, and shipped models, as programs call them. */
import { describe, expect, test } from 'vitest'
import { check } from '../../../api/check.js'
import { linearizable, register } from '../../../checkers/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { quorumStore } from '../../../models/quorum-store/index.js'
import { raft } from '../../../models/raft/index.js'
import { history } from '../../../properties/kinds/property.js'
import { suite } from '../../../properties/kinds/suite.js'
import {
  fieldIn,
  observedValues,
  outcomesAfter,
  searchSimulation,
  simulateSource,
} from '../../test/simulation/inline-program.js'
import { keyValueStore, messageQueue, transactionalStore } from '../index.js'

/** The possible results of a script that calls `service`. */
const resultsOf = (service: object, script: string, options = {}): string[] =>
  observedValues(
    simulateSource(
      `export const app = ({ call }) => ({ async run() { const ask = (...request) => call('service', ...request); ${script} } })`,
      { cluster: { app: 1 }, roles: { service: service as never }, workload: [[{ f: 'run' }]], ...options },
    ),
    outcomesAfter(1),
  )

describe('the key-value store', () => {
  test('compares by content, and treats undefined as an absent key', () => {
    const script = `return [
      await ask('compareAndSet', 'k', undefined, { a: 1, at: new Date(7) }), await ask('compareAndSet', 'k', undefined, 2),
      (await ask('get', 'k')).at.getTime(), await ask('compareAndSet', 'k', { at: new Date(7), a: 1 }, undefined),
      await ask('delete', 'k'), await ask('increment', 'n'), await ask('increment', 'n', 4), await ask('delete', 'n')]`
    expect(resultsOf(keyValueStore(), script)).toEqual(['ok [true,false,7,true,false,1,5,true]'])
  })

  const EXPIRING = "await ask('set', 'k', 1, { ttlMs: 2000 }); return (await ask('get', 'k')) ?? 'expired'"

  test('expires a key at any time without a clock, and after its time to live with one', () => {
    expect(resultsOf(keyValueStore(), EXPIRING)).toEqual(['ok "expired"', 'ok 1'])
    expect(resultsOf(keyValueStore(), EXPIRING, { clock: { horizon: 1 } })).toEqual(['ok 1'])
    expect(resultsOf(keyValueStore(), EXPIRING, { clock: { horizon: 2 } })).toEqual(['ok "expired"', 'ok 1'])
  })

  test('refuses an option that it does not know', () => {
    expect(() => resultsOf(keyValueStore(), "await ask('set', 'k', 1, { ttl: 5 })")).toThrow(
      /expected \{ ttlMs \}.* in app's call of set/,
    )
  })
})

test('the transactional store applies all statements or none', () => {
  const script = `return [
    await ask('transact', [['insert', 't', 'b', { n: 1 }], ['add', 'sums', 'x', 2], ['expect', 't', 'a', undefined]]),
    await ask('transact', [['put', 't', 'c', 0], ['insert', 't', 'b', 2]]),
    await ask('transact', [['delete', 't', 'b'], ['expect', 'sums', 'x', 3]]),
    await ask('transact', [['expect', 't', 'b', { n: 1 }], ['put', 't', 'a', null], ['add', 'sums', 'x', 3]]),
    await ask('scan', 't'), await ask('get', 'sums', 'x'), await ask('scan', 'none')]`
  expect(resultsOf(transactionalStore(), script)).toEqual([
    'ok [true,false,false,true,[["a",null],["b",{"n":1}]],5,[]]',
  ])
})

describe('the queue', () => {
  test('delivers in any order, and again until the acknowledgement', () => {
    const script = `await ask('publish', 'a'); await ask('publish', 'b')
      const [first, second] = [await ask('receive'), await ask('receive')]
      await ask('ack', first.id); await ask('ack', second.id)
      return [first.body, second.body, (await ask('poll'))?.body ?? '-'].join('')`
    expect(resultsOf(messageQueue(), script, { bounds: { timeout: 0 } })).toEqual(['ok "ab-"', 'ok "ba-"'])
    expect(resultsOf(messageQueue(), script, { bounds: { timeout: 1 } })).toEqual([
      'ok "aab"',
      'ok "ab-"',
      'ok "ba-"',
      'ok "bba"',
    ])
  })

  test('delivers a message to a waiting consumer, and again after that consumer restarts', () => {
    const protocol = simulateSource(
      `export const app = ({ call }) => ({ run: () => call('queue', 'publish', 'job') })
      export function consumer({ call, disk }) {
        void (async () => { for (;;) { const { id } = await call('queue', 'receive'); disk.done = (disk.done ?? 0) + 1; await call('queue', 'ack', id) } })()
      }`,
      {
        cluster: { app: 1, consumer: 1 },
        services: ['app'],
        roles: { queue: messageQueue() },
        workload: [[{ f: 'run' }]],
        faults: { crash: 1, restart: 1 },
        bounds: { timeout: 1 },
      },
    )
    const whenAcknowledged = (view: AnyView) => {
      const { published, disk } = view.stateOf('queue') as { published: number; disk: { size: number } }
      return published === 1 && disk.size === 0 ? (fieldIn(view, 'consumer', 'disk').done ?? 0) : undefined
    }
    expect(observedValues(protocol, whenAcknowledged)).toEqual(['1', '2'])
  })
})

describe('an async client of a shipped model', () => {
  const isLinearizable = history<AnyView>('linearizable', linearizable(register()))

  test('is linearizable on a quorum store, unless it caches its reads', () => {
    const { roles, rules, configs } = quorumStore.definition
    const verdictWith = (cache: string) => {
      const protocol = simulateSource(
        `export function app({ call }) { const cache = {}; return {
          write: (key, value) => call('replica1', 'write', { key, value }),
          read: async (key) => (${cache} { value: await call('replica2', 'read', { key }) }).value,
        } }`,
        {
          config: { ...Object.values(configs)[0], readQuorum: 1, writeQuorum: 2, reads: 'plain', versions: 'asked' },
          cluster: { app: 1, replica: 2 },
          roles,
          rules: rules!,
          workload: [
            [
              { f: 'read', key: 'x' },
              { f: 'write', key: 'x', value: 1 },
              { f: 'read', key: 'x' },
            ],
          ],
        },
      )
      return searchSimulation(protocol, [isLinearizable]).verdicts.linearizable
    }
    expect([verdictWith(''), verdictWith('cache[key] ??=')]).toEqual(['valid', 'invalid'])
  })

  test('finds the leader of Raft, and its history is linearizable', async () => {
    const { roles, rules, configs } = raft.definition
    const protocol = simulateSource(
      `export function app({ call, nodes }) {
        const ask = async (f, fields) => {
          for (const server of nodes.server)
            try { return await call(server, f, fields) } catch (error) { if (error.message !== 'not the leader') throw error }
          throw Object.assign(new Error('no leader'), { definite: true })
        }
        return { write: (value) => ask('write', { value }), read: () => ask('read', {}) }
      }`,
      {
        config: Object.values(configs)[0]!,
        cluster: { app: 1, server: 3 },
        roles: { server: roles.server },
        rules: rules!,
        workload: [[{ f: 'write', value: 1 }, { f: 'read' }, { f: 'read' }]],
        bounds: { timeout: 3 },
        checks: { hangs: false },
      },
    )
    const { verdict } = await check(suite(protocol as never, [isLinearizable as never]), {
      runs: 200,
      states: 0,
      guided: 0,
    })
    expect(verdict).toBe('valid')
  })
})
