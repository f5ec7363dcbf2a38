/**
 * Checks one payment, while one connection may break: before a request arrives, or before its reply does.
 *
 *     npx faultline check idempotency.check.ts --config buggy
 *     npx faultline exhaust idempotency.check.ts --config fixed
 */
import { always, sometimes, suite, type ViewOf } from 'faultline'
import { type ProgramFile, postgres, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./idempotency.js')> = new URL('idempotency.ts', import.meta.url)
const [BALANCE, PRICE] = [100, 30]

const payments = simulation({
  name: 'idempotency',
  file,
  configs: { buggy: { claimsKey: false }, fixed: { claimsKey: true } },
  cluster: { app: 1 },
  roles: {
    db: postgres<{ accounts: { balance: number } }>({
      setup: `create table payments (key text primary key);
              create table accounts (balance int not null);
              insert into accounts values (${BALANCE})`,
      watch: { accounts: 'select balance from accounts' },
    }),
  },
  workload: [[{ f: 'pay', key: 'k1', value: PRICE }]],
  faults: { callFailure: 1 },
})

type View = ViewOf<typeof payments>
const paid = ({ nodes }: View) => BALANCE - nodes.db[0]!.data.get('accounts').first()!.get('balance')

const atMostOnce = always<View>('nobody pays twice', (view) => paid(view) <= PRICE, {
  explain: (view) => [`The price is ${PRICE}, but ${paid(view)} was taken from the account.`],
})
const isPaid = sometimes<View>('the payment is made', (view) => paid(view) === PRICE)

export const idempotencySuite = suite(payments, [atMostOnce, isPaid])
