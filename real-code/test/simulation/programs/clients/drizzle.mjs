import { sql } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable } from 'drizzle-orm/pg-core'

const counters = pgTable('counters', { id: integer().primaryKey(), n: integer() })

export function app() {
  const db = drizzle('postgres://ann:secret@db/shop')
  const increment = (tx) => tx.update(counters).set({ n: sql`n + 1` }).returning()
  return { run: async () => (await db.transaction(increment))[0].n }
}
