/** Money and stock are conserved, and an order is refused only if they may run short. */
import { always, none } from '../../kinds/property.js'
import { holdsInAllDesigns, reaches } from './conditions.js'
import { type OrderSagaView, placedOrders } from './promises.js'

const walletOf = ({ nodes }: OrderSagaView): number => nodes.payment[0]!.wallet
const stockOf = ({ nodes }: OrderSagaView): number => nodes.inventory[0]!.stock

const paidOrders = ({ nodes }: OrderSagaView): string[] =>
  [...nodes.payment[0]!.payments.filter(({ status }) => status === 'charged').keys()].sort()
const reservedOrders = ({ nodes }: OrderSagaView): string[] =>
  [...nodes.inventory[0]!.reservations.filter((reservation) => reservation === 'reserved').keys()].sort()

const expectedWallet = (view: OrderSagaView): number => view.config.wallet - view.config.price * paidOrders(view).length
const expectedStock = (view: OrderSagaView): number => view.config.stock - reservedOrders(view).length

const explainWallet = (view: OrderSagaView): string[] => [
  `The wallet began with ${view.config.wallet} rupees, an order costs ${view.config.price}, and the customer stands charged for ${paidOrders(view).join(' and ') || 'no order'}.`,
  walletOf(view) === expectedWallet(view)
    ? `It is overdrawn, at ${walletOf(view)}.`
    : `It should hold ${expectedWallet(view)}, but holds ${walletOf(view)}.`,
]

export const moneyIsConserved = always<OrderSagaView>(
  'money is conserved, and the wallet is never overdrawn',
  (view) => walletOf(view) === expectedWallet(view) && walletOf(view) >= 0,
  {
    refuted: holdsInAllDesigns,
    explain: explainWallet,
    weaker: [
      always<OrderSagaView>('money is conserved', (view) => walletOf(view) === expectedWallet(view), {
        refuted: holdsInAllDesigns,
        explain: explainWallet,
      }),
    ],
  },
)

const explainStock = (view: OrderSagaView): string[] => [
  `The stock began at ${view.config.stock}, and an item is reserved for ${reservedOrders(view).join(' and ') || 'no order'}.`,
  stockOf(view) === expectedStock(view)
    ? `It is oversold, at ${stockOf(view)}.`
    : `It should be ${expectedStock(view)}, but is ${stockOf(view)}.`,
]

export const stockIsConserved = always<OrderSagaView>(
  'stock is conserved, and never oversold',
  (view) => stockOf(view) === expectedStock(view) && stockOf(view) >= 0,
  {
    only: (config) => reaches(config, 'inventory'),
    refuted: holdsInAllDesigns,
    explain: explainStock,
    weaker: [
      always<OrderSagaView>('stock is conserved', (view) => stockOf(view) === expectedStock(view), {
        only: (config) => reaches(config, 'inventory'),
        refuted: holdsInAllDesigns,
        explain: explainStock,
      }),
    ],
  },
)

/** Each failed step of an order, and whether the configuration and the number of orders placed account for it. */
function failuresOf({ nodes, config }: OrderSagaView, id: string, placed: number) {
  const delivery = nodes.logistics[0]!.deliveries.get(id)
  const failures: { hasCause: boolean; text: string }[] = []
  if (nodes.payment[0]!.payments.get(id)?.status === 'failed')
    failures.push({
      hasCause: config.mayFail.includes('payment') || config.wallet < placed * config.price,
      text: `The payment for ${id} was refused, although ${config.wallet} rupees cover every order placed.`,
    })
  if (nodes.inventory[0]!.reservations.get(id) === 'failed')
    failures.push({
      hasCause: config.mayFail.includes('inventory') || config.stock < placed,
      text: `${id} got no item, although a stock of ${config.stock} covers every order placed.`,
    })
  if (delivery === 'failed')
    failures.push({
      hasCause: config.mayFail.includes('logistics'),
      text: `${id} got no delivery partner, although one is always free in this configuration.`,
    })
  if (delivery === 'refused')
    failures.push({
      hasCause: config.deadline,
      text: `${id} was given up, although this configuration has no deadline.`,
    })
  return failures
}

/** Once one step has failed for a reason, any other service may refuse the order too. */
const groundlessFailures = (view: OrderSagaView): string[] =>
  placedOrders(view).flatMap((id, _, placed) => {
    const failures = failuresOf(view, id, placed.length)
    return failures.some(({ hasCause }) => hasCause) ? [] : failures.map(({ text }) => text)
  })

export const failuresHaveCause = always<OrderSagaView>('no step fails without a cause', none(groundlessFailures), {
  refuted: holdsInAllDesigns,
  explain: groundlessFailures,
})

const misstatedAmounts = ({ inFlight, config }: OrderSagaView): string[] =>
  inFlight.flatMap(({ message }) =>
    'amount' in message && message.amount !== config.price
      ? [`${message.type} of ${message.order} states ${message.amount} rupees, but the order costs ${config.price}.`]
      : [],
  )

export const eventsStatePrice = always<OrderSagaView>('every event states the right amount', none(misstatedAmounts), {
  refuted: holdsInAllDesigns,
  explain: misstatedAmounts,
})
