/** Two requests with one key reach one process: first one after the other, and then while Redis is slow to answer. */
import { once } from 'node:events'
import { createClient } from '@redis/client'
import express from 'express'
import middleware from 'express-idempotency'
import adapter from 'express-idempotency-redis-adapter'
import { finish, host, slowLink, startRedis, until } from './servers.mjs'

const link = await slowLink(await startRedis())
const redis = createClient({ url: `redis://${host}:${link.port}` })
await redis.connect()

const charges = { serial: 0, concurrent: 0 }
const app = express().use(middleware.idempotency({ dataAdapter: new adapter.default({ connectionInstance: redis }) }))
app.post('/charge', (request, response) => {
  if (middleware.getSharedIdempotencyService().isHit(request)) return
  response.json(++charges[request.get('idempotency-key')])
})
// The middleware rejects a request whose key is in use.
app.use((_error, _request, response, _next) => response.end())
let arrivals = 0
const server = app.listen(0, host).on('request', () => arrivals++)
await once(server, 'listening')

const url = `http://${host}:${server.address().port}/charge`
const pay = async (key) => (await fetch(url, { method: 'POST', headers: { 'idempotency-key': key } })).text()
await pay('serial')
await pay('serial')

const held = link.hold(/concurrent/)
const paid = Promise.all([pay('concurrent'), pay('concurrent')])
const release = await held
await until(() => arrivals === 4)
release()
await paid
finish(charges)
