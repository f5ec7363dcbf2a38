/** Agenda on PostgreSQL, with one job, and with a unique job that two clients save: the checks. */
import { finallyHolds, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

const check = (name: string, workload) =>
  suite(
    simulation({
      name,
      file: 'agenda.ts',
      cluster: { app: 2 },
      roles: {
        db: postgres({
          setup: ['create table sent (who text)', { command: 'node agenda-setup.mjs' }],
          watch: { sent: 'select who from sent' },
        }),
      },
      workload,
    }),
    [finallyHolds('the mail is sent once', ({ nodes }) => nodes.db[0].data.get('sent').size === 1)],
  )
export const once = check('agenda-once', [[{ f: 'now', value: 'ann' }]])
export const unique = check('agenda-unique', [[{ f: 'unique', value: 'ann' }], [{ f: 'unique', value: 'ann' }]])
