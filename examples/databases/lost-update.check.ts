/**
 * Checks concurrent deposits into one account, each at its own instance of the application.
 *
 *     npx faultline check lost-update.check.ts --config buggy
 *     npx faultline exhaust lost-update.check.ts --config fixed-three
 */
import { finallyHolds, suite, type ViewOf } from 'faultline'
import { type ProgramFile, postgres, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./lost-update.js')> = new URL('lost-update.ts', import.meta.url)

const bank = simulation({
  name: 'lost-update',
  file,
  configs: {
    buggy: { locksRow: false, amounts: [10, 5] },
    fixed: { locksRow: true, amounts: [10, 5] },
    'fixed-three': { locksRow: true, amounts: [10, 5, 1] },
  },
  cluster: ({ amounts }) => ({ app: amounts.length }),
  roles: {
    db: postgres<{ accounts: { balance: number } }>({
      setup: `create table accounts (id text primary key, balance int not null);
              insert into accounts values ('alice', 0)`,
      watch: { accounts: 'select balance from accounts' },
    }),
  },
  workload: ({ amounts }) => amounts.map((value, i) => [{ f: 'deposit', key: 'alice', value, at: [`app${i + 1}`] }]),
})

type View = ViewOf<typeof bank>
const balance = ({ nodes }: View) => nodes.db[0]!.data.get('accounts').first()!.get('balance')
const deposited = ({ config }: View) => config.amounts.reduce((sum, amount) => sum + amount)

const everyDepositCounts = finallyHolds<View>('every deposit counts', (view) => balance(view) === deposited(view), {
  explain: (view) => [`The deposits add up to ${deposited(view)}, but the balance is ${balance(view)}.`],
})

export const lostUpdateSuite = suite(bank, [everyDepositCounts])
