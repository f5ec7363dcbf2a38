/**
 * The guarantee of an orchestrated saga under any crashes: T1 … Tn, or T1 … Tj followed by Cj … C1. Source:
 * Garcia-Molina & Salem, "Sagas" (1987), section 1.
 */
import { pairOperations } from '../../../checkers/history/index.js'
import { mayStayCutOff, permanentCrashes } from '../../../models/index.js'
import { leadsTo } from '../../kinds/liveness.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import { isAnyDown } from '../../oracles/client-responses.js'
import {
  assignments,
  canPay,
  charges,
  isAssigned,
  isCompensated,
  isFulfilled,
  knownOrders,
  ledgerOf,
  ledgerOrders,
  ordersWith,
  type SagaView,
  statusText,
  tickets,
} from './orders.js'

const SINGLE_ORCHESTRATOR =
  'only the orchestrator reads the saga log, so an open saga cannot finish while it stays down'

function stepsOutOfOrder(view: SagaView): string[] {
  const paid = ordersWith(charges(view), 'charged', 'refunded')
  const reserved = ordersWith(tickets(view), 'reserved', 'released', 'cooking')
  const assigned = ordersWith(assignments(view), 'assigned')
  const cooking = ordersWith(tickets(view), 'cooking')
  const without = (later: string[], earlier: string[]) => later.filter((order) => !earlier.includes(order))
  return [
    ...without(reserved, paid).map((order) => `An item was reserved for ${order} before the customer was charged.`),
    ...without(assigned, reserved).map((order) => `${order} got a delivery partner before an item was reserved.`),
    ...without(cooking, assigned).map((order) => `${order} is being cooked without a delivery partner.`),
  ]
}

export const stepsRunInOrder = always<SagaView>('steps run in order', none(stepsOutOfOrder), {
  explain: stepsOutOfOrder,
})

const refundedTooEarly = (view: SagaView) =>
  ledgerOrders(view).filter((order) => {
    let isReserved = false
    return ledgerOf(view, order).some(({ what }) => {
      if (what === 'reserve' || what === 'release') isReserved = what === 'reserve'
      return what === 'refund' && isReserved
    })
  })

export const compensationsAreReversed = always<SagaView>('compensations run in reverse order', none(refundedTooEarly), {
  explain: (view) =>
    refundedTooEarly(view).map(
      (order) =>
        `The payment for ${order} was refunded while the items, reserved in a later step, were still reserved.`,
    ),
})

const deliveredAndRefunded = (view: SagaView) =>
  ordersWith(assignments(view), 'assigned').filter((order) =>
    ledgerOf(view, order).some(({ what }) => what === 'refund'),
  )

export const noRefundAfterPivot = always<SagaView>(
  'no order is both delivered and refunded',
  none(deliveredAndRefunded),
  {
    explain: (view) =>
      deliveredAndRefunded(view).map(
        (order) => `A delivery partner is assigned to ${order}, but the payment was refunded.`,
      ),
  },
)

const partialOrders = (view: SagaView) =>
  knownOrders(view).filter((order) => !isFulfilled(view, order) && !isCompensated(view, order))

export const sagasAreAtomic = finallyHolds<SagaView>(
  'all steps succeed, or the completed ones are compensated',
  none(partialOrders),
  {
    limitation: SINGLE_ORCHESTRATOR,
    refuted: (config) =>
      permanentCrashes(config.faults) > 0 && canPay(config)
        ? "no other service knows the saga's progress: the orchestrator is a single point of failure"
        : undefined,
    explain: (view) =>
      partialOrders(view).map(
        (order) =>
          `The system is quiescent, but the order is neither completed nor compensated. ${statusText(view, order)}`,
      ),
  },
)

const paidButUndelivered = (view: SagaView) =>
  ordersWith(charges(view), 'charged').filter((order) => !isAssigned(view, order))

export const chargesAreHonoured = finallyHolds<SagaView>(
  'no customer is charged for an order that does not come',
  none(paidButUndelivered),
  {
    title: 'no customer stays charged for an order that is not delivered',
    limitation: SINGLE_ORCHESTRATOR,
    refuted: (config) =>
      permanentCrashes(config.faults) > 0 && canPay(config)
        ? 'the customer has paid, and the orchestrator crashes permanently before it can continue or refund'
        : undefined,
    explain: (view) => paidButUndelivered(view).map((order) => statusText(view, order)),
  },
)

/** One sentence for each saga that has not ended: its customer still waits, or its order is partly done. */
function openSagas(view: SagaView): string[] {
  const awaited = pairOperations(view.history).flatMap(({ completed, input }) =>
    completed === undefined ? [String(input)] : [],
  )
  return [...new Set([...awaited, ...partialOrders(view)])].map(
    (order) => `The saga of ${order} does not end. ${statusText(view, order)}`,
  )
}

/** Unlike `sagasEnd`, this needs no search for cycles, so it applies under every combination of faults. */
export const noSagaStaysOpen = finallyHolds<SagaView>(
  'no saga stays open while all services are up',
  (view) => openSagas(view).length === 0 || isAnyDown(view, Object.values(view.ids).flat()),
  { explain: openSagas },
)

export const sagasEnd = leadsTo<SagaView>(
  'every saga ends, if what crashed is restarted',
  (view) => openSagas(view).length > 0,
  (view) => openSagas(view).length === 0,
  {
    title: 'every saga eventually ends, if crashed nodes restart',
    fairness: { weak: ['deliver', 'timeout', 'invoke', 'restart', 'heal', 'resume'] },
    only: ({ faults }) => !mayStayCutOff(faults),
    searchedIn: ({ faults }) => !(faults.crash && faults.loss),
    limitation: SINGLE_ORCHESTRATOR,
    refuted: ({ faults }) =>
      permanentCrashes(faults) > 0
        ? 'the orchestrator does not restart, and no other service reads its log'
        : undefined,
    explain: openSagas,
  },
)
