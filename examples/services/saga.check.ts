/** A customer pays for an order and cancels it, at the same time. Two services take part, each with its own database. */
import { suite } from 'faultline'
import { behavesSerially, httpService, postgres, request, simulation } from 'faultline/simulation'

const ORDERS = `create table orders (id int primary key, customer text, price int, status text);
  insert into orders values (1, 'ann', 30, 'open')`
const ACCOUNTS = `create table accounts (customer text primary key, balance int);
  insert into accounts values ('ann', 100)`

const shop = (name: string, COMPENSATES: string) =>
  simulation({
    name,
    roles: {
      orders: httpService({ entry: 'orders.ts', env: { DATABASE_URL: 'postgres://shop/orders', COMPENSATES } }),
      payments: httpService({ entry: 'payments.ts', env: { DATABASE_URL: 'postgres://bank/payments' } }),
      shop: postgres({ setup: ORDERS }),
      bank: postgres({ setup: ACCOUNTS }),
    },
    hosts: { 'payments.internal': 'payments' },
    workload: [
      [request('POST /pay', { body: { id: 1 }, at: 'orders' })],
      [request('POST /cancel', { body: { id: 1 }, at: 'orders' })],
    ],
  })

export const buggy = suite(shop('buggy', 'false'), [behavesSerially()])
export const fixed = suite(shop('fixed', 'true'), [behavesSerially()])
