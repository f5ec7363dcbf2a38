// A client that retries a payment over HTTP. The faulty one makes a new idempotency key for each attempt.
import { Hono } from 'hono'
import pRetry from 'p-retry'

export const bank = ({ disk }) =>
  new Hono().post('/charge', async (c) => {
    disk[c.req.header('idempotency-key')] = (await c.req.json()).amount
    return c.json({ charged: true }, 201)
  })

export const app = ({ config }) => ({
  pay(amount) {
    const key = crypto.randomUUID()
    const attempt = () =>
      fetch('http://bank/charge', {
        method: 'POST',
        headers: { 'idempotency-key': config.fixed ? key : crypto.randomUUID() },
        body: JSON.stringify({ amount }),
      })
    return pRetry(attempt, { retries: 1 }).then(({ status }) => status)
  },
})
