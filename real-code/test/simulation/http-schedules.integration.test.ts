/** The outcomes of HTTP between nodes over all schedules, and the uses that are refused. */
import { expect, test } from 'vitest'
import { httpService, request, simulation } from '../../simulation/index.js'
import { observedValues, outcomesAfter, simulateSource } from './inline-program.js'
import { useProgramFolders } from './sandbox-driver.js'

const write = useProgramFolders()

const service = (handler: string, options = {}) => {
  const source = `import http from 'node:http'; import zlib from 'node:zlib'
    const sleep = () => new Promise((resolve) => setTimeout(resolve, 10))
    let state = 'initial'
    http.createServer(async (req, res) => { ${handler} }).listen(80)`
  return httpService({ entry: write({ 'main.mjs': source }), ...options })
}

/** `client` is the body of an async function. A GET request tells it the peer's `state`. */
function outcomesOf(client: string, peer: string, options = {}): string[] {
  const roles = {
    api: service(`const post = (options) => fetch('http://peer', { method: 'POST', ...options })
      const read = async () => (await fetch('http://peer')).text()
      res.end(await (async () => { ${client} })().catch((error) => error.message + ' ' + error.cause?.code))`),
    peer: service(`if (req.method === 'GET') return res.end(state); ${peer}`),
  }
  const model = simulation({ name: 'web', roles, workload: [[request('GET /', { at: 'api' })]], ...options } as never)
  return observedValues(model as never, outcomesAfter(1)).map((text) => /"body":"(.*)"/.exec(text)?.[1] ?? text)
}

test('a client may act on the headers before the server has finished', () => {
  const peer = "res.flushHeaders(); await sleep(); state = 'saved'; res.end()"
  expect(outcomesOf('await post(); return read()', peer)).toEqual(['initial', 'saved'])
  expect(outcomesOf('await (await post()).text(); return read()', peer)).toEqual(['saved'])
})

test('the pieces of a body keep their order, even if messages are duplicated', () => {
  const peer = "res.write('a'); await sleep(); res.write('b'); await sleep(); res.end('c')"
  expect(outcomesOf('return (await post()).text()', peer, { faults: { duplication: 1 } })).toEqual(['abc'])
})

test('a server that closes within the body never makes fetch itself fail', () => {
  const peer = "res.write('a'); await sleep(); res.destroy()"
  expect(outcomesOf('return (await post()).text()', peer)).toEqual(['terminated UND_ERR_SOCKET'])
})

test('a failed call may break the body, and is a reset', () => {
  const peer = "res.write('a'); await sleep(); res.end()"
  expect(outcomesOf('return (await post()).text()', peer, { faults: { callFailure: 1 } })).toEqual([
    'a',
    'fetch failed ECONNREFUSED',
    'fetch failed ECONNRESET',
    'terminated ECONNRESET',
  ])
})

test('a server that listens learns that its client has given up', () => {
  const client = 'await post({ signal: AbortSignal.timeout(5) }).catch(() => {}); return read()'
  expect(outcomesOf(client, "res.on('close', () => { state = 'closed' })")).toEqual(['closed', 'initial'])
})

test('a request does not outlive the step in which its process exits', () => {
  const roles = {
    api: service("fetch('http://peer'); process.exit(1)"),
    peer: service("throw new Error('reached')"),
  }
  const model = simulation({ name: 'web', roles, workload: [[request('GET /', { at: 'api' })]] } as never)
  expect(observedValues(model as never, (view) => (view.stateOf('peer') as { uncaught: unknown }).uncaught)).toEqual([
    'null',
  ])
})

test('a client of the workload gets a whole, decompressed body, or no result', () => {
  const outcomes = (handler: string) =>
    observedValues(
      simulation({ name: 'web', roles: { api: service(handler) }, workload: [[request('GET /')]] } as never) as never,
      outcomesAfter(1),
    )
  const gzip = "res.setHeader('content-encoding', 'gzip').flushHeaders(); await sleep(); res.end(zlib.gzipSync('a'))"
  expect(outcomes(gzip)).toEqual(['ok {"status":200,"body":"a"}'])
  expect(outcomes("res.write('a'); await sleep(); res.destroy()")).toEqual(['info socket hang up'])
})

test('the method fetch of a role streams its response, and its signal follows the client', () => {
  const source = `
    export const peer = () => {
      let state = 'open'
      return {
        fetch(request) {
          if (request.method === 'GET') return new Response(state)
          request.signal.addEventListener('abort', () => { state = 'aborted' })
          return new Response(new ReadableStream({ start: (controller) => controller.enqueue(new Uint8Array([7])) }))
        },
      }
    }
    export const app = () => ({
      async run() {
        const reader = (await fetch('http://peer', { method: 'POST' })).body.getReader()
        const { value } = await reader.read()
        await reader.cancel()
        return value[0] + (await (await fetch('http://peer')).text())
      },
    })`
  const model = simulateSource(source, { cluster: { app: 1, peer: 1 }, workload: [[{ f: 'run' }]] } as never)
  expect(observedValues(model, outcomesAfter(1))).toEqual(['ok "7aborted"', 'ok "7open"'])
})

const send = (options: string, then: string) =>
  `const sent = http.request('http://peer', { method: 'POST', ${options} }); ${then}`

test.each([
  [send('', "sent.write('a'); await sleep(); sent.end()"), '', 'body is not complete'],
  ["await post({ body: new ReadableStream(), duplex: 'half' })", '', 'body is not complete'],
  ['await post({ dispatcher: {} })', '', 'the option dispatcher'],
  ['await post()', "res.writeEarlyHints({ link: '</a>' })", 'writeEarlyHints'],
  ['await post()', "res.setHeader('content-length', 5).end('a')", 'its content-length is 5'],
  [send('', 'sent.end()'), "res.setHeader('content-length', 1).end('ab')", 'its content-length is 1'],
])('%s with %s is refused by name', (client, peer, message) => {
  expect(() => outcomesOf(client, peer)).toThrow(message)
})
