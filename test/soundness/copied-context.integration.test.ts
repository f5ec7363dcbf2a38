/** A variant may pass a copy of its context to the original handler, and that copy still tells the time. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { exhaust } from '../../api/exhaust.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, suite } from '../../properties/kinds/index.js'

const { role, next, send, protocol, variant } = vocabulary<{
  role: 'shop' | 'bank'
  message: { type: 'charge' }
  config: { keyTicks: number }
}>()

const payments = protocol({
  name: 'payments',
  roles: {
    shop: role({ init: () => next(Record({})(), send('bank', { type: 'charge' }), send('bank', { type: 'charge' })) }),
    bank: role({
      init: () => Record({ charges: 0 })(),
      receive: {
        charge: (state, _, { now, config }) =>
          next(state.charges === 0 || now >= config.keyTicks ? state.set('charges', state.charges + 1) : state),
      },
    }),
  },
  cluster: () => ({ shop: 1, bank: 1 }),
  configs: { default: { keyTicks: 1 } },
  workload: () => [],
  clock: { horizon: 3 },
})

test.each([
  [1, 'invalid'],
  [Number.POSITIVE_INFINITY, 'valid'],
])('a copy whose key lasts %d ticks is %s', async (keyTicks, verdict) => {
  const changed = variant(payments, 'other-key', (original) => ({
    bank: {
      receive: {
        charge: (state, message, context) =>
          original.bank.receive.charge(state, message, { ...context, config: { keyTicks } }),
      },
    },
  }))
  const once = always<ViewOf<typeof payments>>('charged once', ({ nodes }) => nodes.bank[0]!.charges <= 1)
  expect((await exhaust(suite(changed, [once]))).verdict).toBe(verdict)
})
