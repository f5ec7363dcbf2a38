/** Money moves between two banks. The payee takes every lower serial for a duplicate, so it can swallow a transfer. */
import { finallyHolds, type OpId, sometimes, suite, type ViewOf, vocabulary } from 'faultline'
import { Map, Record, Set } from 'immutable'

interface Transfers {
  role: 'payer' | 'payee'
  message: { type: 'credit'; serial: number; amount: number } | { type: 'booked'; serial: number }
  timer: 'resend'
  operation: { f: 'pay'; value: number }
}
const { role, next, send, setTimer, complete, protocol } = vocabulary<Transfers>()

const Payer = Record({ balance: 100, serial: 0, open: Map<number, number>() })
const resend = (state: ReturnType<typeof Payer>) =>
  [...state.open].map(([serial, amount]) => send('payee', { type: 'credit', serial, amount }))
const payer = role({
  durable: ['balance', 'serial', 'open'],
  init: () => Payer(),
  invoke: {
    pay: (state, { id, value }) => {
      const serial = state.serial + 1
      const debited = state.merge({ balance: state.balance - value, serial, open: state.open.set(serial, value) })
      return next(
        debited,
        send('payee', { type: 'credit', serial, amount: value }),
        setTimer('resend'),
        complete(id as OpId),
      )
    },
  },
  receive: { booked: (state, { serial }) => next(state.set('open', state.open.delete(serial))) },
  timeout: {
    resend: (state) => (state.open.isEmpty() ? next(state) : next(state, ...resend(state), setTimer('resend'))),
  },
  recover: (state) => next(state, setTimer('resend')),
})

const Payee = Record({ balance: 0, booked: Set<number>() })
const payee = role({
  durable: ['balance', 'booked'],
  init: () => Payee(),
  receive: {
    credit: (state, { from, serial, amount }) => {
      const receipt = send(from, { type: 'booked', serial })
      if (serial <= (state.booked.max() ?? 0)) return next(state, receipt)
      return next(state.merge({ balance: state.balance + amount, booked: state.booked.add(serial) }), receipt)
    },
  },
})

const transfers = protocol({
  name: 'transfers',
  roles: { payer, payee },
  cluster: () => ({ payer: 1, payee: 1 }),
  configs: { default: {} },
  workload: () => [
    [
      { f: 'pay', value: 10 },
      { f: 'pay', value: 25 },
    ],
  ],
  faults: { loss: 1, crash: 1, restart: 1, unsent: 0 },
  bounds: { timeout: 2 },
})
type View = ViewOf<typeof transfers>
export const checks = suite(transfers, [
  finallyHolds<View>('money is conserved', ({ nodes }) => nodes.payer[0]!.balance + nodes.payee[0]!.balance === 100),
  sometimes<View>('both transfers arrive', ({ nodes }) => nodes.payee[0]!.balance === 35),
])
