/** A worker of pg-boss with its default housekeeping: the check. */
import { finallyHolds, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

const boss = simulation({
  name: 'pg-boss',
  file: 'pg-boss.ts',
  cluster: { app: 1 },
  roles: {
    db: postgres({
      setup: ['create table sent (who text)', { command: 'node pg-boss-setup.mjs' }],
      watch: { sent: 'select who from sent' },
    }),
  },
  workload: [[{ f: 'send' }]],
})
export const checks = suite(boss, [
  finallyHolds('the mail is sent once', ({ nodes }) => nodes.db[0].data.get('sent').size === 1),
])
