/** Money and stock are conserved among all sagas, and a saga fails only for a cause. */
import type { Entry } from '../../../models/orchestrated-saga/index.js'
import { always, none } from '../../kinds/property.js'
import { assignments, canPay, charges, ledgerOf, ledgerOrders, ordersWith, type SagaView, tickets } from './orders.js'

const amounts = (view: SagaView, order: string, what: Entry['what']): number[] =>
  ledgerOf(view, order).flatMap((entry) => (entry.what === what ? [entry.amount] : []))
const total = (numbers: readonly number[]): number => numbers.reduce((sum, amount) => sum + amount, 0)
const walletOf = ({ nodes }: SagaView): number => nodes.payment[0]!.wallet

const overcharged = (view: SagaView) => ledgerOrders(view).filter((order) => amounts(view, order, 'charge').length > 1)

export const chargesOnce = always<SagaView>('charged at most once', none(overcharged), {
  explain: (view) =>
    overcharged(view).map(
      (order) =>
        `The customer was charged ${total(amounts(view, order, 'charge'))} rupees for one order of ${view.config.price}.`,
    ),
})

const overRefunded = (view: SagaView) =>
  ledgerOrders(view).filter((order) => {
    const refunds = amounts(view, order, 'refund')
    return refunds.length > 1 || total(refunds) > total(amounts(view, order, 'charge'))
  })

export const refundsOnce = always<SagaView>('refunded at most once, and only what was charged', none(overRefunded), {
  explain: (view) =>
    overRefunded(view).map(
      (order) =>
        `${total(amounts(view, order, 'charge'))} rupees were charged for ${order} and ${total(amounts(view, order, 'refund'))} ` +
        `refunded: the wallet began with ${view.config.wallet}, and has ${walletOf(view)} now.`,
    ),
})

const paidOrders = (view: SagaView): string[] => ordersWith(charges(view), 'charged')
const expectedWallet = (view: SagaView): number => view.config.wallet - view.config.price * paidOrders(view).length

const explainWallet = (view: SagaView): string[] => [
  `The wallet began with ${view.config.wallet} rupees, an order costs ${view.config.price}, and the customer stands charged for ${paidOrders(view).join(' and ') || 'no order'}.`,
  walletOf(view) === expectedWallet(view)
    ? `It is overdrawn, at ${walletOf(view)}.`
    : `It should hold ${expectedWallet(view)}, but holds ${walletOf(view)}.`,
]

export const walletMatchesCharges = always<SagaView>(
  'money is conserved, and the wallet is never overdrawn',
  (view) => walletOf(view) === expectedWallet(view) && walletOf(view) >= 0,
  {
    explain: explainWallet,
    weaker: [
      always<SagaView>('money is conserved', (view) => walletOf(view) === expectedWallet(view), {
        explain: explainWallet,
      }),
    ],
  },
)

const servedOrders = (view: SagaView): string[] => ordersWith(tickets(view), 'reserved', 'cooking')

export const stockIsNotOversold = always<SagaView>(
  'stock is never oversold',
  (view) => servedOrders(view).length <= (view.config.stock ?? Infinity),
  {
    only: (config) => config.stock !== undefined && canPay(config),
    explain: (view) => `${servedOrders(view).join(' and ')} each hold an item, but the stock is ${view.config.stock}.`,
  },
)

/** One sentence for each refusal that the configuration cannot account for. */
function groundlessFailures(view: SagaView): string[] {
  const { mayRefuse, wallet, price, stock = Infinity } = view.config
  const sagas = view.ids.orchestrator.length
  const unpaid = ordersWith(charges(view), 'refused')
  const unreserved = ordersWith(tickets(view), 'refused')
  const unassigned = ordersWith(assignments(view), 'refused')
  const found: string[] = []
  if (!mayRefuse.includes('charge') && wallet >= sagas * price)
    found.push(
      ...unpaid.map((order) => `The charge for ${order} was refused, although ${wallet} rupees cover every order.`),
    )
  if (!mayRefuse.includes('reserve') && stock >= sagas)
    found.push(...unreserved.map((order) => `${order} got no item, although the stock covers every order.`))
  if (!mayRefuse.includes('assign'))
    found.push(
      ...unassigned.map(
        (order) => `${order} got no delivery partner, although one is always free in this configuration.`,
      ),
    )
  return found
}

export const abortsHaveCause = always<SagaView>('no saga fails without a cause', none(groundlessFailures), {
  explain: groundlessFailures,
})
