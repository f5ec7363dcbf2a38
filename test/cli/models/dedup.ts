/** A store that deduplicates within a window. Its only named configuration is too small to overflow the window. */
import * as fc from 'fast-check'
import { always, suite, type ViewOf, vocabulary } from 'faultline'
import { List, Record } from 'immutable'

interface Dedup {
  role: 'gateway' | 'store'
  message: { type: 'add'; id: string }
  operation: { f: 'add' }
  config: { window: number; clients: { f: 'add' }[][]; faults: { duplication?: number } }
}
const { role, next, send, complete, protocol } = vocabulary<Dedup>()

const Gateway = Record({})
const Store = Record({ total: 0, recent: List<string>() })
const add = { f: 'add' } as const

export const dedup = protocol({
  name: 'dedup',
  roles: {
    gateway: role({
      init: () => Gateway(),
      invoke: { add: (state, { id }) => next(state, send('store', { type: 'add', id }), complete(id)) },
    }),
    store: role({
      init: () => Store(),
      receive: {
        add: (state, { id }, { config }) =>
          state.recent.includes(id)
            ? next(state)
            : next(Store({ total: state.total + 1, recent: state.recent.unshift(id).take(config.window) })),
      },
    }),
  },
  cluster: () => ({ gateway: 1, store: 1 }),
  configs: { default: { window: 2, clients: [[add, add]], faults: { duplication: 1 } } },
  fields: {
    window: { about: 'number of request ids that the store remembers', least: 0, tried: 4 },
    clients: { about: 'the operations of each client' },
    faults: { about: 'fault budgets', budgets: { duplication: 2 } },
  },
  workload: ({ clients }) => clients,
  faults: ({ faults }) => faults,
})

export const once = always<ViewOf<typeof dedup>>(
  'each request is counted at most once',
  ({ nodes, history }) => nodes.store[0]!.total <= history.filter(({ type }) => type === 'invoke').length,
  { refuted: ({ window, faults }) => (window === 0 && faults.duplication ? 'deduplication is off' : undefined) },
)

export const derived = suite(dedup, [once])

/** Expects a violation exactly where the window can overflow. */
const declared = always<ViewOf<typeof dedup>>(once.name, (view) => once.kind === 'always' && once.holds(view), {
  refuted: ({ window, clients, faults }) =>
    faults.duplication && clients.flat().length > window ? 'the window overflows' : undefined,
  remedies: ({ clients }) => [{ window: clients.flat().length }],
})
export const correct = suite(dedup, [declared])

const first = dedup.definition.configs.default!

/** Workload and faults are outside the configuration. */
export const fixed = suite(
  protocol({
    ...dedup.definition,
    name: 'fixed',
    fields: undefined as never,
    workload: () => [[add, add]],
    faults: { duplication: 1, loss: 1 },
    simpler: { operations: 'independent' },
  }),
  [once],
)

export const custom = suite(dedup, [once], {
  scenarios: {
    config: fc.record({ window: fc.integer({ min: 3, max: 4 }) }),
    faults: fc.record({ duplication: fc.integer({ min: 0, max: 5 }) }),
    workload: fc.array(fc.array(fc.constant(add), { minLength: 1, maxLength: 9 }), { minLength: 1, maxLength: 1 }),
  },
})

/** A generated world would show the bug that these scenarios cannot. */
export const rejecting = suite(dedup, [once], { scenarios: { config: fc.constant({ window: -1 }) }, worlds: false })
export const idle = suite(dedup, [once], { scenarios: { workload: fc.constant([]) } })

export const byName = suite(
  protocol({ ...dedup.definition, name: 'by-name', configs: { default: first, off: { ...first, window: 0 } } }),
  [
    always(once.name, (view) => once.kind === 'always' && once.holds(view), {
      refuted: { off: 'deduplication is off' },
    }),
  ],
)

/** The store throws when it receives a fourth request. */
export const throwing = suite(
  protocol({
    ...dedup.definition,
    name: 'throwing',
    roles: {
      ...dedup.definition.roles,
      store: role({
        init: () => Store(),
        receive: {
          add: (state) => {
            if (state.total === 3) throw new Error('the counter overflows')
            return next(state.set('total', state.total + 1))
          },
        },
      }),
    },
  }),
  [always('the total is not negative', ({ nodes }) => nodes.store[0]!.total >= 0)],
)
