import { Kysely, PostgresDialect, sql } from 'kysely'
import pg from 'pg'

export function app() {
  const db = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ host: 'db' }) }) })
  const increment = (tx) => tx.updateTable('counters').set({ n: sql`n + 1` }).returning('n').execute()
  return { run: async () => (await db.transaction().execute(increment))[0].n }
}
