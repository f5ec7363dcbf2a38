/** Configuration type and named configurations for the order saga, including event subscriptions. */
import type { Faults, Fields } from '../../kernel/index.js'
import type { EventType, Service } from './events.js'

/** The subscribers of each event. An unlisted event is still published, but has no subscriber. */
export type Listeners = Readonly<Partial<Record<EventType, readonly Service[]>>>

export interface Config {
  listeners: Listeners
  /** The event that makes the order service confirm an order. */
  confirmedBy: 'inventory.reserved' | 'delivery.assigned'
  orders: readonly string[]
  /** Each order costs `price`, in rupees, and takes one of the items in `stock`. */
  price: number
  wallet: number
  stock: number
  /** Services whose step may fail nondeterministically: a blocked wallet, an unavailable dish, no partner nearby. */
  mayFail: readonly Service[]
  /** Whether the order service may request a cancellation when a deadline expires. */
  deadline: boolean
  /**
   * `at once`: a service commits, and then sends its events. This is a dual write: a crash between the two loses them.
   * `outbox`: events are written to an outbox table, and a relay publishes them later.
   */
  publishing: 'at once' | 'outbox'
  /**
   * Whether events pass through a topic of the broker. A relay then works in two steps: it publishes a row, and deletes
   * it when the topic acknowledges it. Default: false, which puts events straight into the queues of their subscribers,
   * and assumes that a relay loses none.
   */
  topics?: boolean
  faults: Faults
}

/** Exactly the subscriptions that the tutorial lists. */
export const textListeners: Listeners = {
  'order.placement.requested': ['payment'],
  'payment.completed': ['inventory'],
  'inventory.reserved': ['order'],
  'inventory.failed': ['payment'],
  'order.confirmed': ['notification', 'logistics'],
  'payment.refunded': ['order'],
  'order.cancelled': ['notification'],
}

/** Adds a subscriber for each unhandled event. On a failure, all services compensate concurrently. */
export const hastyListeners: Listeners = {
  ...textListeners,
  'payment.failed': ['order'],
  'payment.refund.requested': ['payment'],
  'delivery.failed': ['payment', 'inventory'],
}

/** Logistics is the last step before confirmation, and compensations run in reverse order. */
export const repairedListeners: Listeners = {
  ...hastyListeners,
  'payment.completed': ['inventory', 'order'],
  'inventory.reserved': ['logistics', 'order'],
  'delivery.assigned': ['order'],
  'delivery.failed': ['inventory'],
  'order.confirmed': ['notification'],
  'order.cancellation.requested': ['logistics'],
}

const asWritten: Config = {
  listeners: textListeners,
  confirmedBy: 'inventory.reserved',
  orders: ['ORD-1'],
  price: 250,
  wallet: 500,
  stock: 1,
  mayFail: ['payment', 'inventory', 'logistics'],
  deadline: false,
  publishing: 'at once',
  faults: {},
}
const confirmedLast: Config = {
  ...asWritten,
  listeners: repairedListeners,
  confirmedBy: 'delivery.assigned',
  deadline: true,
}
/** Every step succeeds, so only the crash can strand the order. */
const dualWrite: Config = {
  ...confirmedLast,
  mayFail: [],
  deadline: false,
  topics: true,
  faults: { crash: 1, restart: 1 },
}
const twoInStock: Config = {
  ...confirmedLast,
  orders: ['ORD-1', 'ORD-2'],
  price: 300,
  wallet: 600,
  stock: 2,
  mayFail: [],
  deadline: false,
}

/** The wallet covers both orders, and they compete for one item. */
const general: Config = {
  ...confirmedLast,
  orders: ['ORD-1', 'ORD-2'],
  publishing: 'outbox',
  topics: true,
  faults: { crash: 2, restart: 2, duplication: 2, pause: 1 },
}

export const generalConfigs = {
  general,
  /** Without an outbox, a crash could separate a transaction from its events. */
  'general-at-once': { ...confirmedLast, orders: general.orders, stock: 2, faults: { duplication: 2, pause: 1 } },
} satisfies Record<string, Config>

export const configs = {
  'as-written': asWritten,
  'listeners-added': { ...asWritten, listeners: hastyListeners },
  'confirmed-last': confirmedLast,
  'at-least-once': { ...confirmedLast, faults: { duplication: 2 } },
  /** A service can crash between its transaction and its event. */
  'dual-write': dualWrite,
  'outbox-relay': { ...dualWrite, publishing: 'outbox' },
  /** This and the next assume what `outbox-relay` proves of the relay, which keeps their proofs small. */
  outbox: { ...confirmedLast, deadline: false, publishing: 'outbox', faults: { crash: 1, restart: 1 } },
  'outbox-deadline': { ...confirmedLast, publishing: 'outbox', faults: { crash: 1, restart: 1, duplication: 1 } },
  /** Two orders compete for the last item; the wallet covers both. */
  'two-orders': {
    ...confirmedLast,
    orders: ['ORD-1', 'ORD-2'],
    mayFail: ['logistics'],
    deadline: false,
    faults: { duplication: 1 },
  },
  /** The wallet and the stock cover both orders exactly. */
  'two-in-stock': { ...twoInStock, mayFail: ['logistics'] },
  /** The wallet is one rupee short of the second order. */
  'short-wallet': { ...twoInStock, wallet: 599 },
  /** One deadline can cancel both orders, or only the one that has no delivery partner yet. */
  'two-orders-deadline': { ...twoInStock, deadline: true },
  /** An outbox can hold events of both orders. */
  'two-orders-outbox': { ...twoInStock, stock: 1, publishing: 'outbox' },
  ...generalConfigs,
} satisfies Record<string, Config>

/** The events that each service has a handler for. */
const HANDLED_EVENTS: Readonly<Record<Service, readonly EventType[]>> = {
  order: ['payment.completed', 'payment.failed', 'payment.refunded', 'inventory.reserved', 'delivery.assigned'],
  payment: ['order.placement.requested', 'inventory.failed', 'payment.refund.requested', 'delivery.failed'],
  inventory: ['payment.completed', 'delivery.failed'],
  logistics: ['order.confirmed', 'inventory.reserved', 'order.cancellation.requested'],
  notification: ['order.confirmed', 'order.cancelled'],
}
const SERVICES = Object.keys(HANDLED_EVENTS) as Service[]

export const fields: Fields<Config> = {
  listeners: {
    about: 'the services that subscribe to each event',
    flaw: (listeners) => {
      for (const [event, services] of Object.entries(listeners)) {
        const subscribers = SERVICES.filter((service) => HANDLED_EVENTS[service].includes(event as EventType))
        if (subscribers.length === 0)
          return `an object of events (${Object.values(HANDLED_EVENTS).flat().join(', ')}), got ${event}`
        const odd = [services].flat().find((service) => !subscribers.includes(service))
        if (odd !== undefined) return `lists of services (of ${event}: ${subscribers.join(', ')}), got ${odd}`
      }
      return undefined
    },
  },
  confirmedBy: { about: 'the event that confirms an order', values: ['inventory.reserved', 'delivery.assigned'] },
  orders: {
    about: 'the orders that customers place, by id',
    flaw: (orders) => {
      const odd = orders.find((order, i) => typeof order !== 'string' || orders.indexOf(order) < i)
      return odd === undefined ? undefined : `a list of different ids, got ${JSON.stringify(odd)}`
    },
  },
  price: { about: 'price of each order, in rupees', least: 1, tried: 500 },
  wallet: { about: "the customer's initial balance", least: 0, tried: 500 },
  stock: { about: 'number of items in stock; each order takes one', least: 0, tried: 2 },
  mayFail: {
    about: 'services whose step may fail nondeterministically',
    tried: [[], ['payment']],
    flaw: (services) => {
      const odd = services.find((service) => !SERVICES.includes(service))
      return odd === undefined ? undefined : `a list of ${SERVICES.join(', ')}, got ${JSON.stringify(odd)}`
    },
  },
  deadline: { about: 'let the order service cancel an order on a deadline', values: [true, false] },
  publishing: {
    about: 'whether events are published directly or through an outbox',
    values: ['at once', 'outbox'],
  },
  topics: {
    about: 'send events through topics, which acknowledge them, instead of assuming that a relay loses none',
    values: [false, true],
  },
  // Topics are ordered and lossless.
  faults: {
    about: 'fault budgets',
    budgets: { crash: 1, restart: 1, duplication: 2, pause: 1, resume: 1 },
  },
}

/** Drops the last order. */
export function withOneLess(config: Config): Config[] {
  const { orders } = config
  return orders.length > 1 ? [{ ...config, orders: orders.slice(0, -1) }] : []
}
