/** The logic that the services in this folder share: a deposit that loses an update, unless FIXED is set. */
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })

export async function deposit(n: number): Promise<{ balance: number }> {
  if (process.env.FIXED === 'true')
    return (await pool.query('update wallet set balance = balance + $1 returning balance', [n])).rows[0]
  const { rows } = await pool.query('select balance from wallet')
  return (await pool.query('update wallet set balance = $1 returning balance', [rows[0].balance + n])).rows[0]
}
