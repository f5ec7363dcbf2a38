/** The payment service: charges and refunds the customer's wallet. */
import { Map, Record } from 'immutable'
import { type Context, commit, Outbox, relay, resume, words } from './events.js'
import { published } from './topics.js'

const { role, next, choose } = words

const Payment = Record({ status: 'charged' as 'charged' | 'failed' | 'refunded', amount: 0 })
export type Payment = ReturnType<typeof Payment>

/** At most one row per order. The order id is the idempotency key for charges and refunds. */
const Payments = Record({ role: 'payment' as const, wallet: 0, payments: Map<string, Payment>(), outbox: Outbox() })
export type Payments = ReturnType<typeof Payments>

const withPayment = (state: Payments, order: string, payment: Payment): Payments =>
  state.setIn(['payments', order], payment)

export function charge(state: Payments, order: string, amount: number, context: Context) {
  const paid = withPayment(state.set('wallet', state.wallet - amount), order, Payment({ status: 'charged', amount }))
  return commit(paid, context, { type: 'payment.completed', order, amount })
}

function refuse(state: Payments, order: string, amount: number, reason: string, context: Context) {
  const refused = withPayment(state, order, Payment({ status: 'failed', amount }))
  return commit(refused, context, { type: 'payment.failed', order, reason })
}

/** Refunds unconditionally. The caller must check for an earlier refund. */
export function refundUnconditionally(state: Payments, order: string, { amount }: Payment, context: Context) {
  const refunded = withPayment(
    state.set('wallet', state.wallet + amount),
    order,
    Payment({ status: 'refunded', amount }),
  )
  return commit(refunded, context, { type: 'payment.refunded', order, amount })
}

/** Refunds only a payment that is still charged: several events request the refund, and each can be duplicated. */
function refund(state: Payments, { order }: { order: string }, context: Context) {
  const payment = state.payments.get(order)
  return payment?.status === 'charged' ? refundUnconditionally(state, order, payment, context) : next(state)
}

export const payment = role<Payments>({
  init: ({ config }) => Payments({ wallet: config.wallet }),
  durable: ['wallet', 'payments', 'outbox'],
  receive: {
    published,
    'order.placement.requested': (state, { order, amount }, context) => {
      if (state.payments.has(order)) return next(state)
      if (state.wallet < amount) return refuse(state, order, amount, 'not enough money', context)
      const charged = charge(state, order, amount, context)
      if (!context.config.mayFail.includes('payment')) return charged
      return choose({ charged, declined: refuse(state, order, amount, 'wallet blocked', context) })
    },
    'inventory.failed': refund,
    'payment.refund.requested': refund,
    'delivery.failed': refund,
  },
  timeout: { relay },
  recover: resume,
})
