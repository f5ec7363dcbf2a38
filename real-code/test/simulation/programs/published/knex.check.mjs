import { always, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'

const migration = simulation({
  name: 'knex',
  file: new URL('knex.mjs', import.meta.url),
  cluster: { app: 2 },
  roles: {
    db: postgres({
      setup: `create table knex_migrations (id serial primary key, name text, batch int, migration_time timestamptz);
              create table knex_migrations_lock (index serial primary key, is_locked int)`,
      watch: { locks: 'select index from knex_migrations_lock' },
    }),
  },
  workload: [[{ f: 'start', at: ['app1'] }], [{ f: 'start', at: ['app2'] }]],
})

export const checks = suite(migration, [
  always('there is one lock row', ({ nodes }) => nodes.db[0].data.get('locks').size <= 1),
])
