/** Programs whose operations or HTTP routes fail without throwing, and errors that a framework turns into replies. */
import { symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { always } from '../../../index.js'
import type { AnyProtocol } from '../../../kernel/index.js'
import { suite } from '../../../properties/kinds/index.js'
import { REPOSITORY } from '../../../test/cli/docs-project.js'
import { simulation } from '../../simulation/index.js'
import { searchSimulation, simulateSource } from './inline-program.js'
import { useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()
const suiteOf = (protocol: unknown) => suite(protocol as never, [])

async function resultOf(protocol: unknown): Promise<string> {
  const { verdict, unexercised = [] } = await exhaust(suiteOf(protocol), { workers: 1 })
  const shown = unexercised.filter(({ kind, severity }) => /operation|route/.test(kind) && severity !== 'info')
  return [verdict, ...shown.map(({ message }) => message)].join(': ')
}

describe('an operation beside a healthy one', () => {
  const simulate = (body: string, checks = {}) =>
    simulateSource(`let calls = 0; export const app = () => ({ ping() {}, buy() { ${body} } })`, {
      cluster: { app: 1 },
      workload: [[{ f: 'ping' }, { f: 'buy' }, { f: 'buy' }]],
      checks,
    })

  test.each([
    ["throw new Error('declined')", /^unknown: operation buy did not succeed .*failed with "declined"/],
    ["return new Error('declined')", /^unknown: .*buy returned "Error: declined"/],
    ['return { ok: false }', /^unknown: .*buy returned {"ok":false}/],
    ['return { success: false }', /^unknown/],
    ["return { error: 'no token' }", /^unknown/],
    ["return { data: null, errors: ['no token'] }", /^unknown/],
    ["return { status: 'failed' }", /^unknown/],
    ["return { ok: true, status: 'failed' }", /^valid/],
    ['return [{ statusCode: 401 }, { status: 503 }]', /^unknown/],
    ["if (calls++ === 0) throw new Error('busy'); return { ok: false }", /^unknown: .*"busy".*{"ok":false}/],
    ["return ++calls > 1 ? 1 : new Error('busy')", /^valid$/],
    ['return { status: ++calls > 1 ? 409 : 201 }', /^valid$/],
    ['return { status: 200, error: null, errors: [] }', /^valid$/],
    ["return { imported: 2, errors: ['line 3'] }", /^valid$/],
    ['return 500', /^valid$/],
    ["return [new Error('declined'), null]", /^unknown/],
    ["return { _tag: 'Left', left: 'declined' }", /^unknown/],
    ['return { status_code: 500 }', /^unknown/],
    ["return { Error: 'declined' }", /^unknown/],
    ['return { failed: true }', /^unknown/],
    ["return { errmsg: 'ok', failed: 0, http_status: 200 }", /^valid$/],
    ["return { kind: 'error' }", /^unknown/],
    ["return { err: 'declined' }", /^unknown/],
    ["return { code: 401, message: 'no token' }", /^unknown/],
    ["return { data: { buy: null }, errors: ['no token'] }", /^unknown/],
    ['return { statusCode: 200, body: JSON.stringify({ ok: false }) }', /^unknown/],
    ['return JSON.stringify({ ok: false })', /^unknown/],
    ["return [null, { type: 'left', code: 404, result: 500, body: 'error' }]", /^valid$/],
    ["return { data: { buy: 1, gift: null }, errors: ['no gifts'] }", /^valid$/],
  ])('%s', async (body, expected) => {
    expect(await resultOf(simulate(body))).toMatch(expected)
  })

  test('may always fail if that is declared for it', async () => {
    const verdictWith = (expectedFailures: unknown) => resultOf(simulate('throw 1', { expectedFailures }))
    expect(await verdictWith(['buy'])).toBe('valid')
    expect(await verdictWith(() => ['buy'])).toBe('valid')
    expect(await verdictWith(['ping'])).toMatch(/^unknown: .*expectedFailures: \['ping', 'buy'\]/)
    expect(() => verdictWith('buy')).toThrow('expected checks.expectedFailures to be a list of names')
  })

  test('is not advised as an expected failure beside a violation, which would survive that', async () => {
    const properties = [
      always<{ history: unknown[] }>('no reply', ({ history }) => history.length < 6),
      always('sound', () => true),
    ]
    const options = { workers: 1, database: false, runs: 20, states: 1_000 }
    const { targets } = await check(suite(simulate('throw 1') as never, properties as never), options)
    const messages = targets[0]!.unexercised!.map(({ message }) => message).join()
    expect(targets[0]!.properties[0]!.verdict).toBe('invalid')
    expect(messages).toContain('operation buy did not succeed')
    expect(messages).not.toContain('expectedFailures')
  })
})

describe('a route of a plain handler', () => {
  /** `statuses` maps each request to its reply. The operation hides the statuses. */
  const simulate = (statuses: Record<string, number>, options = {}) =>
    simulateSource(
      `const statuses = ${JSON.stringify(statuses)}
      export const api = () => ({ fetch({ method, url }) {
        const status = statuses[method + ' ' + url.slice('http://api'.length)]
        if (status === 0) throw new Error('down')
        return new Response(status === 202 ? '{"ok":false}' : 'text', { status })
      } })
      export const app = () => ({ async run() {
        for (const [method, path] of Object.keys(statuses).map((line) => line.split(' ')))
          await fetch('http://api' + path, { method }).catch(() => {})
      } })`,
      {
        cluster: { app: 1, api: 1 },
        services: ['api'],
        workload: [[{ f: 'run', value: { user: 'bob' } }]],
        ...options,
      },
    )
  const UNAUTHORISED = { 'GET /health': 200, 'POST /buy': 401 }

  test.each([
    ['check', async (subject: AnyProtocol) => (await check(suiteOf(subject), { runs: 10 })).targets[0]!],
    [
      'runs alone',
      async (subject: AnyProtocol) => (await check(suiteOf(subject), { runs: 10, states: 0, guided: 0 })).targets[0]!,
    ],
    ['exhaust', (subject: AnyProtocol) => exhaust(suiteOf(subject))],
    ['symbolic search', (subject: AnyProtocol) => exhaust(suiteOf(subject), { search: 'symbolic' })],
  ])('makes %s unknown if it never succeeds', async (_, run) => {
    const { verdict, properties } = await run(simulate(UNAUTHORISED))
    expect(verdict).toBe('unknown')
    for (const { reason } of properties)
      expect(reason).toMatch(/^vacuous: route POST \/buy of api did not succeed .*: it answered "401 text"/)
  })

  test.each<[Record<string, number>, RegExp]>([
    [{ 'GET /buy': 200, 'POST /buy': 0 }, /^unknown: route POST \/buy .*it threw Error: down/],
    [{ 'POST /buy': 202 }, /^unknown: .*answered "202 {"ok":false}"/],
    [{ 'POST /payments/charge': 200, 'POST /payments/refund': 500 }, /^unknown: route POST \/payments\/refund/],
    [{ 'POST /v1/buy': 200, 'POST /v2/buy': 404 }, /^unknown: route POST \/v2\/buy/],
    [
      { 'GET /order/1': 404, 'GET /order/2': 404 },
      /^unknown: route GET \/order\/:id [^:]*: it answered "404 text"\. Is the real system/,
    ],
    [{ 'POST /buy?n=1': 200, 'POST /buy?n=9': 409 }, /^valid$/],
    [{ 'PUT /order/1': 201, 'PUT /order/2': 409 }, /^valid$/],
    [{ 'POST /accounts/ann/withdraw': 200, 'POST /accounts/eve/withdraw': 402 }, /^valid$/],
    [{ 'POST /withdraw/1': 200, 'POST /withdraw/bob': 402 }, /^valid$/],
  ])('%j', async (statuses, expected) => {
    expect(await resultOf(simulate(statuses))).toMatch(expected)
  })

  test('follows its own advice', async () => {
    expect(await resultOf(simulate(UNAUTHORISED))).toContain("set checks: { expectedFailures: ['POST /buy'] }")
    expect(await resultOf(simulate(UNAUTHORISED, { checks: { expectedFailures: ['POST /buy'] } }))).toBe('valid')
  })
})

describe('a Hono application', () => {
  function simulate(handler: string, client: string) {
    const file = writeProgram({
      'src/main.mjs': `import { Hono } from 'hono'
        import { cors } from 'hono/cors'
        import { probe, sizeOf } from 'library'
        const router = new Hono().use(cors()).get('/health', (c) => c.text('up'))
          .post('/pay/:user', async (c) => { const isAnn = c.req.param('user') === 'ann'; ${handler} })
          .onError((_, c) => c.text('internal error', 500))
        export const api = () => router
        export const app = () => ({ async run() {
          await fetch('http://api/health')
          for (const user of ['ann', 'eve']) ${client}
        } })`,
      'src/node_modules/library/index.js': `exports.sizeOf = (list) => list.length
        exports.probe = () => { try { window.test() } catch (error) { console.log('no browser: ' + error.message) } }`,
    })
    symlinkSync(join(REPOSITORY, 'node_modules'), join(dirname(file), '../node_modules'))
    return simulation({ name: 'hono', file, cluster: { app: 1, api: 1 }, workload: [[{ f: 'run' }]] } as never)
  }
  const REMOTE = "await fetch('http://api/pay/' + user, { method: 'POST' })"
  const LOCAL = "await (await router.request('/pay/ann', { method: 'POST' })).text()"

  test.each([
    ["return c.text('no token', 401)", REMOTE, /^unknown: route POST \/pay\/:user of api .*"401/],
    ["return c.text('no token', 401)", LOCAL, /^unknown: route POST \/pay\/ann of app .*"401/],
    ["return c.text('', isAnn ? 200 : 402)", REMOTE, /^valid$/],
    ["return c.text('paid')", LOCAL, /^valid$/],
    ["probe(); return c.text('', isAnn ? 200 : 500)", REMOTE, /^valid$/],
  ])('%s, with %s', async (handler, client, expected) => {
    expect(await resultOf(simulate(handler, client))).toMatch(expected)
  })

  test.each([
    ["return c.text(isAnn ? 'paid' : c.nothing.name)", 'answers with status 500'],
    ["try { if (!isAnn) sizeOf() } catch { return c.text('', 500) } return c.text('paid')", 'answers with status 500'],
    ['try { sizeOf() } catch (error) { return c.json({ note: error.message }) }', 'reports'],
  ])('violates a property with %s', (handler, exposure) => {
    const { traces } = searchSimulation(simulate(handler, REMOTE) as unknown as AnyProtocol)
    expect(traces['no error is uncaught']!.why[0]).toMatch(
      new RegExp(`api has a programming error that it ${exposure}: TypeError: Cannot read .* \\(main.mjs:5\\)`),
    )
  })
})
