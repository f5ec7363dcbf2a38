/** express-idempotency with its Redis adapter: the service. */
const express = require('express')
const { idempotency, getSharedIdempotencyService } = require('express-idempotency')
const RedisAdapter = require('express-idempotency-redis-adapter').default
const { createClient } = require('@redis/client')

const redis = createClient({ url: process.env.REDIS_URL })
const app = express()
app.use(express.json(), idempotency({ dataAdapter: new RedisAdapter({ connectionInstance: redis }) }))
app.post('/charge', async (req, res) => {
  if (getSharedIdempotencyService().isHit(req)) return
  res.json({ total: await redis.incrBy('charged', req.body.n) })
})
redis.connect().then(() => app.listen(3000, '127.0.0.1'))
