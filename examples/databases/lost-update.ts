/**
 * Deposits with Drizzle, on the `pg` driver. Only the host name, `db`, refers to the simulation.
 *
 * The bug: a transaction does not protect a read followed by a write. At PostgreSQL's default isolation level, two
 * deposits read the same balance, and the second write replaces the first. The fix locks the row when it is read.
 */
import { eq } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable, text } from 'drizzle-orm/pg-core'

const accounts = pgTable('accounts', { id: text().primaryKey(), balance: integer().notNull() })

export function app({ config }: { config: { locksRow: boolean } }) {
  const db = drizzle('postgres://bank:secret@db:5432/bank')
  return {
    async deposit(id: string, amount: number) {
      await db.transaction(async (tx) => {
        const query = tx.select().from(accounts).where(eq(accounts.id, id))
        const [account] = await (config.locksRow ? query.for('update') : query)
        const balance = account!.balance + amount
        await tx.update(accounts).set({ balance }).where(eq(accounts.id, id))
      })
    },
  }
}
