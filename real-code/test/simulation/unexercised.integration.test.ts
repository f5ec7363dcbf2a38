/** Simulations whose operations never succeed or never overlap, checked through the library. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always, suite } from '../../../properties/kinds/index.js'
import { keyValueStore } from '../../simulation/index.js'
import { simulateSource } from './inline-program.js'

const PROGRAM = `
export const shop = ({ call, show, disk }) => {
  let stock = 1
  return {
    async ship() {
      show.attempts = (show.attempts ?? 0) + 1
      await call('kv', 'increment', 'attempts')
      throw new Error('CARRIER_URL is not set')
    },
    async visit() {
      show.attempts = await call('kv', 'increment', 'attempts')
    },
    async reserve() {
      const left = await Promise.resolve(stock)
      stock = left - 1
      disk.stock = stock
      show.attempts = (show.attempts ?? 0) + 1
    },
  }
}`

function suiteFor(operations: readonly string[], faults = {}) {
  const workload = operations.map((f) => [{ f }])
  const options = { cluster: { shop: 1 }, roles: { kv: keyValueStore() }, workload, faults }
  const attemptsIn = ({ nodes }: AnyView) => (nodes.shop![0] as { show: Map<string, number> }).show.get('attempts')
  const bounded = always<AnyView>('attempts are bounded', (view) => (attemptsIn(view) ?? 0) <= 2)
  return suite(simulateSource(PROGRAM, options as never) as never, [bounded as never])
}

type Subject = ReturnType<typeof suiteFor>

describe.each([
  ['check', async (subject: Subject) => (await check(subject, { runs: 100 })).targets[0]!],
  ['runs alone', async (subject: Subject) => (await check(subject, { runs: 100, states: 0, guided: 0 })).targets[0]!],
  ['exhaust', (subject: Subject) => exhaust(subject)],
  ['symbolic search', (subject: Subject) => exhaust(subject, { search: 'symbolic' })],
])('%s', (_, run) => {
  test('is unknown if no operation succeeds, and quotes the error before those of injected faults', async () => {
    const { verdict, properties } = await run(suiteFor(['ship', 'ship'], { callFailure: 1, crash: 1, restart: 1 }))
    expect(verdict).toBe('unknown')
    for (const { reason } of properties)
      expect(reason).toMatch(/^vacuous: no operation succeeded .*ship failed with "CARRIER_URL is not set"/)
  })

  test('is unknown if one kind of operation always throws', async () => {
    expect(await run(suiteFor(['ship', 'visit']))).toMatchObject({
      verdict: 'unknown',
      unexercised: [{ names: ['ship'], severity: 'vacuous', message: expect.stringContaining('CARRIER_URL') }],
    })
  })

  test('warns if no operations overlap, and about the store and the fault that they leave unused', async () => {
    expect(await run(suiteFor(['reserve', 'reserve'], { callFailure: 1 }))).toMatchObject({
      verdict: 'valid',
      unexercised: [
        { kind: 'fault', names: ['callFailure'] },
        { kind: 'concurrency', severity: 'warning' },
        { kind: 'role', names: ['kv'] },
      ],
    })
  })

  test('reports nothing if operations overlap and succeed', async () => {
    expect(await run(suiteFor(['visit', 'visit'], { callFailure: 1 }))).not.toHaveProperty('unexercised')
  })
})
