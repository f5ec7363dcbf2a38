/** Small models for the tests of scripts. */
import { List, Record, Set } from 'immutable'
import { type Network, type ViewOf, vocabulary } from '../../kernel/index.js'
import { each, type MachineView, oneOf, range, variables } from '../../kernel/machine/index.js'
import { always } from '../../properties/kinds/index.js'

interface Payments {
  role: 'shop' | 'bank'
  message: { type: 'charge'; attempt: number; order: ReturnType<typeof Order> } | { type: 'paid' }
  timer: 'retry'
  config: { deduplicates: boolean; timeouts: number }
}
const Order = Record({ id: 7, items: List(['pen', 'ink']), tags: Set(['gift', 'fragile']) })
const Shop = Record({ attempts: 1, isPaid: false })
const Bank = Record({ charges: 0 })

const { role, next, choose, send, setTimer, protocol, variant } = vocabulary<Payments>()
const charge = (attempt: number) => send('bank', { type: 'charge', attempt, order: Order() })

const shop = role({
  init: () => next(Shop(), charge(1), setTimer('retry')),
  receive: { paid: (state) => next(state.set('isPaid', true)) },
  timeout: {
    retry: (state) =>
      state.isPaid
        ? next(state)
        : next(state.set('attempts', state.attempts + 1), charge(state.attempts + 1), setTimer('retry')),
  },
})
const bank = role({
  durable: ['charges'],
  init: () => Bank(),
  receive: {
    charge: (state, _, { config }) =>
      config.deduplicates && state.charges > 0
        ? next(state)
        : choose({
            accepts: next(state.set('charges', state.charges + 1), send('shop', { type: 'paid' })),
            declines: next(state),
          }),
  },
})

export const paymentsOn = (network: Network = {}) =>
  protocol({
    name: 'payments',
    roles: { shop, bank },
    cluster: () => ({ shop: 1, bank: 1 }),
    configs: { careless: { deduplicates: false, timeouts: 3 }, careful: { deduplicates: true, timeouts: 3 } },
    workload: () => [],
    network,
    clock: { horizon: 1 },
    faults: { crash: 1, restart: 1, partition: 1, unsent: 0 },
    bounds: ({ timeouts }) => ({ timeout: timeouts }),
  })

export const payments = paymentsOn()
export type View = ViewOf<typeof payments>

/** A variant whose bank accepts every charge. `onCharge` receives the number of earlier ones. */
export const alwaysCharging = (onCharge = (_earlier: number): void => {}) =>
  variant(payments, 'always-charges', {
    bank: {
      receive: {
        charge(state) {
          onCharge(state.charges)
          return next(state.set('charges', state.charges + 1))
        },
      },
    },
  })

export const charges = ({ nodes }: View): number => nodes.bank[0]!.charges
export const chargedAtMost = (limit: number) =>
  always<View>(`charged at most ${limit}`, (view) => charges(view) <= limit)

const { machine, forSome } = variables((_: object) => ({
  door: each(['front', 'back'] as const, oneOf('open', 'shut')),
  visitors: oneOf(...range(0, 3)),
}))

/** It starts with one visitor or none. */
export const houseWith = (limit?: number) =>
  machine({
    name: 'house',
    configs: { default: {} },
    init: () => [0, 1].map((visitors) => ({ door: 'shut' as const, visitors })),
    actions: () => ({
      Open: forSome(['front', 'back'] as const, (name) => ({ door }) => ({ door: door.set(name, 'open') })),
      Enter: ({ door, visitors }) => door.get('front') === 'open' && visitors < 3 && { visitors: visitors + 1 },
    }),
    ...(limit !== undefined && {
      constraint:
        () =>
        ({ visitors }: { visitors: number }) =>
          visitors <= limit,
    }),
  })

export const house = houseWith()
export type House = MachineView<typeof house>
