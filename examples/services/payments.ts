/** The payment service. Each request is one statement, so it has no race of its own. */
import pg from 'pg'
import { serve } from './serve.js'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })

async function add(customer: string, amount: number): Promise<[number, object]> {
  await pool.query('update accounts set balance = balance + $2 where customer = $1', [customer, amount])
  return [200, {}]
}

serve<{ customer: string; price: number }>(3001, {
  'POST /charges': ({ customer, price }) => add(customer, -price),
  'POST /refunds': ({ customer, price }) => add(customer, price),
})
