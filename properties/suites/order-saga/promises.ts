/**
 * Guarantees of an order saga to its developers and to the customer. Source: Garcia-Molina & Salem, "Sagas" (1987),
 * section 1, for the first; the tutorial's takeaway for the others.
 */

import { pairOperations } from '../../../checkers/history/index.js'
import type { ViewOf } from '../../../kernel/index.js'
import { type Entry, type orderSaga, repairedListeners } from '../../../models/order-saga/index.js'
import { leadsTo } from '../../kinds/liveness.js'
import type { Past } from '../../kinds/past.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { stepReferences } from '../../oracles/phrases.js'
import {
  designOf,
  holdsInAllDesigns,
  mayFail,
  type OrderSagaConfig,
  orByDualWrite,
  reaches,
  refutedIn,
} from './conditions.js'

export type OrderSagaView = ViewOf<typeof orderSaga>

/** Handles every failure event, compensates one step after the other, and confirms the order last. */
const REPAIRED_DESIGN = { listeners: repairedListeners, confirmedBy: 'delivery.assigned' } as const

/** The repaired design fails only for want of an outbox. */
const remedies = (config: OrderSagaConfig): Partial<OrderSagaConfig>[] => [
  designOf(config) === 'logistics is last' ? { publishing: 'outbox' } : REPAIRED_DESIGN,
]

/** Each service's state for an order. */
export const outcome = ({ nodes }: OrderSagaView, id: string) => ({
  status: nodes.order[0]!.orders.get(id),
  isCharged: nodes.payment[0]!.payments.get(id)?.status === 'charged',
  isReserved: nodes.inventory[0]!.reservations.get(id) === 'reserved',
  isAssigned: nodes.logistics[0]!.deliveries.get(id) === 'assigned',
})
export type OrderOutcome = ReturnType<typeof outcome>

/** Includes the orders that moved money or stock, in case the order service has lost them. */
export const placedOrders = ({ nodes, observers }: OrderSagaView): string[] =>
  [...new Set([...nodes.order[0]!.orders.keys(), ...observers.ledger.keys()])].sort()

const isComplete = ({ status, isCharged, isReserved, isAssigned }: OrderOutcome): boolean =>
  status === 'CONFIRMED' && isCharged && isReserved && isAssigned
const isCompensated = ({ status, isCharged, isReserved, isAssigned }: OrderOutcome): boolean =>
  status === 'CANCELLED' && !isCharged && !isReserved && !isAssigned

/** Orders that are neither complete nor fully compensated. */
export const partialOrders = (view: OrderSagaView) =>
  placedOrders(view).filter((id) => !isComplete(outcome(view, id)) && !isCompensated(outcome(view, id)))

export function describeOrder(view: OrderSagaView, id: string): string {
  const { status, isCharged, isReserved, isAssigned } = outcome(view, id)
  const steps = [
    isCharged ? 'the customer has paid' : 'the customer has not paid',
    isReserved ? 'its items are reserved' : 'no items are reserved',
    isAssigned ? 'a delivery partner is assigned' : 'no delivery partner is assigned',
  ]
  return `Order ${id} stays ${status ?? 'unknown to the order service'} forever: ${steps.join(', ')}.`
}

function explainUnreadEvents({ nodes }: OrderSagaView): string[] {
  const left = nodes.kafka[0]?.unread.filter((type) => type !== 'delivery.assigned').sort()
  return left && !left.isEmpty() ? [`No service listens to ${[...new Set(left)].join(', ')}.`] : []
}

export const AS_WRITTEN = 'as the tutorial has it'
export const HASTY = 'each undoes his own step'

export const atomic = finallyHolds<OrderSagaView>(
  'all steps succeed, or the completed ones are compensated',
  none(partialOrders),
  {
    remedies,
    refuted: orByDualWrite(
      refutedIn(
        AS_WRITTEN,
        ['payment', 'logistics'],
        'no service listens to payment.failed, and nothing is undone when logistics finds no delivery partner',
      ),
    ),
    explain: (view) => [...partialOrders(view).map((id) => describeOrder(view, id)), ...explainUnreadEvents(view)],
  },
)

/** Orders that were paid but not assigned for delivery. */
const paidButUndelivered = (view: OrderSagaView) =>
  placedOrders(view).filter((id) => outcome(view, id).isCharged && !outcome(view, id).isAssigned)

export const noChargeWithoutDelivery = finallyHolds<OrderSagaView>(
  'no customer is charged for an order that does not come',
  none(paidButUndelivered),
  {
    title: 'no customer stays charged for an order that is not delivered',
    remedies,
    refuted: orByDualWrite(
      refutedIn(
        AS_WRITTEN,
        ['logistics'],
        'the order is confirmed before logistics has looked for a partner, and no refund follows',
      ),
    ),
    explain: (view) => [...paidButUndelivered(view).map((id) => describeOrder(view, id)), ...explainUnreadEvents(view)],
  },
)

export const isFinal = ({ status }: OrderOutcome): boolean => status === 'CONFIRMED' || status === 'CANCELLED'

/** The orders whose request ended in this way. A copy may wrap the id in a larger argument, so it is looked for at any depth. */
export function ordersAnswered({ history, config }: OrderSagaView, wanted: 'ok' | 'fail'): string[] {
  const requests = pairOperations(history).flatMap(({ status, input }) =>
    status === wanted ? JSON.stringify(input ?? null) : [],
  )
  return config.orders.filter((id) => requests.some((request) => request.includes(JSON.stringify(id))))
}

/** An acknowledged order counts even if no service has a record of it. */
const unsettled = (view: OrderSagaView) =>
  [...new Set([...placedOrders(view), ...ordersAnswered(view, 'ok')])].filter((id) => !isFinal(outcome(view, id)))

export const noOrderStuck = finallyHolds<OrderSagaView>('no order is stuck', none(unsettled), {
  remedies,
  refuted: orByDualWrite(
    refutedIn(
      AS_WRITTEN,
      ['payment'],
      'the order service does not subscribe to payment.failed, so it never learns of the failure',
    ),
  ),
  explain: (view) => [...unsettled(view).map((id) => describeOrder(view, id)), ...explainUnreadEvents(view)],
})

/** The amounts that were charged for an order, or refunded. */
const amounts = ({ observers }: OrderSagaView, id: string, what: Entry['what']): number[] =>
  [...(observers.ledger.get(id) ?? [])].flatMap((entry) => (entry.what === what ? [entry.amount] : []))
const total = (rupees: readonly number[]) => rupees.reduce((sum, amount) => sum + amount, 0)
const times = (count: number) => (count === 2 ? 'twice' : `${count} times`)

/** Lists the steps in which an order was charged or refunded. */
function stepsOf(id: string, what: Entry['what'], past: Past<OrderSagaView>, count: number): string {
  const nth = (n: number) => past.since((view) => amounts(view, id, what).length > n)
  return stepReferences(
    past,
    Array.from({ length: count }, (_, n) => nth(n)),
  )
}

const overcharged = (view: OrderSagaView) => placedOrders(view).filter((id) => amounts(view, id, 'charge').length > 1)

export const chargedOnce = always<OrderSagaView>('charged at most once', none(overcharged), {
  refuted: holdsInAllDesigns,
  explain: (view, past) =>
    overcharged(view).map((id) => {
      const charges = amounts(view, id, 'charge')
      return (
        `The customer ordered ${id} once and was charged ${times(charges.length)}, ` +
        `${stepsOf(id, 'charge', past, charges.length)}: ` +
        `${total(charges)} rupees for an order of ${view.config.price}.`
      )
    }),
})

const overRefunded = (view: OrderSagaView) =>
  placedOrders(view).filter((id) => {
    const refunds = amounts(view, id, 'refund')
    return refunds.length > 1 || total(refunds) > total(amounts(view, id, 'charge'))
  })

export const refundedOnce = always<OrderSagaView>(
  'refunded at most once, and only what was charged',
  none(overRefunded),
  {
    refuted: holdsInAllDesigns,
    explain: (view, past) =>
      overRefunded(view).map((id) => {
        const [charges, refunds] = [amounts(view, id, 'charge'), amounts(view, id, 'refund')]
        return (
          `${total(charges)} rupees were charged for ${id} ${stepsOf(id, 'charge', past, charges.length)}, ` +
          `and ${total(refunds)} were refunded, in ${refunds.length} refunds (${stepsOf(id, 'refund', past, refunds.length)}): ` +
          `the wallet had ${view.config.wallet} before the order, and has ${view.nodes.payment[0]!.wallet} now.`
        )
      }),
  },
)

/** Finds a compensation that ran while a later step was still in force, in whichever order the steps ran. */
function findEarlyCompensation(entries: Iterable<Entry>): Entry['what'] | undefined {
  const inForce: Entry['what'][] = []
  for (const { what } of entries) {
    if (what === 'charge' || what === 'reserve') {
      if (!inForce.includes(what)) inForce.push(what)
      continue
    }
    const undone = what === 'refund' ? 'charge' : 'reserve'
    if (inForce.includes(undone) && inForce.pop() !== undone) return what
  }
  return undefined
}

const earlyCompensations = ({ observers }: OrderSagaView): string[] =>
  [...observers.ledger]
    .flatMap(([id, entries]) => {
      const early = findEarlyCompensation(entries)
      if (early === undefined) return []
      return early === 'refund'
        ? `The payment for ${id} was refunded while the items, reserved in a later step, were still reserved.`
        : `The items of ${id} were released while the payment, taken in a later step, was not yet refunded.`
    })
    .sort()

export const compensatedInReverse = always<OrderSagaView>(
  'compensations run in reverse order',
  none(earlyCompensations),
  {
    remedies,
    refuted: refutedIn(
      HASTY,
      ['logistics'],
      'payment and inventory both listen to delivery.failed, so the refund can happen before the items are released',
    ),
    explain: earlyCompensations,
  },
)

export const statusNeverRegresses = always<OrderSagaView>(
  'no order goes backwards',
  ({ observers }) => observers.setBack.order === null,
  {
    title: "an order's status never regresses",
    refuted: holdsInAllDesigns,
    explain: ({ observers }) => {
      const { order, from, to } = observers.setBack
      if (to === null) return `Order ${order} was already ${from}, and the order service has lost it.`
      if (from === 'RESERVED' && to === 'PAID')
        return `Order ${order} went from RESERVED to PAID, but this lemma expects the payment to come first.`
      return `Order ${order} was already ${from}, and a late event set it back to ${to}.`
    },
  },
)

/** Orders that are delivered despite a refund. */
const deliveredAndRefunded = (view: OrderSagaView) =>
  placedOrders(view).filter((id) => outcome(view, id).isAssigned && amounts(view, id, 'refund').length > 0)

export const notDeliveredAndRefunded = always<OrderSagaView>(
  'no order is both delivered and refunded',
  none(deliveredAndRefunded),
  {
    refuted: holdsInAllDesigns,
    explain: (view) =>
      deliveredAndRefunded(view).map((id) => `The payment for ${id} was refunded, but the order is still delivered.`),
  },
)

/** The notifications about an order, without its id. One id may be a prefix of another. */
export const notificationsOf = ({ nodes }: OrderSagaView, id: string): string[] =>
  [...nodes.notification[0]!.told]
    .filter((text) => text.startsWith(`${id} `) || text.startsWith(`${id}:`))
    .map((text) => text.slice(id.length))

const isToldBothOutcomes = (view: OrderSagaView, id: string): boolean => new Set(notificationsOf(view, id)).size > 1

/** Orders that were confirmed to the customer, and are cancelled with or without a notification. */
export const confirmedAndCancelled = (view: OrderSagaView) =>
  // Until the first notification it reads nothing else, so a run without one is reported as vacuous.
  view.nodes.notification[0]!.told.isEmpty()
    ? []
    : placedOrders(view).filter(
        (id) =>
          isToldBothOutcomes(view, id) ||
          (outcome(view, id).status === 'CANCELLED' && notificationsOf(view, id).includes(' is confirmed')),
      )

export const confirmationIsFinal = always<OrderSagaView>(
  'an order once confirmed is not cancelled',
  none(confirmedAndCancelled),
  {
    title: 'a confirmed order is never cancelled',
    remedies,
    refuted: refutedIn(HASTY, ['logistics'], 'the customer receives a confirmation before the last step that can fail'),
    explain: (view) =>
      confirmedAndCancelled(view).map(
        (id) =>
          `The customer was told that ${id} is confirmed, ${isToldBothOutcomes(view, id) ? 'and also that' : 'but'} it is cancelled.`,
      ),
  },
)

const hearsOf = (word: 'confirmed' | 'cancelled', only: (config: OrderSagaView['config']) => boolean) =>
  sometimes<OrderSagaView>(
    `the customer hears that an order is ${word}`,
    ({ nodes }) => nodes.notification[0]!.told.some((text) => text.includes(word)),
    { only: (config) => designOf(config) !== undefined && only(config) },
  )

export const customerIsNotified = finallyHolds<OrderSagaView>(
  'the customer hears what becomes of the order',
  (view) => placedOrders(view).every((id) => notificationsOf(view, id).length > 0),
  {
    title: 'the customer is eventually notified about every order',
    remedies,
    refuted: orByDualWrite(
      refutedIn(
        AS_WRITTEN,
        ['payment'],
        'an order whose payment failed is never cancelled, so the customer is never notified',
      ),
    ),
    weaker: [
      hearsOf('confirmed', (config) => reaches(config, 'logistics')),
      hearsOf('cancelled', (config) => designOf(config) !== AS_WRITTEN && mayFail(config, 'payment')),
    ],
    explain: (view) => `Notifications so far: ${view.nodes.notification[0]!.told.join('; ') || 'none'}.`,
  },
)

export const terminates = leadsTo<OrderSagaView>(
  'every order is confirmed or cancelled in the end, if what crashed is restarted',
  (view) => unsettled(view).length > 0,
  (view) => unsettled(view).length === 0,
  {
    title: 'every order is eventually confirmed or cancelled, if crashed nodes restart',
    fairness: { weak: ['deliver', 'timeout', 'invoke', 'restart', 'resume'] },
    remedies,
    refuted: orByDualWrite(refutedIn(AS_WRITTEN, ['payment'], 'an order whose payment failed stays pending forever')),
    explain: (view) => [...unsettled(view).map((id) => describeOrder(view, id)), ...explainUnreadEvents(view)],
  },
)
