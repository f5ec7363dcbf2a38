/** A bank forgets the key of a payment after a day, far beyond the horizon. A delayed copy of the request is then charged again. */
import { always, eventually, suite, type ViewOf, vocabulary } from 'faultline'
import { Map, Record } from 'immutable'

const DAY = 86_400_000

const { role, next, send, protocol } = vocabulary<{ role: 'shop' | 'bank'; message: { type: 'charge' } }>()

const Shop = Record({})
const shop = role({ init: () => next(Shop(), send('bank', { type: 'charge' }), send('bank', { type: 'charge' })) })

const Bank = Record({ keyUntil: 0, receipts: Map<number, number>() })
const bank = role({
  init: () => Bank(),
  receive: {
    charge(state, _, { now }) {
      const receipt = state.receipts.size + 1
      if (now < state.keyUntil) return next(state)
      return next(state.merge({ keyUntil: now + DAY, receipts: state.receipts.set(receipt, receipt) }))
    },
  },
})

const payments = protocol({
  name: 'forgotten-key',
  roles: { shop, bank },
  cluster: () => ({ shop: 1, bank: 1 }),
  configs: { default: {} },
  workload: () => [],
  clock: { horizon: 2 },
  observers: {
    charges: {
      init: (): number => 0,
      observe: (count, { role, after }) => (role === 'bank' ? after.receipts.size : count),
    },
  },
})

type Payments = ViewOf<typeof payments>

export const checks = suite(payments, [
  always<Payments>('charged at most once', ({ observers }) => observers.charges <= 1),
  eventually<Payments>('charged', ({ observers }) => observers.charges > 0),
])
