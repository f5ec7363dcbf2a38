/** The benchmark of a web service: two clients each send a transfer, and then read their wallet. */
import { createHmac } from 'node:crypto'
import { finallyHolds, suite } from 'faultline'
import { httpService, postgres, request, simulation } from 'faultline/simulation'

const env = { DATABASE_URL: 'postgres://db/ledger', JWT_SECRET: 'benchmark' }
const setup = `
  create table wallets (owner text primary key, balance int);
  create table transfers (id uuid primary key, key text unique, source text, target text, amount int);
  create table entries (id uuid primary key, owner text, amount int, "transferId" uuid references transfers);
  insert into wallets values ('alice', 100), ('bob', 100)`

function tokenOf(sub) {
  const text = [{ alg: 'HS256' }, { sub }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  return `${text}.${createHmac('sha256', env.JWT_SECRET).update(text).digest('base64url')}`
}

function client(user, target, amount) {
  const headers = { authorization: `Bearer ${tokenOf(user)}`, 'idempotency-key': user }
  return [request('POST /transfers', { headers, body: { target, amount } }), request('GET /wallet', { headers })]
}

const ledger = simulation({
  name: 'ledger',
  roles: {
    api: httpService({ entry: 'main.js', env }),
    db: postgres({ setup, watch: { wallets: 'select balance from wallets order by owner' } }),
  },
  workload: [client('alice', 'bob', 10), client('bob', 'alice', 5)],
})

const balancesIn = ({ nodes }) => nodes.db[0].data.get('wallets').map((row) => row.get('balance'))

export const checks = suite(ledger, [
  finallyHolds('both transfers count', (view) => balancesIn(view).join() === '95,105'),
])
