import { finallyHolds, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'
import { getConstructionPlans } from 'pg-boss'

const bank = simulation({
  name: 'queue-workers',
  file: new URL('queue-workers.mjs', import.meta.url),
  cluster: { app: 2 },
  roles: {
    db: postgres({
      setup: [
        getConstructionPlans(),
        `select pgboss.create_queue('deposits', '{"policy": "standard"}')`,
        'create table accounts as select 0 as balance',
      ],
      watch: { accounts: 'select balance from accounts' },
    }),
  },
  workload: [10, 5].map((value, i) => [{ f: 'deposit', value, at: `app${i + 1}` }]),
})

export const checks = suite(bank, [
  finallyHolds('every deposit counts', ({ nodes }) => nodes.db[0].data.getIn(['accounts', 0, 'balance']) === 15),
])
