// A client and a Hono server.
import { AsyncLocalStorage } from 'node:async_hooks'
import { Hono } from 'hono'

export function bank() {
  return new Hono()
    .use(async (c, next) => {
      await next()
      c.header('x-host', c.req.header('host'))
    })
    .post('/charge', async (c) => c.json({ charged: (await c.req.json()).amount, by: c.req.query('by') }, 201))
    .post('/echo', async (c) => c.body(await c.req.arrayBuffer()))
    .post('/see-other', (c) => c.redirect('/method', 303))
    .all('/method', (c) => c.text(c.req.method))
    .get('/loop', (c) => c.redirect('/loop'))
    .get('/never', () => new Promise(() => {}))
}

export const broken = () => ({
  fetch() {
    throw new RangeError('broken')
  },
})

const post = (path, body, options) => fetch(`http://bank:8080${path}`, { method: 'POST', body, ...options })

export const main = () => ({
  async json() {
    const response = await post('/charge?by=card', JSON.stringify({ amount: 5 }))
    return [response.status, Object.fromEntries(response.headers), await response.json()]
  },
  bytes: async () => (await post('/echo', new Uint8Array([0xff, 0]))).bytes(),
  byteOrderMark: async () => (await post('/echo', '\ufeffa')).bytes(),
  stream: async () => (await post('/echo', new Response('streamed').body, { duplex: 'half' })).text(),
  notFound: async () => (await fetch(new Request('http://bank/unknown'))).status,
  async redirect() {
    const [followed, manual] = [await post('/see-other', 'x'), await post('/see-other', 'x', { redirect: 'manual' })]
    return [await followed.text(), followed.url, followed.redirected, manual.status]
  },
  loop: () => fetch('http://bank/loop'),
  timeout: () => fetch('http://bank/never', { signal: AbortSignal.timeout(100) }),
  aborted: () => fetch('http://bank/method', { signal: AbortSignal.abort('stop') }),
  broken: () => fetch('http://broken/'),
  context() {
    const storage = new AsyncLocalStorage()
    const after = (store) => storage.run(store, () => fetch('http://bank/method').then(() => storage.getStore()))
    return Promise.all([after('a'), after('b')])
  },
})
