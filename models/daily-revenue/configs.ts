/** Configuration type and named configurations for the daily revenue pipeline. */
import type { Faults, Fields } from '../../kernel/index.js'
import { clientsValidator } from '../shared/clients.js'

/** Customers place (`publish`) and reduce (`amend`) orders; billing polls for new rows (`receive`). */
export type Request = { f: 'publish' | 'amend'; value: string } | { f: 'receive' }

/** An order's amount when placed, and after an amendment. */
export const AMOUNT = { publish: 100, amend: 80 } as const

export interface Config {
  partitions: number
  workers: number
  /** Each customer's requests to the shop. */
  customers: readonly (readonly Request[])[]
  /** Number of times billing polls for a new row. */
  asks: number
  faults: Faults
  /** Timeout budget, shared by publish retries and worker evictions. */
  timeouts: number
}

const placeOrder = (value: string): Request => ({ f: 'publish', value })
const amend = (value: string): Request => ({ f: 'amend', value })

const orders: Config = {
  partitions: 1,
  workers: 2,
  customers: [[placeOrder('A'), placeOrder('B')]],
  asks: 2,
  faults: { crash: 1, restart: 1 },
  timeouts: 1,
}

export const configs = {
  orders,
  /** No publish retries and no evictions. */
  patient: { ...orders, timeouts: 0 },
  amended: { ...orders, customers: [[placeOrder('A'), amend('A')]], asks: 0, timeouts: 2 },
  'two-partitions': {
    ...orders,
    partitions: 2,
    customers: [
      [placeOrder('A'), amend('A')],
      [placeOrder('B'), amend('B')],
    ],
    asks: 0,
    faults: { crash: 2, restart: 2 },
    timeouts: 2,
  },
  'two-partitions-orders': {
    ...orders,
    partitions: 2,
    customers: [
      [placeOrder('A'), placeOrder('B')],
      [placeOrder('C'), placeOrder('D')],
    ],
    asks: 3,
    faults: { crash: 2, restart: 2 },
    timeouts: 3,
  },
} satisfies Record<string, Config>

/** Checks that each order is placed once, and amended only later by the same customer. */
function validateCustomers(customers: Config['customers']): string | undefined {
  const operation = { value: 'text' } as const
  const error = clientsValidator({ publish: operation, amend: operation, receive: {} })(customers)
  if (error !== undefined) return error
  const known = new Set<string>()
  for (const requests of customers) {
    const own = new Set<string>()
    for (const request of requests) {
      if (request.f === 'receive') continue
      const isValid = request.f === 'publish' ? !known.has(request.value) : own.has(request.value)
      if (!isValid)
        return `orders that one customer places (publish) once, and amends later, got ${JSON.stringify(request)}`
      known.add(request.value)
      own.add(request.value)
    }
  }
  return undefined
}

export const fields: Fields<Config> = {
  partitions: { about: 'number of partitions in the log', least: 1, tried: 2 },
  workers: { about: 'number of workers', least: 1, most: 61, tried: 3 },
  customers: {
    about: 'the orders that each customer places and amends',
    tried: [[[placeOrder('A')]]],
    flaw: validateCustomers,
  },
  asks: { about: 'number of times billing polls for a new row', least: 0, tried: 2, most: 250 },
  // Connections are reliable and FIFO.
  faults: {
    about: 'fault budgets of the workers',
    budgets: { crash: 2, restart: 2, pause: 1, resume: 1 },
  },
  timeouts: {
    about: 'timeout budget, shared by publish retries and worker evictions',
    least: 0,
    tried: 2,
  },
}

/** Drops a worker, a customer, each customer's last request, or a poll. */
export function withOneLess(config: Config): Config[] {
  const { workers, customers, asks } = config
  return [
    ...(workers > 1 ? [{ ...config, workers: workers - 1 }] : []),
    ...(customers.length > 1 ? [{ ...config, customers: customers.slice(0, -1) }] : []),
    ...(customers[0]!.length > 1 ? [{ ...config, customers: customers.map((requests) => requests.slice(0, -1)) }] : []),
    ...(asks > 1 ? [{ ...config, asks: asks - 1 }] : []),
  ]
}
