// knex/knex#3538: two instances start together, and each inserts the row that locks the migrations.
import knex from 'knex'

const migrationSource = { getMigrations: async () => [], getMigrationName: String, getMigration: async () => ({}) }

export function app() {
  const db = knex({ client: 'pg', connection: { host: 'db' } })
  return { start: async () => void (await db.migrate.latest({ migrationSource })) }
}
