import { always, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

/** `release` is the name under which a version of pg-boss is installed. */
export async function pgBossSuite(release) {
  const { default: PgBoss } = await import(release)
  const queue = simulation({
    name: release,
    file: new URL('pg-boss.mjs', import.meta.url),
    alias: { 'pg-boss': release },
    cluster: { app: 1 },
    roles: {
      db: postgres({
        setup: [PgBoss.getConstructionPlans(), `select pgboss.create_queue('sync', '{"policy": "stately"}')`],
      }),
    },
    workload: [[{ f: 'enqueue' }, { f: 'workAndFail' }, { f: 'poll' }], [{ f: 'enqueue' }]],
  })
  return suite(queue, [
    always('a queued job can be fetched', ({ history }) => history.every(({ value }) => value !== 'stuck')),
  ])
}
