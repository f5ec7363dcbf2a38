/** Uses of `fetch` that must go alike in Node and in the sandbox. */
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import zlib from 'node:zlib'
import { gate, outcomeOf, pause, withServer } from './loopback.mjs'

async function echo(req, res) {
  const { host, ...headers } = req.headers
  res.end(JSON.stringify([req.method, host.split(':')[0], Object.entries(headers).sort(), await text(req)]))
}

const read = async (response) => [response.status, await outcomeOf(() => response.text())]
const sending = (options) => () => withServer(echo, async (url) => read(await fetch(url, options?.())))
const replying = (reply, options) => () =>
  withServer(
    (req, res, seen) => reply(res, req, seen),
    async (url) => read(await fetch(url, options)),
  )
const encoded = (coding, body) => replying((res) => res.setHeader('content-encoding', coding).end(body))
const streamOf = (content) => new Response(content).body

/** The server calls `begin`, waits until `fetch` has resolved, and then calls `finish`. */
const staged =
  (begin, finish, use = read) =>
  () => {
    const [head, closed] = [gate(), gate()]
    return withServer(
      async (_, res, seen) => {
        res.on('close', () => closed.open(res.writableEnded))
        begin(res)
        await head.opened
        seen.push('resumed')
        finish(res)
      },
      async (url, seen) => {
        const controller = new AbortController()
        const response = await fetch(url, { signal: controller.signal })
        seen.push('resolved')
        head.open()
        await pause()
        return [await use(response, controller), await closed.opened]
      },
    )
  }

const redirecting = (status, options) => () =>
  withServer(
    (req, res) => (req.url === '/' ? res.writeHead(status, { location: '/next' }).end() : echo(req, res)),
    async (url) => read(await fetch(url, options())),
  )

const write = (res) => res.write('a')
const nothing = () => {}

const PROBES = {
  get: sending(),
  post: sending(() => ({ method: 'POST', body: 'zoë' })),
  emptyPost: sending(() => ({ method: 'POST' })),
  emptyDelete: sending(() => ({ method: 'DELETE', body: '' })),
  deleteWithBody: sending(() => ({ method: 'DELETE', body: 'a' })),
  lowerCasePatch: sending(() => ({ method: 'patch' })),
  forbiddenMethod: sending(() => ({ method: 'TRACE' })),
  ownHost: sending(() => ({ headers: { host: 'other', accept: 'a/b', range: 'bytes=0-1' } })),
  conditional: sending(() => ({ headers: { 'if-none-match': 'a' } })),
  noCache: sending(() => ({ cache: 'no-cache' })),
  unknownRedirectMode: sending(() => ({ redirect: 'never' })),
  largeHeaders: sending(() => ({ headers: { a: 'x'.repeat(20_000) } })),
  forwardedEncoding: sending(() => ({ method: 'POST', body: 'a', headers: { 'transfer-encoding': 'chunked' } })),
  expect: sending(() => ({ headers: { expect: '100-continue' } })),
  wrongLength: sending(() => ({ method: 'POST', body: 'a', headers: { 'content-length': '5' } })),
  streamWithoutDuplex: sending(() => ({ method: 'POST', body: streamOf('a') })),
  stream: sending(() => ({ method: 'POST', body: streamOf('a'), duplex: 'half' })),
  nodeStream: sending(() => ({ method: 'POST', body: Readable.from(['a', 'b']), duplex: 'half' })),
  credentials: () => withServer(echo, (url) => fetch(url.replace('//', '//ann:test@'))),
  seeOther: redirecting(303, () => ({ method: 'POST', body: 'a', headers: { 'content-md5': 'b' } })),
  repeatedBody: redirecting(307, () => ({ method: 'PUT', body: 'a' })),
  repeatedStream: redirecting(307, () => ({ method: 'PUT', body: streamOf('a'), duplex: 'half' })),
  misdirected: replying((res, _, seen) => res.writeHead(seen.push('request') === 1 ? 421 : 200).end()),
  proxyAuthentication: replying((res) => res.writeHead(407).end()),
  unusualStatus: replying((res) => res.writeHead(799).end('a')),
  largeReplyHeaders: replying((res) => res.setHeader('a', 'x'.repeat(20_000)).end()),
  gzip: encoded('gzip', zlib.gzipSync('zoë')),
  deflate: encoded('deflate', zlib.deflateSync('a')),
  rawDeflate: encoded('deflate', zlib.deflateRawSync('a')),
  twoCodings: encoded('GZIP, br', zlib.brotliCompressSync(zlib.gzipSync('a'))),
  unknownCoding: encoded('other', 'a'),
  emptyGzip: encoded('gzip', ''),
  invalidGzip: encoded('gzip', 'not compressed'),
  gzipStream: replying((res) =>
    Readable.from(['a', 'b']).pipe(zlib.createGzip()).pipe(res.setHeader('content-encoding', 'gzip')),
  ),
  closed: replying((res) => res.destroy()),
  ended: replying((res) => res.socket.end()),
  reset: replying((res) => res.socket.resetAndDestroy()),
  closedWhileCorked: replying((res) => res.write('a') && res.destroy()),
  lengthWithoutEnd: replying((res) => res.setHeader('content-length', 2).write('ab')),
  noContentWithoutEnd: replying((res) => res.writeHead(204).flushHeaders()),
  headWithoutEnd: replying((res) => res.flushHeaders(), { method: 'HEAD' }),
  earlyHeaders: staged(
    (res) => res.flushHeaders(),
    (res) => res.end('a'),
  ),
  earlyChunk: staged(write, (res) => res.end('b')),
  brokenBody: staged(write, (res) => res.destroy()),
  firstChunkOnly: staged(write, nothing, async ({ body }) => {
    const reader = body.getReader()
    const { value } = await reader.read()
    await reader.cancel()
    return [...value]
  }),
  abortWithinBody: staged(write, nothing, (response, controller) => {
    const result = read(response)
    controller.abort(new RangeError('stop'))
    return result
  }),
  abortBeforeReading: () =>
    withServer(echo, async (url) => {
      const controller = new AbortController()
      const response = await fetch(url, { signal: controller.signal })
      controller.abort()
      return read(response)
    }),
  abortAtOnce: () =>
    withServer(
      (_, res, seen) => seen.push('request') && res.end(),
      async (url) => {
        const controller = new AbortController()
        const result = outcomeOf(() => fetch(url, { signal: controller.signal }))
        controller.abort()
        await pause()
        return result
      },
    ),
  serverSeesAbort() {
    const [controller, closed] = [new AbortController(), gate()]
    return withServer(
      (req, res) => {
        res.on('close', () => closed.open([res.writableEnded, req.socket.destroyed]))
        controller.abort()
      },
      async (url) => [await outcomeOf(() => fetch(url, { signal: controller.signal })), await closed.opened],
    )
  },
  replyHeaders: () =>
    withServer(echo, async (url) => {
      const { headers } = await fetch(url)
      return [Date.now() - Date.parse(headers.get('date')) < 60_000, await outcomeOf(() => headers.set('a', 'b'))]
    }),
  async classes() {
    const { cache, credentials, mode, duplex, referrer } = new Request(new Request('http://a', { credentials: 'omit' }))
    return [
      [cache, credentials, mode, duplex, referrer],
      await outcomeOf(() => Response.redirect('http://a').headers.delete('location')),
      await outcomeOf(() => new Response('', { statusText: 'a\nb' })),
      await outcomeOf(() => new Request('http://a', { method: 'a b' })),
    ]
  },
}

export const main = () => PROBES
