/** HTTP exchanges that must go alike in Node and in the sandbox. Each method has a server of its own, on loopback. */
import { once } from 'node:events'
import http from 'node:http'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'

/** These depend on the connection or the time. */
const withoutHopHeaders = ({ date, connection, host, 'keep-alive': _, ...rest }) => rest

function codeOf(action) {
  try {
    action()
    return 'no error'
  } catch (error) {
    return error.code
  }
}

/** Returns what both sides saw. `handle` gets a list for the server's observations. */
async function exchange(handle, options = {}, send = (req) => req.end()) {
  const [served, events] = [[], []]
  const server = http.createServer((req, res) => handle(req, res, served)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const req = http.request({ host: '127.0.0.1', port: server.address().port, agent: false, ...options })
  for (const name of ['socket', 'finish', 'response']) req.on(name, () => events.push(name))
  const reply = new Promise((resolve) => {
    req.on('error', ({ code }) => resolve({ code }))
    req.on('response', async (res) => {
      const { statusCode, statusMessage, headers } = res
      resolve({ statusCode, statusMessage, headers: withoutHopHeaders(headers), body: await text(res) })
    })
  })
  send(req)
  const received = await reply
  await new Promise((resolve) => server.close(resolve))
  return { served, events, received }
}

async function echo(req, res) {
  const { method, url, headers, httpVersion } = req
  res.end(
    JSON.stringify([method, url, Object.entries(withoutHopHeaders(headers)).sort(), httpVersion, await text(req)]),
  )
}

const replying = (reply, options) => () => exchange((_, res, seen) => reply(res, seen), options)

const EXCHANGES = {
  get: () => exchange(echo, { path: '/a%20b?c=d&c=e' }),
  post: () => exchange(echo, { method: 'post' }, (req) => req.end('zoë')),
  emptyPost: () => exchange(echo, { method: 'POST' }),
  chunkedRequest: () => exchange(echo, { method: 'PUT' }, (req) => Readable.from(['a', 'b']).pipe(req)),
  repeatedHeaders: () => exchange(echo, { headers: { 'X-A': ['1', '2'], Cookie: ['a=1', 'b=2'], 'X-N': 5 } }),
  basicAuth: () => exchange(echo, { auth: 'ann:test' }),
  head: replying((res) => res.end('dropped'), { method: 'HEAD' }),
  noContent: replying((res) => res.writeHead(204).end('dropped')),
  statusMessage: replying((res) => res.writeHead(418, 'Short', { 'X-B': 'b' }).end('tea')),
  flatHeaders: replying((res) => res.writeHead(200, ['X-A', '1', 'X-A', '2']).end()),
  cookies: replying((res) => res.setHeader('Set-Cookie', ['a=1', 'b=2']).appendHeader('set-cookie', 'c=3').end()),
  chunkedResponse: replying((res) => pipeline(Readable.from(['a', Buffer.from('b')]), res)),
  encoding: replying((res) => res.end('6869', 'hex')),
  reset: replying((res) => res.destroy()),
  headerErrors: replying((res, seen) => {
    seen.push(codeOf(() => res.setHeader('a b', '1')))
    seen.push(codeOf(() => res.setHeader('a', 'x\ny')))
    seen.push(codeOf(() => res.writeHead(42)))
    seen.push(codeOf(() => res.write(5)))
    res.write('a')
    seen.push(codeOf(() => res.setHeader('late', '1')))
    res.end()
  }),
  flags: replying((res, seen) => {
    const note = (when) => seen.push([when, res.headersSent, res.writableEnded, res.finished])
    for (const name of ['finish', 'close']) res.on(name, () => note(name))
    note('start')
    res.end('a', () => note('callback'))
    note('end')
  }),
  writeAfterEnd: replying((res, seen) => {
    res.on('error', ({ code }) => seen.push(code))
    res.end('a')
    res.write('b')
  }),
  lateListener: () =>
    exchange(
      async (req, res) => {
        await new Promise((resolve) => setTimeout(resolve, 1))
        res.end(await text(req))
      },
      { method: 'POST' },
      (req) => req.end('kept'),
    ),
  clientErrors: () => [
    codeOf(() => http.request({ host: '127.0.0.1', path: '/a b' })),
    codeOf(() => http.request('https://127.0.0.1/')),
  ],
}

export const main = () => EXCHANGES
