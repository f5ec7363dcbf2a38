/** Three workers add 1 to a counter by compare-and-set, written as roles. See docs/guide/protocols.md. */
import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, protocol } = vocabulary<{
  role: 'worker' | 'store'
  message:
    | { type: 'get' }
    | { type: 'value'; count: number }
    | { type: 'swap'; expected: number; count: number }
    | { type: 'swapped'; ok: boolean }
}>()
const Worker = Record({})
const Store = Record({ count: 0 })

const worker = role({
  init: () => next(Worker(), send('store', { type: 'get' })),
  receive: {
    value: (state, { count }) => next(state, send('store', { type: 'swap', expected: count, count: count + 1 })),
    swapped: (state, { ok }) => (ok ? next(state) : next(state, send('store', { type: 'get' }))),
  },
})
const store = role({
  init: () => Store(),
  receive: {
    get: (state, { from }) => next(state, send(from, { type: 'value', count: state.count })),
    swap: (state, { from, expected, count }) => {
      const ok = state.count === expected
      return next(ok ? state.set('count', count) : state, send(from, { type: 'swapped', ok }))
    },
  },
})
const counter = protocol({
  name: 'counter',
  roles: { worker, store },
  cluster: () => ({ worker: 3, store: 1 }),
  configs: { default: {} },
  workload: () => [],
})
export const checks = suite(counter, [finallyHolds('all count', ({ nodes }) => nodes.store[0]!.count === 3)])
