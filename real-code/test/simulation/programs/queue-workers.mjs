/** A pg-boss worker whose handler reads a balance and then writes it. */
import pg from 'pg'
import { PgBoss } from 'pg-boss'

export function app() {
  const pool = new pg.Pool({ host: 'db' })
  const boss = new PgBoss('postgres://db/bank')
  async function handle([{ data }]) {
    const { rows } = await pool.query('select balance from accounts')
    await pool.query('update accounts set balance = $1', [rows[0].balance + data.amount])
  }
  const started = boss.start().then(() => boss.work('deposits', handle))
  return {
    async deposit(amount) {
      await started
      await boss.send('deposits', { amount })
    },
  }
}
