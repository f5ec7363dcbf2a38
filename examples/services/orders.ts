/** The order service. Paying is a saga: charge the customer at another service, then mark the order as paid. */
import pg from 'pg'
import { serve } from './serve.js'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })

async function post(path: string, body: object): Promise<void> {
  const response = await fetch(`http://payments.internal:3001${path}`, { method: 'POST', body: JSON.stringify(body) })
  if (!response.ok) throw new Error(`${path} answered ${response.status}`)
}

/** Returns the order if it had the status `from`. */
async function move(id: number, from: string, to: string): Promise<object | undefined> {
  const sql = 'update orders set status = $3 where id = $1 and status = $2 returning customer, price'
  return (await pool.query(sql, [id, from, to])).rows[0]
}

serve<{ id: number }>(3000, {
  async 'POST /pay'({ id }) {
    const sql = "select customer, price from orders where id = $1 and status = 'open'"
    const [order] = (await pool.query(sql, [id])).rows
    if (order === undefined) return [409, { error: 'not open' }]
    await post('/charges', order)
    if (await move(id, 'open', 'paid')) return [200, { status: 'paid' }]
    // The order was cancelled meanwhile. Without this compensation, the customer stays charged.
    if (process.env.COMPENSATES === 'true') await post('/refunds', order)
    return [409, { error: 'not open' }]
  },

  async 'POST /cancel'({ id }) {
    const paid = (await move(id, 'open', 'cancelled')) ? undefined : await move(id, 'paid', 'cancelled')
    if (paid !== undefined) await post('/refunds', paid)
    return [200, { status: 'cancelled' }]
  },
})
