/** Counters in configurations of different sizes. Only the last one can exceed its limit. */
import { always, suite, type ViewOf, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, complete, protocol, variant } = vocabulary<{
  role: 'server'
  message: { type: 'added'; amount: number }
  operation: { f: 'add'; value: number }
  config: { adds: number; duplication: number }
}>()

const Server = Record({ sum: 0, order: 0 })
const server = role({
  init: () => Server(),
  invoke: {
    add: (state, { id, value }, { self, nodes }) =>
      next(
        state,
        ...nodes.server.filter((other) => other !== self).map((other) => send(other, { type: 'added', amount: value })),
        complete(id),
      ),
  },
  receive: {
    added: ({ sum, order }, { amount }) => next(Server({ sum: sum + 1, order: (order * 7 + amount) % 1009 })),
  },
})

const counters = protocol({
  name: 'counters',
  roles: { server },
  cluster: () => ({ server: 3 }),
  configs: {
    large: { adds: 4, duplication: 0 },
    small: { adds: 1, duplication: 0 },
    larger: { adds: 5, duplication: 0 },
    duplicating: { adds: 1, duplication: 1 },
  },
  workload: ({ adds }) =>
    [1, 2].map((client) => Array.from({ length: adds }, (_, i) => ({ f: 'add', value: client + 2 * i }))),
  faults: ({ duplication }) => ({ duplication }),
})

const countsDouble = variant(counters, 'counts-double', {
  server: { receive: { added: (state) => next(state.set('sum', state.sum + 5)) } },
})

const isBounded = always<ViewOf<typeof counters>>(
  'bounded',
  ({ nodes, config }) => nodes.server.reduce((total, { sum }) => total + sum, 0) <= 4 * config.adds,
)

export const checks = suite(counters, [isBounded], { variants: [{ variant: countsDouble, caughtBy: 'bounded' }] })
