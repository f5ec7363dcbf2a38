/** Stands for both outside APIs. */
import express from 'express'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://db/mock' })

express()
  .get('/lamp', (_, res) => res.json({ cents: 900 }))
  .post('/v1/payment_intents', express.urlencoded(), async (req, res) => {
    const values = [req.get('idempotency-key') ?? null, req.body.amount]
    await pool.query('insert into charges values ($1, $2) on conflict do nothing', values)
    res.json({ amount: Number(req.body.amount) })
  })
  .listen(443)
