/** What the two flawed designs still promise. Each flaw needs one particular failure, and spares all other orders. */

import { permanentCrashes } from '../../../models/index.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import { DUAL_WRITE, designOf, mayFail, mayLoseEvents, type OrderSagaConfig } from './conditions.js'
import {
  AS_WRITTEN,
  confirmedAndCancelled,
  describeOrder,
  HASTY,
  isFinal,
  notificationsOf,
  type OrderSagaView,
  outcome,
  partialOrders,
  placedOrders,
} from './promises.js'

const isDeclined = ({ nodes }: OrderSagaView, id: string): boolean =>
  nodes.payment[0]!.payments.get(id)?.status === 'failed'
const hasNoPartner = ({ nodes }: OrderSagaView, id: string): boolean =>
  nodes.logistics[0]!.deliveries.get(id) === 'failed'

/** These guarantees survive every fault but a permanent crash, and one that loses an event. */
const recoveringDesign = (config: OrderSagaConfig) =>
  permanentCrashes(config.faults) > 0 ? undefined : designOf({ ...config, faults: {} })

/** That design has no listener for the cancellation that a deadline requests. */
const isAsWritten = (config: OrderSagaConfig): boolean => recoveringDesign(config) === AS_WRITTEN && !config.deadline

/** The tutorial has no outbox, so the dual write is one more known flaw of its design. */
const losesEvents = (config: OrderSagaConfig): string | undefined => (mayLoseEvents(config) ? DUAL_WRITE : undefined)

function needlesslyPartial(view: OrderSagaView): string[] {
  return partialOrders(view).flatMap((id) => {
    const { status, isCharged, isReserved, isAssigned } = outcome(view, id)
    const isUntouched = status !== 'CONFIRMED' && !isCharged && !isReserved && !isAssigned
    return hasNoPartner(view, id) || (isDeclined(view, id) && isUntouched) ? [] : describeOrder(view, id)
  })
}

function needlesslyOpen(view: OrderSagaView): string[] {
  return placedOrders(view).flatMap((id) => {
    if (isDeclined(view, id)) return []
    if (!isFinal(outcome(view, id))) return describeOrder(view, id)
    return notificationsOf(view, id).length > 0 ? [] : `The customer is never told what became of ${id}.`
  })
}

const needlesslyRevoked = (view: OrderSagaView): string[] =>
  confirmedAndCancelled(view)
    .filter((id) => !hasNoPartner(view, id))
    .map(
      (id) => `The customer was told that ${id} is confirmed. It is cancelled, although its delivery has not failed.`,
    )

export const weakDesignGuarantees = [
  finallyHolds<OrderSagaView>('an order is left half done only if its delivery fails', none(needlesslyPartial), {
    only: isAsWritten,
    refuted: losesEvents,
    explain: needlesslyPartial,
  }),
  finallyHolds<OrderSagaView>('the customer is left waiting only if the payment fails', none(needlesslyOpen), {
    only: isAsWritten,
    refuted: losesEvents,
    explain: needlesslyOpen,
  }),
  always<OrderSagaView>('a confirmed order is cancelled only if its delivery fails', none(needlesslyRevoked), {
    only: (config) => recoveringDesign(config) === HASTY && mayFail(config, 'logistics'),
    explain: needlesslyRevoked,
  }),
]
