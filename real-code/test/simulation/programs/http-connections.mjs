/** Framing, streaming and limits of `node:http` that must go alike in Node and in the sandbox. */
import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import { gate, outcomeOf, pause, withServer } from './loopback.mjs'

async function echo(req, res, seen) {
  const body = await outcomeOf(() => text(req))
  seen.push([req.headers['content-length'] ?? req.headers['transfer-encoding'] ?? null, body])
  res.end('done')
}

async function replyTo(req) {
  const [res] = await once(req, 'response')
  return [res.statusCode, res.headers['transfer-encoding'] ?? null, await outcomeOf(() => text(res))]
}

const end = (req) => req.end()

function call(url, options, send = end) {
  const req = http.request(url, { agent: new http.Agent({ keepAlive: true }), ...options })
  send(req)
  return replyTo(req.on('error', () => {}))
}

const sending = (options, send, serverOptions) => () =>
  withServer(echo, (url) => call(url, options, send), serverOptions)
const replying = (reply) => () =>
  withServer(
    (_, res, seen) => reply(res, seen),
    (url) => call(url),
  )
const status = async (reply) => (await reply)[0]
const rejected = (options, send) => async () =>
  (
    await withServer(
      (_, res) => res.end(),
      (url) => status(call(url, options, send)),
    )
  ).result

/** Returns the events of the client, after `act` has been given the request and its response. */
const interrupted = (serve, act) => () =>
  withServer(
    (_, res) => serve(res),
    async (url) => {
      const events = []
      const req = http.get(url, { agent: false }).on('error', ({ code }) => events.push(`request ${code}`))
      const [res] = await once(req, 'response')
      res.on('aborted', () => events.push('aborted')).on('error', ({ code }) => events.push(`response ${code}`))
      res.once('data', (chunk) => events.push(String(chunk)) && act(req))
      await new Promise((resolve) => res.on('close', resolve))
      return [events, res.complete]
    },
  )

const expecting = (event, listener) => () =>
  withServer(echo, (url, seen, server) => {
    server.on(event, (req, res) => seen.push(event) && listener(req, res, seen))
    const expect = event === 'checkContinue' ? '100-continue' : 'other'
    const send = event === 'checkContinue' ? (req) => req.on('continue', () => req.end('a')) : end
    return call(url, { method: 'POST', headers: { expect } }, send)
  })

const PROBES = {
  deleteWithoutLength: sending({ method: 'DELETE' }, (req) => req.end('{"id":1}')),
  getWithoutLength: sending({}, (req) => req.end('{"id":1}')),
  deleteWithLength: sending({ method: 'DELETE', headers: { 'content-length': 2 } }, (req) => req.end('{}')),
  lengthInCharacters: sending({ method: 'POST', headers: { 'content-length': 4 } }, (req) => req.end('"zë"')),
  lengthWithoutEnd: sending({ method: 'POST', headers: { 'content-length': 1 } }, (req) => req.write('a')),
  flushedGet: sending({}, (req) => req.flushHeaders()),
  writeAfterConnect: sending({ method: 'POST' }, (req) =>
    req.once('socket', (socket) => socket.once('connect', () => req.write('a') && req.end())),
  ),
  invalidLength: sending({ method: 'POST', headers: { 'content-length': 'many' } }),
  lengthAndEncoding: sending(
    { method: 'POST', headers: { 'content-length': 1, 'transfer-encoding': 'chunked' } },
    (req) => req.end('a'),
  ),
  unknownMethod: sending({ method: 'FETCH' }),
  invalidMethod: sending({ method: 'a b' }),
  noHost: rejected({ setHost: false }),
  largeHeaders: sending({ headers: { a: 'x'.repeat(20_000) } }),
  raisedHeaderLimit: sending({ headers: { a: 'x'.repeat(20_000) } }, end, { maxHeaderSize: 32_768 }),
  largeReplyHeaders: replying((res) => res.setHeader('a', 'x'.repeat(20_000)).end()),
  unmetExpectation: rejected({ headers: { expect: 'other' } }),
  checkExpectation: expecting('checkExpectation', echo),
  checkContinue: expecting('checkContinue', (req, res, seen) => {
    res.writeContinue()
    echo(req, res, seen)
  }),
  removedLength: replying((res) => {
    res.removeHeader('content-length')
    res.end('a')
  }),
  headersOfWriteHead: replying((res, seen) => {
    seen.push(res.writeHead(200, { a: 'b' }).getHeaderNames())
    res.end()
  }),
  strictLength: replying(async (res, seen) => {
    Object.assign(res, { strictContentLength: true }).writeHead(200, { 'content-length': 1 })
    seen.push(await outcomeOf(() => res.write('ab')))
    res.end('a')
  }),
  invalidStatusMessage: replying(async (res, seen) => {
    seen.push(await outcomeOf(() => res.writeHead(200, 'a\nb')))
    res.writeHead(200, 'OK').end()
  }),
  backpressure: () =>
    withServer(
      async (_, res, seen) => {
        seen.push(res.write('a'), res.write('a'.repeat(100_000)))
        await once(res, 'drain')
        seen.push(res.end().writableEnded)
      },
      async (url) => (await call(url))[2].length,
    ),
  largeRequest: () =>
    withServer(
      (req, res, seen) => req.once('data', ({ length }) => seen.push(length < 100_000)).on('end', () => res.end()),
      (url) => call(url, { method: 'POST' }, (req) => req.end('a'.repeat(100_000))),
    ),
  serverBreaksBody: interrupted(
    (res) => res.write('a', () => res.destroy()),
    () => {},
  ),
  clientBreaksBody: interrupted(
    (res) => res.write('a'),
    (req) => req.destroy(),
  ),
  timeoutWithinBody: interrupted(
    (res) => res.write('a'),
    (req) => req.setTimeout(5, () => req.destroy(Object.assign(new Error('slow'), { code: 'SLOW' }))),
  ),
  destroyedAtOnce: () =>
    withServer(echo, async (url) => {
      const result = await outcomeOf(() => call(url, {}, (req) => req.end().destroy()))
      await pause()
      return result
    }),
  destroyedOnceWritten() {
    const arrived = gate()
    return withServer(
      () => arrived.open('arrived'),
      async (url) => [
        await outcomeOf(() => call(url, {}, (req) => req.end(() => req.destroy()))),
        await arrived.opened,
      ],
    )
  },
  oneSocket: () =>
    withServer(
      async (req, res, seen) => {
        seen.push(`begin ${req.url}`)
        await pause()
        seen.push(`end ${req.url}`)
        res.end()
      },
      (url) => {
        const agent = new http.Agent({ maxSockets: 1 })
        return Promise.all([call(`${url}/a`, { agent }), call(`${url}/b`, { agent })])
      },
    ),
  wrongAgent: () => outcomeOf(() => http.request('http://127.0.0.1/', { agent: new https.Agent() })),
  invalidPorts: () =>
    Promise.all(
      [Number.NaN, -1, 70_000, 1.5, '', {}].map((port) =>
        outcomeOf(() => http.createServer().listen(port, '127.0.0.1')),
      ),
    ),
}

export const main = () => PROBES
