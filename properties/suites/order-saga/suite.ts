/** The order saga's suite: properties of the tutorial's design and the repaired one, and planted bugs. */
import * as model from '../../../models/order-saga/index.js'
import { orderSaga } from '../../../models/order-saga/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { everyClientGetsResponse } from '../../oracles/client-responses.js'
import { lemma } from '../../oracles/lemma.js'
import { mayCancel, mayFail, reaches } from './conditions.js'
import {
  atomic,
  chargedOnce,
  compensatedInReverse,
  confirmationIsFinal,
  customerIsNotified,
  noChargeWithoutDelivery,
  noOrderStuck,
  notDeliveredAndRefunded,
  type OrderSagaView,
  outcome,
  placedOrders,
  refundedOnce,
  statusNeverRegresses,
  terminates,
} from './promises.js'
import {
  cancellationsMatchRequests,
  deadlineCancels,
  notificationsAreTrue,
  outboxesDrain,
  outcomeIsFinal,
  statusIsFounded,
} from './records.js'
import { eventsStatePrice, failuresHaveCause, moneyIsConserved, stockIsConserved } from './resources.js'
import { weakDesignGuarantees } from './weak-designs.js'

/** Whether any placed order satisfies `holds`. */
const someOrder =
  (holds: (state: ReturnType<typeof outcome>, view: OrderSagaView, id: string) => boolean) => (view: OrderSagaView) =>
    placedOrders(view).some((id) => holds(outcome(view, id), view, id))

export const orderSagaSuite = catalogueSuite(
  orderSaga,
  [
    chargedOnce,
    refundedOnce,
    lemma(compensatedInReverse),
    lemma(statusNeverRegresses),
    notDeliveredAndRefunded,
    confirmationIsFinal,
    moneyIsConserved,
    stockIsConserved,
    failuresHaveCause,
    lemma(eventsStatePrice),
    statusIsFounded,
    lemma(cancellationsMatchRequests),
    outcomeIsFinal,
    lemma(deadlineCancels),
    atomic,
    noChargeWithoutDelivery,
    noOrderStuck,
    customerIsNotified,
    notificationsAreTrue,
    everyClientGetsResponse<OrderSagaView>(),
    lemma(outboxesDrain),
    ...weakDesignGuarantees,
    terminates,
    lemma(
      sometimes(
        'an order is recorded as paid',
        someOrder(({ status }) => status === 'PAID'),
        {
          only: (config) =>
            reaches(config, 'inventory') && config.listeners['payment.completed']?.includes('order') === true,
        },
      ),
    ),
    lemma(
      sometimes(
        'an order is recorded as reserved',
        someOrder(({ status }) => status === 'RESERVED'),
        {
          only: (config) =>
            reaches(config, 'logistics') &&
            config.confirmedBy === 'delivery.assigned' &&
            config.listeners['inventory.reserved']?.includes('order') === true,
        },
      ),
    ),
    sometimes(
      'an order is confirmed',
      someOrder(({ status }) => status === 'CONFIRMED'),
      { only: (config) => reaches(config, 'logistics') },
    ),
    sometimes(
      'an order is cancelled',
      someOrder(({ status }) => status === 'CANCELLED'),
      {
        only: (config) =>
          (mayCancel(config) && reaches(config, 'inventory')) ||
          mayFail(config, 'inventory') ||
          mayFail(config, 'logistics'),
      },
    ),
    lemma(
      sometimes(
        'the dirty window: money is taken for an order that will be cancelled',
        someOrder(({ isCharged, status }, { nodes }, id) => {
          const reservation = nodes.inventory[0]!.reservations.get(id)
          const delivery = nodes.logistics[0]!.deliveries.get(id)
          return isCharged && status !== 'CANCELLED' && (reservation === 'failed' || delivery === 'failed')
        }),
        {
          title: 'a customer is charged for an order that must be cancelled',
          only: (config) => mayFail(config, 'inventory') || mayFail(config, 'logistics'),
        },
      ),
    ),
    lemma(
      sometimes(
        'a cancellation is asked for, and comes too late',
        someOrder(({ status, isAssigned }) => status === 'CANCEL_PENDING' && isAssigned),
        {
          title: 'a cancellation is pending after the delivery was assigned',
          only: (config) => mayCancel(config) && reaches(config, 'logistics'),
        },
      ),
    ),
    lemma(
      sometimes(
        'an order is given up before its items are asked for',
        ({ nodes }) => nodes.inventory[0]!.reservations.some((reservation) => reservation === 'refused'),
        {
          title: 'an order is cancelled before its reservation is requested',
          only: (config) => mayCancel(config) && reaches(config, 'inventory'),
        },
      ),
    ),
    lemma(
      sometimes(
        'a service is down with events in its outbox',
        ({ nodes, isUp }) => !isUp('payment') && !nodes.payment[0]!.outbox.isEmpty(),
        { only: ({ publishing, faults }) => publishing === 'outbox' && (faults.crash ?? 0) > 0 },
      ),
    ),
    lemma(
      sometimes(
        'an order is refused an item that another order gives back',
        ({ nodes }) => {
          const { reservations } = nodes.inventory[0]!
          return reservations.includes('failed') && reservations.includes('released')
        },
        {
          title: "one order's reservation fails, and another's is released",
          only: (config) => config.orders.length > config.stock && config.stock > 0 && mayFail(config, 'logistics'),
        },
      ),
    ),
    lemma(
      sometimes(
        'an item that one order gives back is sold to another',
        ({ nodes, config }) =>
          nodes.inventory[0]!.reservations.count((each) => each === 'reserved' || each === 'released') > config.stock,
        {
          only: (config) =>
            config.orders.length > config.stock &&
            config.wallet >= (config.stock + 1) * config.price &&
            mayFail(config, 'logistics') &&
            config.listeners['delivery.failed']?.includes('inventory') === true,
        },
      ),
    ),
  ],
  {
    summary:
      'an order saga by choreography, first as it is often described (stuck orders, charges that are never refunded, the dual write), then repaired: outbox, idempotent steps, pending states',
    exhaustive: {
      'as-written': {},
      'listeners-added': {},
      'confirmed-last': {},
      'at-least-once': {},
      'dual-write': {},
      'outbox-relay': {},
      outbox: {},
      'outbox-deadline-once': { config: 'outbox-deadline', faults: { duplication: 0 } },
      'two-orders': {},
      'two-in-stock': {},
      'short-wallet': {},
      'two-orders-deadline': {},
      'two-orders-outbox': {},
    },
    variants: [
      {
        variant: model.doubleRefund,
        caughtBy: refundedOnce.name,
        config: 'confirmed-last',
        about: 'the refund handler is not idempotent: it never checks for an earlier refund',
        fix: 'record each refund, and check for it before refunding',
        exhaustive: { 'confirmed-last': {} },
      },
      {
        variant: model.chargeWithoutKey,
        caughtBy: chargedOnce.name,
        config: 'at-least-once',
        about: 'the payment service charges for every event, including duplicates',
        fix: 'use the order as an idempotency key for the charge',
        exhaustive: { 'at-least-once': {} },
      },
      {
        variant: model.noOutbox,
        caughtBy: atomic.name,
        config: 'outbox',
        about: 'a service that crashes between its transaction and its event never publishes the event',
        fix: 'write the event to an outbox in the same transaction, and publish it from there',
        exhaustive: { outbox: {} },
      },
      {
        variant: model.lateSuccess,
        caughtBy: notDeliveredAndRefunded.name,
        config: 'confirmed-last',
        about: 'logistics abandons an order without recording it, and assigns a partner when a late request arrives',
        fix: 'record that the order was abandoned, and reject later requests for it',
        exhaustive: { 'confirmed-last': {} },
      },
      {
        variant: model.lastEventWins,
        caughtBy: statusNeverRegresses.name,
        config: 'at-least-once',
        about: 'a late or duplicated payment.completed sets the order back to PAID',
        fix: 'ignore an event that would move the order to an earlier status',
        exhaustive: { 'at-least-once': {} },
      },
    ],
    accepted: [
      {
        mutants: [
          'order.placement.requested',
          'order.confirmed',
          'order.cancelled',
          'order.cancellation.requested',
          'payment.completed',
          'payment.refunded',
          'inventory.reserved',
          'inventory.failed',
        ].map((event) => `kafka.receive.${event}: never called`),
        because:
          'it only lists an event without a subscriber, and every named configuration that publishes these has one',
      },
      {
        mutants: [
          'kafka.receive.delivery.assigned: skip unread',
          'kafka.receive.delivery.failed: skip unread',
          'kafka.receive.payment.failed: skip unread',
          'kafka.receive.payment.refund.requested: skip unread',
        ],
        differs: ['kafka.unread'],
        because: 'no service reads these events; they are listed only to explain counterexamples',
      },
      {
        mutants: ['logistics.receive.order.confirmed: drop send delivery.assigned'],
        differs: ['kafka.unread'],
        because: 'where logistics acts on a confirmed order, no service subscribes to delivery.assigned',
      },
      {
        mutants: ['inventory.receive.payment.completed: drop send payment.refund.requested'],
        differs: ['kafka.unread'],
        because: 'inventory.failed is published with it, and triggers the same refund',
      },
      {
        mutants: [
          'inventory.timeout.relay: drop send inventory.failed',
          'topic.receive.publish: drop send inventory.failed',
        ],
        because: 'payment.refund.requested is published with it, and triggers the same refund',
      },
      {
        mutants: ['order.receive.delivery.assigned: drop send publish'],
        differs: ['fewer outcomes'],
        because: 'only a dual write publishes from this handler, and a crash may lose that event in any case',
      },
      {
        mutants: ['order.recover: drop setTimer deadline', 'order.timeout.deadline: drop setTimer relay'],
        because:
          'only a request to cancel is omitted or delayed; no event is lost and services restart, so every order is settled without it',
      },
    ],
  },
)
