/** What the services record and tell the customer is true, and nothing that they record is left unpublished. */
import { writtenOnce } from '../../kinds/node-steps.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import { everyStep } from '../../kinds/step.js'
import { unlessWiped } from '../../oracles/wipes.js'
import { holdsInAllDesigns, mayCancel, mayFail, type OrderSagaConfig, orByDualWrite, reaches } from './conditions.js'
import { notificationsOf, type OrderSagaView, ordersAnswered, outcome, placedOrders } from './promises.js'

function unfoundedStatuses(view: OrderSagaView): string[] {
  const { payment, inventory } = view.nodes
  return placedOrders(view).flatMap((id) => {
    const { status } = outcome(view, id)
    const paid = payment[0]!.payments.get(id)?.status
    const reservation = inventory[0]!.reservations.get(id)
    if (status === 'PAID' && paid !== 'charged' && paid !== 'refunded')
      return [`Order ${id} is PAID, but the customer was never charged.`]
    if (status === 'RESERVED' && reservation !== 'reserved' && reservation !== 'released')
      return [`Order ${id} is RESERVED, but no item was ever reserved for it.`]
    return []
  })
}

export const statusIsFounded = always<OrderSagaView>(
  "an order's status is never ahead of its steps",
  none(unfoundedStatuses),
  { refuted: holdsInAllDesigns, explain: unfoundedStatuses },
)

export const outcomeIsFinal = everyStep<OrderSagaView>(
  "an order's outcome is written once",
  unlessWiped(
    writtenOnce('order', ({ orders }) => orders.filter((status) => status === 'CONFIRMED' || status === 'CANCELLED')),
  ),
  // An order that is confirmed before the last step may still have to be cancelled.
  { only: ({ confirmedBy }) => confirmedBy === 'delivery.assigned', refuted: holdsInAllDesigns },
)

const ordersStillWaiting = ({ nodes }: OrderSagaView): string[] =>
  [...nodes.order[0]!.orders.filter((status) => ['PENDING', 'PAID', 'RESERVED'].includes(status)).keys()].sort()

export const deadlineCancels = everyStep<OrderSagaView>(
  'a deadline starts the cancellation of every pending order',
  (_, after, event) => event.type !== 'timeout' || event.timer !== 'deadline' || ordersStillWaiting(after).length === 0,
  {
    only: mayCancel,
    explain: (_, after) =>
      ordersStillWaiting(after).map((id) => `The deadline expired, but ${id} is still ${outcome(after, id).status}.`),
  },
)

function falseNotifications(view: OrderSagaView): string[] {
  return placedOrders(view).flatMap((id) => {
    const { status } = outcome(view, id)
    const texts = notificationsOf(view, id)
    if (status === 'CONFIRMED' && ordersAnswered(view, 'fail').includes(id))
      return [`Order ${id} ends as CONFIRMED, but the customer was told that placing it had failed.`]
    // Other properties require the order to be settled, and the customer to be notified at all.
    if (texts.length === 0 || texts.some((text) => text.includes(String(status).toLowerCase()))) return []
    return [`Order ${id} ends as ${status}, but the customer was told "${id}${texts.at(-1)}".`]
  })
}

const wrongNotifications = (view: OrderSagaView): string[] => [
  ...falseNotifications(view),
  ...placedOrders(view)
    .filter((id) => new Set(notificationsOf(view, id)).size < notificationsOf(view, id).length)
    .map((id) => `The customer got the same notification about ${id} twice.`),
]

const isNotified = (config: OrderSagaConfig): boolean => reaches(config, 'logistics') || mayFail(config, 'inventory')

export const notificationsAreTrue = finallyHolds<OrderSagaView>(
  'the customer is told the true outcome, once',
  none(wrongNotifications),
  {
    only: isNotified,
    refuted: holdsInAllDesigns,
    explain: wrongNotifications,
    weaker: [
      finallyHolds<OrderSagaView>('the customer is told the true outcome', none(falseNotifications), {
        only: isNotified,
        refuted: holdsInAllDesigns,
        explain: falseNotifications,
      }),
    ],
  },
)

function mismatchedCancellations(view: OrderSagaView): string[] {
  const { deliveries } = view.nodes.logistics[0]!
  return placedOrders(view).flatMap((id) => {
    const { status } = outcome(view, id)
    if (deliveries.get(id) === 'refused' && status !== 'CANCEL_PENDING' && status !== 'CANCELLED')
      return [`Logistics has given up ${id}, but the order is ${status}.`]
    if (status !== 'CANCEL_PENDING' || deliveries.has(id)) return []
    const sent = view.inFlight.map(({ message }) =>
      message.type === 'publish' ? { type: message.event, order: message.order } : message,
    )
    const pending = [...view.nodes.order[0]!.outbox, ...sent]
    if (pending.some(({ type, order }) => type === 'order.cancellation.requested' && order === id)) return []
    return [
      `Order ${id} is CANCEL_PENDING, but logistics has not decided it, and no request to cancel it is under way.`,
    ]
  })
}

export const cancellationsMatchRequests = always<OrderSagaView>(
  'a cancellation reaches logistics exactly for the orders that missed the deadline',
  none(mismatchedCancellations),
  { only: mayCancel, refuted: orByDualWrite(holdsInAllDesigns), explain: mismatchedCancellations },
)

const PUBLISHERS = ['order', 'payment', 'inventory', 'logistics'] as const

const unsentEvents = (view: OrderSagaView): string[] =>
  PUBLISHERS.flatMap((service) => {
    const events = [...view.nodes[service][0]!.outbox].map(({ type }) => type)
    if (events.length === 0 || !view.isUp(view.ids[service][0]!)) return []
    return [`${events.join(' and ')} stays in the outbox of ${service} forever.`]
  })

export const outboxesDrain = finallyHolds<OrderSagaView>('every outbox is emptied', none(unsentEvents), {
  only: ({ publishing }) => publishing === 'outbox',
  refuted: holdsInAllDesigns,
  explain: unsentEvents,
})
