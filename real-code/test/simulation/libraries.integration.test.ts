/**
 * Checks programs that use unmodified npm packages. Each search either finds the bug or covers every state.
 * @module-tag long
 */
import { describe, expect, test } from 'vitest'
import { drawTrace } from '../../../api/traces.js'
import type { AnyProtocol, AnyView } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { always, finallyHolds } from '../../../properties/kinds/property.js'
import { simulation } from '../../simulation/index.js'
import type { ErasedOptions } from '../../simulation/scenario.js'
import { fieldIn, searchSimulation } from './inline-program.js'
import { listenOnLoopback, programPath } from './sandbox-driver.js'

type Scenario = Partial<ErasedOptions>

const [HANGS, UNCAUGHT] = ['no operation hangs', 'no error is uncaught']
const WITH_DB = { cluster: { app: 1, db: 1 }, services: ['db'] }
const QUERY = { f: 'query' }

function search(name: string, scenario: Scenario, properties: readonly AnyProperty[] = []) {
  const options = { name, file: programPath(`libraries/${name}.mjs`), ...WITH_DB, ...scenario }
  return searchSimulation(simulation(options as never) as unknown as AnyProtocol, properties)
}

function expectProof({ verdicts, isComplete }: ReturnType<typeof search>): void {
  expect(Object.entries(verdicts).filter(([, verdict]) => verdict !== 'valid')).toEqual([])
  expect(isComplete).toBe(true)
}

describe('published bugs are found, and absent from a fixed version', () => {
  test('cockatiel 3.2.1: a call that is aborted in the queue of a bulkhead blocks the next', () => {
    const scenario = { workload: [[QUERY], [{ f: 'queryWithDeadline' }], [QUERY]] }
    expect(Object.keys(search('cockatiel', scenario).traces)).toEqual([HANGS])
    expectProof(search('cockatiel', { ...scenario, alias: { cockatiel: 'cockatiel-fixed' } }))
  })

  test('async-mutex 0.2.4: the third caller hangs after mutex.release()', () => {
    const scenario = { workload: [[QUERY], [QUERY], [QUERY]] }
    const { traces } = search('async-mutex', { ...scenario, alias: { 'async-mutex': 'async-mutex-old' } })
    expect(drawTrace(traces[HANGS]!)).toContain('await mutex.acquire()')
    expectProof(search('async-mutex', scenario))
  })

  const redisScenario = {
    cluster: { app: 1, db: 1, redis: 1 },
    services: ['db', 'redis'],
    workload: [[QUERY, QUERY]],
    network: { order: 'fifo' },
    bounds: { timeout: 1 },
  } as const

  test('redis-semaphore 5.5.0: a refresh that overlaps the release reports a lost lock', () => {
    const alias = { ioredis: './fake-ioredis.mjs' }
    const old = { ...alias, 'redis-semaphore': 'redis-semaphore-old' }
    const { traces } = search('redis-semaphore', { ...redisScenario, alias: old })
    expect(drawTrace(traces[UNCAUGHT]!)).toContain('Error: Lost mutex')
    expectProof(
      search('redis-semaphore', { ...redisScenario, alias: { ...alias, 'redis-semaphore': 'redis-semaphore-fixed' } }),
    )
  })

  test('the real ioredis loads, and is refused when it connects', async () => {
    const config = { server: await listenOnLoopback() }
    expect(() => search('redis-semaphore', { ...redisScenario, config })).toThrow(
      /is not a server of the simulation[\s\S]*redis-semaphore.mjs > ioredis[\s\S]*alias: \{ 'ioredis': /,
    )
  })
})

const diskOf = (view: AnyView, node = 'db') => fieldIn(view, node, 'disk')
const each = (f: string, ...values: unknown[]) => values.map((value) => ({ f, value }))

const LIBRARIES: readonly (readonly [string, Scenario, AnyProperty, string])[] = [
  [
    'yjs',
    {
      cluster: { peer: 2 },
      services: [],
      workload: [each('type', 'a', 'b'), each('type', 'c')].map((list, i) =>
        list.map((operation) => ({ ...operation, at: `peer${i + 1}` })),
      ),
    } as Scenario,
    finallyHolds('the peers converge on all three letters', (view: AnyView) => {
      const [first, second] = [fieldIn(view, 'peer1').text, fieldIn(view, 'peer2').text]
      return first === second && String(first).length === 3
    }),
    'insert',
  ],
  [
    'p-queue',
    { workload: [[{ f: 'increment' }], [{ f: 'increment' }]] },
    always('no increment is lost', (view: AnyView) => diskOf(view).count === diskOf(view).writes),
    'timed out',
  ],
  [
    'rxjs',
    { workload: [each('type', 'a', 'ab')] } as Scenario,
    finallyHolds('the results match the query', (view: AnyView) => fieldIn(view, 'app').results === 'results for ab'),
    'results for a',
  ],
  [
    'xstate',
    { workload: [[{ f: 'pay' }]] },
    finallyHolds(
      'the order is paid if and only if it is charged',
      (view: AnyView) => (fieldIn(view, 'app').order === 'paid') === (diskOf(view).payment === 'charged'),
    ),
    'cancelled',
  ],
  [
    'zod',
    { workload: [each('signUp', 'Ada'), each('signUp', ' ada')] } as Scenario,
    finallyHolds('the name has one user', (view: AnyView) => diskOf(view).ada === 1),
    'isFree',
  ],
  [
    'hono',
    {
      cluster: { app: 1, bank: 1 },
      services: ['bank'],
      workload: [each('pay', 5)],
      faults: { callFailure: 1 },
    } as Scenario,
    always('the card is charged at most once', (view: AnyView) => Object.keys(diskOf(view, 'bank')).length <= 1),
    'POST /charge {"amount":5}',
  ],
]

test.each(LIBRARIES)('%s: a faulty program is refuted, and its fix is proved', (name, scenario, property, text) => {
  const { traces } = search(name, { ...scenario, config: { fixed: false } }, [property])
  expect(Object.keys(traces)).toEqual([property.name])
  expect(drawTrace(traces[property.name]!)).toContain(text)
  expectProof(search(name, { ...scenario, config: { fixed: true } }, [property]))
})
