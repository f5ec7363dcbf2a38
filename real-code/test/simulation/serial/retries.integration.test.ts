/** Which requests count as retries, which of their replies are compared, and the state of Redis streams. */
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { httpService, redis, request, retriesAreIdempotent, simulation } from '../../../simulation/index.js'
import { useProgramFolders } from '../sandbox-driver.js'

const entry = useProgramFolders()({
  'main.cjs': `
    const cache = new (require(${JSON.stringify(createRequire(import.meta.url).resolve('ioredis'))}))('redis://cache')
    const routes = {
      '/once': async () => (await cache.sadd('keys', 'k'), { paid: true }),
      '/declined': async () => ({ paid: (await cache.sadd('keys', 'k')) === 1 }),
      '/count': async () => ({ id: await cache.incr('count') }),
      '/login': async () => ({ id: 'ann' }),
      '/take': async () => (await cache.xreadgroup('GROUP', 'g', 'c', 'COUNT', 1, 'NOACK', 'STREAMS', 's', '>'), {}),
    }
    require('http').createServer(async (req, res) => {
      const reply = await routes[req.url.split('?')[0]]()
      res.setHeader('content-type', 'application/json').end(JSON.stringify(reply))
    }).listen(3000)`,
})

const save = { id: 'body.id' }
const twice = (line: string) => [request(line), request(line)]
const CRASH = { crash: 1, restart: 1 }

test.each([
  ['valid', 'the same reply after a lost one', twice('POST /once'), CRASH],
  ['invalid', 'another reply after a lost one', twice('POST /declined'), CRASH],
  ['invalid', 'a retry that saves a value', [request('POST /count'), request('POST /count', { save })], {}],
  [
    'invalid',
    'a retry whose equal value comes from another request',
    [1, 2].flatMap((n) => [request(`POST /login?${n}`, { save }), request('POST /count?{{id}}')]),
    {},
  ],
  ['invalid', 'a retry that advances the group of a stream', twice('POST /take'), {}],
])('%s: %s', async (verdict, _, requests, faults) => {
  const cache = redis({ setup: ['XADD s 1-1 n 1', 'XADD s 1-2 n 2', 'XGROUP CREATE s g 0'] })
  const roles = { api: httpService({ entry }), cache }
  const shop = simulation({ name: 'shop', roles, workload: [requests], faults, bounds: { timeout: 0 } })
  const { properties } = await exhaust(suite(shop, [retriesAreIdempotent()]))
  expect(properties[0]!.verdict).toBe(verdict)
})
