/** Processes with an entry file, and requests as operations. */
import { createRequire } from 'node:module'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { suite } from '../../../index.js'
import { behavesSerially, httpService, postgres, redis, request, simulation } from '../../simulation/index.js'
import { observedValues, outcomesAfter } from './inline-program.js'
import { useProgramFolders } from './sandbox-driver.js'

const write = useProgramFolders()

/** `handler` is the body of an async function of `req` and `res`, whose result is the reply. */
const serving = (handler: string, before = '', module = 'http') => `
  import http from 'node:${module}'
  ${before}
  http.createServer(async (req, res) => {
    const value = await (async () => { ${handler} })()
    res.setHeader('content-type', 'application/json').end(JSON.stringify(value))
  }).listen(3000)`

const service = (source: string, options = {}) => httpService({ entry: write({ 'main.mjs': source }), ...options })
const get = request('GET /')
const simulate = (options: object) => simulation({ name: 'web', workload: [[get]], ...options } as never)
const repliesOf = (options: object, count = 1) => observedValues(simulate(options) as never, outcomesAfter(count))
const ok = (body: unknown) => `ok ${JSON.stringify({ status: 200, body })}`

describe('a process', () => {
  test('has its own environment, on top of the shared one', () => {
    const source = serving('return process.env.A + process.env.B')
    const roles = { one: service(source, { env: { B: '1' } }), two: service(source, { env: { B: '2' } }) }
    const workload = [['one', 'two'].map((at) => request('GET /', { at }))]
    expect(repliesOf({ roles, workload, env: { A: 'a', B: 'b' } }, 2)).toEqual([`${ok('a1')}, ${ok('a2')}`])
  })

  test('gets no request before it listens', () => {
    const api = service(serving('return value0', 'const value0 = await new Promise((r) => setTimeout(r, 5000, 7))'))
    expect(repliesOf({ roles: { api } })).toEqual([ok(7)])
  })

  test('shares no memory with its replicas, any of which may get a request', () => {
    const api = service(serving('return ++count', 'let count = 0'), { replicas: 2 })
    expect(repliesOf({ roles: { api }, workload: [[get, get]] }, 2)).toEqual([1, 2].map((n) => `${ok(1)}, ${ok(n)}`))
  })

  test('loses its memory and its request when it exits, even if it catches that', () => {
    const handler = "count++; if (req.url === '/exit') try { process.exit(1) } catch {}; return count"
    const roles = { api: service(serving(handler, 'let count = 0')) }
    const replies = repliesOf({ roles, workload: [[request('GET /exit'), get]] }, 2)
    expect(replies.map((text) => text.replace(/ \(main.*?\)/, ''))).toEqual([
      'fail connection to api refused, info api ended with process.exit(1)',
      `${ok(1)}, info api ended with process.exit(1)`,
    ])
  })

  test.each([
    [
      'main.cjs',
      "const load = (name) => require(path.join(__dirname, 'models', name)), folder = __dirname + '/models'",
    ],
    ['main.mjs', "const folder = new URL('models/', import.meta.url), load = (name) => import(folder.href + name)"],
  ])('loads the files that it finds in a folder, from %s', (main, loading) => {
    const imports = main.endsWith('.cjs')
      ? "const fs = require('fs'), path = require('path'), http = require('http')"
      : "import fs from 'fs'; import http from 'http'"
    const entry = write({
      [main]: `${imports}; ${loading}
        Promise.all(fs.readdirSync(folder).map(load)).then((models) => {
          http.createServer((_, res) => res.end(models.map((each) => each.default).join())).listen(3000)
        })`,
      'package.json': '{}',
      'models/a.mjs': "export default 'a'",
      'models/b.ts': "export default 'b' as string",
    })
    expect(repliesOf({ roles: { api: httpService({ entry }) } })).toEqual([ok('a,b')])
  })

  test('may write logs and read its metrics', () => {
    const handler = "fs.appendFileSync('app.log', 'x'); return process.memoryUsage().rss > 0"
    expect(repliesOf({ roles: { api: service(serving(handler, "import fs from 'node:fs'")) } })).toEqual([ok(true)])
  })

  test('reaches a role under an outside name, also with TLS', () => {
    const roles = {
      api: service(serving("return (await fetch('https://api.example.com/x')).json()")),
      mock: service(serving('return req.headers.host + req.url', '', 'https')),
    }
    const hosts = { 'api.example.com': 'mock' }
    expect(repliesOf({ roles, hosts, services: ['mock'] })).toEqual([ok('api.example.com/x')])
  })
})

describe('a request', () => {
  test('is indeterminate after a 5xx', () => {
    const api = service(serving("res.statusCode = 503; return 'busy'"))
    expect(repliesOf({ roles: { api } })).toEqual(['info 503 busy'])
  })

  test('uses values from the earlier replies of its client', () => {
    const api = service(serving("return req.method === 'POST' ? { id: 'a/b' } : req.url + req.headers.token"))
    const workload = [
      [request('POST /', { save: { id: 'body.id' } }), request('GET /{{id}}', { headers: { token: ' {{id}}' } })],
    ]
    expect(repliesOf({ roles: { api }, workload }, 2)).toEqual([`${ok({ id: 'a/b' })}, ${ok('/a%2Fb a/b')}`])
  })

  test('cannot use a value that nothing saves', () => {
    const roles = { api: service(serving('return 1')) }
    expect(() => repliesOf({ roles, workload: [[request('GET /{{id}}')]] })).toThrow('no earlier request')
  })
})

describe('the verdict is unknown', () => {
  test.each([
    ['nothing listens', "console.error('KEY is missing')", /api never listens.*KEY is missing/],
    ['a handler swallows the error', "Promise.reject(new Error('no key')).catch(() => {})", /never listens.*no key/],
    ['the start exits', 'process.exit(3)', /api never listens.*process\.exit\(3\)/],
    ['the start aborts', "console.error('no module'); process.abort()", /never listens.*no module.*process\.abort\(\)/],
    [
      'a later line hides the error',
      "console.error(new Error('no pool', { cause: new Error('bad postgres://a:hunter2@db') })); console.log('\\x1b[31mfatal')",
      /last errors: Error: no pool, caused by Error: bad postgres:\/\/a:\*\*\*@db \(main\.mjs:1\); fatal\)/,
    ],
    ['no request succeeds', serving("res.statusCode = 401; return 'no token'"), /401.*no token/],
    ['the requests change nothing', serving('await new Promise(setImmediate); return 1'), /changed no compared data/],
  ])('if %s', async (_, source, reason) => {
    const model = simulate({ roles: { api: service(source) }, workload: [[get], [get]] })
    const checks = suite(model, [behavesSerially()])
    for (const { verdict, properties } of [(await check(checks)).targets[0]!, await exhaust(checks)]) {
      expect(verdict).toBe('unknown')
      expect(properties[0]!.reason).toMatch(reason)
    }
  })
})

test('a service that fails while it loads is reported before its database is set up', async () => {
  const roles = { db: postgres({ setup: 'not SQL' }), api: service("throw new Error('no key')") }
  const { properties } = await exhaust(suite(simulate({ roles }), [behavesSerially()]))
  expect(properties[0]!.reason).toMatch(/api never listens.*no key/)
})

test('random runs find a race after work on the thread pool, among timers that never stop', {
  tags: ['long'],
}, async () => {
  const before = `import { promisify } from 'node:util'; import { pbkdf2 } from 'node:crypto'; import Redis from '${createRequire(import.meta.url).resolve('ioredis')}'
    const cache = new Redis('redis://cache'); let beats = 0
    for (const ms of [1000, 2000, 3000]) setInterval(() => beats++, ms)`
  const handler = `await promisify(pbkdf2)('a', 'b', 1, 8, 'sha1')
    return cache.set('n', Number(await cache.get('n')) + 1)`
  const model = simulate({
    roles: { api: service(serving(handler, before)), cache: redis() },
    workload: [[get], [get]],
  })
  expect((await check(suite(model, [behavesSerially()]), { runs: 10, states: 0 })).verdict).toBe('invalid')
})

test('a workload without requests is no pass', async () => {
  const api = service(serving('return 1', 'setTimeout(() => {}, 10)'))
  const { properties } = await exhaust(suite(simulate({ roles: { api }, workload: [] }), [behavesSerially()]))
  expect(properties[0]!.verdict).toBe('unknown')
})

test.each([
  ["await fetch('https://api.example.invalid/')", "hosts: { 'api.example.invalid': 'mock' }"],
  ["http.get('http://api/', { headers: { upgrade: 'websocket' } })", 'HTTP upgrades'],
  ["(await import('node:http2')).connect('http://api')", 'HTTP/2 is not simulated'],
  ["(await import('http2-wrapper')).default.auto('http://api')", 'HTTP/2 is not simulated'],
  ["(await import('node:net')).connect(9092, 'broker.invalid')", 'brokers such as Kafka'],
])('%s is refused by name', (handler, message) => {
  expect(() => repliesOf({ roles: { api: service(serving(handler)), cache: redis() } })).toThrow(message)
})
