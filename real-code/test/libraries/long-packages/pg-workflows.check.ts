/** A workflow of pg-workflows whose event is triggered right after its start: the check. */
import { finallyHolds, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

const orders = simulation({
  name: 'pg-workflows',
  file: 'pg-workflows.ts',
  cluster: { app: 1 },
  roles: {
    db: postgres({
      setup: ['create table effects (what text)', { command: 'node pg-workflows-setup.mjs' }],
      watch: { effects: 'select what from effects order by what' },
    }),
  },
  workload: [[{ f: 'order' }]],
})
export const checks = suite(orders, [
  finallyHolds(
    'an approved order is charged and shipped once',
    ({ nodes }) =>
      nodes.db[0].data
        .get('effects')
        .map((row) => row.get('what'))
        .join() === 'charge,ship',
  ),
])
