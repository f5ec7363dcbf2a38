/** Handlers are also called to decide whether a timer is idle or a message obsolete. Only a step can fail an assertion. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { always, assert, finallyHolds, suite, vocabulary } from '../../index.js'
import type { Untyped } from '../steps/reference.js'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'node'
  config: object
  message: { type: 'ping' }
  timer: 'count' | 'arm' | 'inspect'
}>()
const Counter = Record({ count: 0 })
const common = { name: 'probed', cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] }

test('an assertion in a timer beyond a bound that the design assumes is not a failure', async () => {
  const node = role({
    init: () => next(Counter(), setTimer('count')),
    timeout: {
      count: ({ count }) => {
        assert(count < 2)
        return next(Counter({ count: count + 1 }), setTimer('count'))
      },
    },
  })
  const subject = suite(
    protocol({ ...common, roles: { node }, bounds: { timeout: 2 } }),
    [always<Untyped>('bounded', ({ nodes }) => nodes.node[0].count < 3)],
    { worlds: { bounds: { timeout: 2 } } },
  )
  expect((await check(subject, { runs: 5, workers: 1 })).verdict).toBe('valid')
})

const chained = role({
  init: () => next(Counter(), setTimer('count'), setTimer('arm')),
  timeout: {
    count: () => next(Counter({ count: 1 })),
    arm: (state) => next(state, setTimer('inspect')),
    inspect: (state) => {
      assert(state.count === 0)
      return next(state)
    },
  },
})
const obsolete = role({
  init: () => next(Counter(), setTimer('count'), send('node', { type: 'ping' })),
  timeout: { count: () => next(Counter({ count: 1 })) },
  obsolete: ({ count }) => count === 1,
  receive: {
    ping: (state) => {
      assert(state.count === 0)
      return next(state)
    },
  },
})

test.each([
  ['a chain of idle timers', chained],
  ['the handler of an obsolete message', obsolete],
])('an assertion in %s is violated', async (_, node) => {
  const subject = suite(protocol({ ...common, roles: { node } }), [
    finallyHolds<Untyped>('counted', ({ nodes }) => nodes.node[0].count === 1),
  ])
  for (const search of ['breadth-first', 'symbolic'] as const) {
    const { traces } = await exhaust(subject, { search, workers: 1 })
    expect(traces.map(({ property }) => property.name)).toEqual(['assertions hold'])
  }
})
