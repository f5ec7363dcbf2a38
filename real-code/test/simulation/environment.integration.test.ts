/** Compares the sandbox with real Node, and checks that it does not depend on the machine. */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { programPath, runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

// The sandbox must hide the time zone of its process.
beforeAll(() => void vi.stubEnv('TZ', 'America/St_Johns'))
afterAll(() => void vi.unstubAllEnvs())

function outcomeInSandbox(sandbox: Sandbox, method: string): unknown {
  const { value, error, uncaught } = runMethod(sandbox, method)
  if (error !== undefined) throw error
  return { ...JSON.parse(value as string), uncaught: uncaught?.message }
}

/** Wraps the methods so that their results are JSON before they leave the sandbox. */
const sandboxOf = (file: string) =>
  new Sandbox(
    writeProgram({
      'json.mjs': `
        import * as program from ${JSON.stringify(file)}
        const toJson = (method) => async () => JSON.stringify({ value: await method() })
        export const main = () => Object.fromEntries(Object.entries(program.main()).map(([k, f]) => [k, toJson(f)]))`,
    }),
  )

const PROBES = ['web-apis', 'node-modules', 'pure-functions', 'current/language', 'current/platform', 'current/streams']

describe.each(PROBES.map((name) => `${name}.mjs`))('%s behaves as in Node', (name) => {
  const sandbox = sandboxOf(programPath(name))
  test.each(Object.entries(runInNode(programPath(name))))('%s', (method, expected) => {
    expect(outcomeInSandbox(sandbox, method)).toEqual(expected)
  })
})

describe('what is not simulated is refused by name', () => {
  const uses = {
    BroadcastChannel: 'new BroadcastChannel("a")',
    CloseEvent: 'new CloseEvent("close")',
    CompressionStream: 'new CompressionStream("gzip")',
    ErrorEvent: 'new ErrorEvent("error")',
    MessageEvent: 'new MessageEvent("message")',
    'Storage.prototype.getItem': 'sessionStorage.getItem("a")',
    'URL.createObjectURL': 'URL.createObjectURL()',
    'WebAssembly.promising': 'WebAssembly.promising()',
    'async_hooks.AsyncResource.prototype.asyncId': 'new (load("async_hooks").AsyncResource)("a").asyncId()',
    'diagnostics_channel.subscribe': 'load("diagnostics_channel").subscribe("a", String)',
    'http.ServerResponse.prototype.writeInformation': 'load("http").ServerResponse.prototype.writeInformation()',
    'import.meta.resolve': 'import.meta.resolve("installed")',
    'navigator.locks': 'Promise.allSettled([0, 1].map(() => navigator.locks.request("a", () => JSON.parse("{"))))',
    'net.Server.prototype[Symbol.asyncDispose]': 'load("net").Server.prototype[Symbol.asyncDispose]()',
    'process.addUncaughtExceptionCaptureCallback': 'process.addUncaughtExceptionCaptureCallback(String)',
    'sqlite.DatabaseSync': 'load("node:sqlite").DatabaseSync',
  }
  const methods = Object.entries(uses).map(
    ([name, use]) => `${JSON.stringify(name)}: async () => { try { await ${use} } catch {} }`,
  )
  const sandbox = new Sandbox(
    writeProgram({
      'main.mjs': `const load = process.getBuiltinModule\nexport const main = () => ({ ${methods.join(',\n')} })`,
      'node_modules/installed/index.js': '',
    }),
  )
  test.each(Object.keys(uses))('%s', (name) => {
    expect(() => runMethod(sandbox, name)).toThrow(`${name} is not simulated`)
  })
})

test('a program that sets TZ runs, until it depends on local time', () => {
  const uses = [
    'new Date().getHours()',
    'new Date(2024, 0)',
    'new Date().toLocaleString()',
    'Temporal.Now.plainDateISO()',
  ]
  const file = writeProgram({
    'main.mjs': `process.env.TZ = 'Asia/Tokyo'
      export const main = () => ({ ...[${uses.map((use) => `() => ${use}`)}], utc: () => new Date(0).toISOString() })`,
  })
  const sandbox = new Sandbox(file)
  expect(runMethod(sandbox, 'utc').value).toBe('1970-01-01T00:00:00.000Z')
  for (const i of uses.keys()) expect(() => runMethod(sandbox, String(i))).toThrow('TZ=Asia/Tokyo is not simulated')
})

describe('sources of nondeterminism', () => {
  const sandbox = new Sandbox(
    writeProgram({
      'main.mjs': `
        import { randomBytes, randomInt, randomUUIDv7 } from 'node:crypto'
        import { hostname } from 'node:os'
        const clocks = () => [Date.now(), Temporal.Now.instant().epochMilliseconds, +new Date(), performance.now(), Number(process.hrtime.bigint() / 1000000n)]
        export const main = () => ({
          random: () => [Math.random(), crypto.randomUUID(), randomUUIDv7(), randomBytes(8), randomInt(2 ** 40), hostname(), process.pid],
          async elapsed() {
            const before = clocks()
            await new Promise((resolve) => setTimeout(resolve, 86_400_000))
            return clocks().map((after, i) => after - before[i])
          },
          intl() {
            const format = new Intl.DateTimeFormat()
            return [format.format(), format.formatToParts().map(({ value }) => value).join(''), format.format(Date.now())]
          },
          stack: () => new Error('here').stack,
        })`,
    }),
  )

  test('random values repeat in a replay, and all change after a restart', () => {
    const [first, replay, restarted] = [0, 0, 1].map((life) => runMethod(sandbox, 'random', ['main'], life).value)
    expect(replay).toEqual(first)
    for (const [i, value] of (first as unknown[]).entries()) expect((restarted as unknown[])[i]).not.toEqual(value)
  })

  test('all clocks follow the timers', () => {
    expect(runMethod(sandbox, 'elapsed').value).toEqual(Array(5).fill(86_400_000))
  })

  test('Intl formats the simulated date', () => {
    const [implicit, parts, explicit] = runMethod(sandbox, 'intl').value as string[]
    expect([implicit, parts]).toEqual([explicit, explicit])
  })

  test('a stack lists only the lines of the program', () => {
    expect(runMethod(sandbox, 'stack').value).toBe('Error: here\n    at main.mjs:16')
  })
})

test("nodes that take turns each keep their own copy of Node's classes", () => {
  const sandbox = new Sandbox(
    writeProgram({
      'main.mjs': `
        import { EventEmitter } from 'node:events'
        const { signal } = new AbortController()
        EventEmitter.defaultMaxListeners++
        DOMException.starts = (DOMException.starts ?? 0) + 1
        export const other = () => ({})
        export const main = () => ({
          read: () => [AbortSignal.any([signal]).aborted, EventEmitter.defaultMaxListeners, DOMException.starts],
        })`,
    }),
  )
  expect(runMethod(sandbox, 'read', ['main', 'other'])).toEqual({ value: [false, 11, 1], requests: [] })
})
