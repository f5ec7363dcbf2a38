/** An assertion cannot pass because the model catches its exception, or because its condition is a function. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, assert, suite, type ViewOf, vocabulary } from '../../index.js'
import { oneOf, variables } from '../../kernel/machine/index.js'
import { machineSuite } from '../../properties/kinds/index.js'

const { role, next, send, protocol } = vocabulary<{ role: 'node'; config: object; message: { type: 'ping' } }>()
const Counter = Record({ count: 0 })
type Inspect = (count: number) => void

function protocolWith(inspect: Inspect) {
  const node = role({
    init: () => next(Counter(), send('node', { type: 'ping' }), send('node', { type: 'ping' })),
    receive: {
      ping: (state) => {
        inspect(state.count)
        return next(state.set('count', state.count + 1))
      },
    },
  })
  const pings = protocol({
    name: 'pings',
    roles: { node },
    cluster: () => ({ node: 1 }),
    configs: { only: {} },
    workload: () => [],
  })
  return suite(pings, [always<ViewOf<typeof pings>>('bounded', ({ nodes }) => nodes.node[0]!.count < 3)])
}

function machineWith(inspect: Inspect) {
  const { machine } = variables(() => ({ count: oneOf(0, 1, 2) }))
  const counter = machine({
    name: 'counter',
    configs: { only: {} },
    init: () => ({ count: 0 }),
    actions: () => ({
      Count: ({ count }) => {
        inspect(count)
        return { count: count === 0 ? 1 : 2 }
      },
    }),
  })
  return machineSuite(counter, [always<{ readonly count: number }>('bounded', ({ count }) => count < 3)])
}

const catching =
  (handle: (error: unknown) => void): Inspect =>
  (count) => {
    try {
      assert(count === 0, 'counted once')
    } catch (error) {
      handle(error)
    }
  }

const swallowed = catching(() => {})
const wrapped = catching((cause) => {
  throw new Error('the request failed', { cause })
})

test.each([
  ['a handler swallows', protocolWith(swallowed)],
  ['a handler wraps', protocolWith(wrapped)],
  ['an action swallows', machineWith(swallowed)],
  ['an action wraps', machineWith(wrapped)],
])('an assertion that %s is violated', async (_, subject) => {
  for (const { traces } of [await check(subject, { runs: 5, workers: 1 }), await exhaust(subject, { workers: 1 })])
    expect(traces.map(({ property, steps, why }) => [property.name, steps.length, why])).toEqual([
      ['assertions hold', 2, [expect.stringContaining('counted once')]],
    ])
})

test('a function as the condition is an error', async () => {
  const subject = protocolWith((count) => assert(() => count === 0))
  await expect(exhaust(subject, { workers: 1 })).rejects.toThrow('assert got a function')
})
