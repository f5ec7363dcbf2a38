/** What results assume of the built-in services. */
import { expect, test } from 'vitest'
import { exhaust } from '../../../api/index.js'
import { suite } from '../../../properties/kinds/index.js'
import { assumptionPhrases } from '../../../runner/check/wording/index.js'
import { keyValueStore, messageQueue, transactionalStore } from '../../simulation/index.js'
import { simulateSource } from './inline-program.js'

test('a result has the guarantees of the methods that were called, and no others', async () => {
  const source = `export const app = ({ call }) => ({ async run() {
    await call('queue', 'publish', (await call('kv', 'get', 'x')) ?? 0)
    await call('queue', 'ack', (await call('queue', 'receive')).id)
  } })`
  const roles = { kv: keyValueStore(), queue: messageQueue(), db: transactionalStore() }
  const protocol = simulateSource(source, { cluster: { app: 1 }, roles, workload: [[{ f: 'run' }]] })
  const { assumptions = [] } = await exhaust(suite(protocol as never, []))
  expect(assumptions.filter(({ kind }) => kind === 'service')).toEqual([
    { kind: 'service', role: 'kv', of: ['has no stale reads'] },
    { kind: 'service', role: 'queue', of: ['delivers at least once', 'never redelivers after an ack'] },
  ])
})

test('a service has one clause for all configurations', () => {
  const using = (...of: string[]) => [{ kind: 'service', role: 'kv', of }] as const
  expect(assumptionPhrases([using('has no stale reads'), [], using('writes atomically')])).toEqual([
    'kv has no stale reads and writes atomically',
  ])
})

test('a result with crashes states that a call without await survives them', async () => {
  const source = `export const app = ({ call }) => void call('kv', 'set', 'x', 1)`
  const options = { cluster: { app: 1 }, roles: { kv: keyValueStore() }, faults: { crash: 1 } }
  const { assumptions } = await exhaust(suite(simulateSource(source, options) as never, []))
  expect(assumptions).toContainEqual({ kind: 'calls-survive', of: ['crash'] })
})
