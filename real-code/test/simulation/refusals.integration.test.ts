/** Tests that programs which cannot be simulated end with a message that gives the cause and the fix. */
import { describe, expect, test } from 'vitest'
import { SandboxError } from '../../simulation/sandbox/errors.js'
import { Sandbox, type SandboxOptions } from '../../simulation/sandbox/sandbox.js'
import { listenOnLoopback, runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

function messageOf(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof SandboxError) return error.message
    throw error
  }
  return 'not refused'
}

function runBody(body: string, options?: SandboxOptions) {
  const file = writeProgram({ 'main.mjs': `export const main = () => ({ async go() { ${body} } })` })
  return runMethod(new Sandbox(file, options), 'go')
}

describe('a refusal cannot be caught', () => {
  const uses = [
    ["require('node:fs').readFileSync('vitest.config.ts')", 'fs.readFileSync is not simulated'],
    ["(await import('node:fs')).promises.readFile('vitest.config.ts')", 'fs.promises.readFile is not simulated'],
    ["await require('util').promisify(require('fs').stat)('vitest.config.ts')", 'fs.stat is not simulated'],
    [
      "new (class extends require('net').Socket {})().connect(1, 'db.invalid')",
      'connects to db.invalid:1, which is not a server',
    ],
    ["require('dns').lookup('db.invalid', () => {})", 'connects to db.invalid, which is not a server'],
    ["require('tls').connect(1, 'db.invalid')", 'connects to db.invalid:1, which is not a server'],
    ["require('net').createServer()", 'net.createServer is not simulated'],
    ["require('node:http2').createServer()", 'HTTP/2 is not simulated'],
    ["require('child_process').spawn('true')", 'child_process.spawn is not simulated'],
    ["new (require('worker_threads').Worker)('./worker.js')", 'worker_threads.Worker is not simulated'],
    ["require('crypto').generateKeyPairSync('ed25519')", 'crypto.generateKeyPairSync is not simulated'],
    ["require('fs').writeFileSync('orders.json', '')", 'fs.writeFileSync is not simulated'],
    ["require('fs').openSync('orders.json', 'w')", 'fs.openSync is not simulated'],
    ['process.stdin.isTTY === true', 'process.stdin is not simulated'],
    ["require('./addon.node')", 'the native module ./addon.node is not simulated'],
    [
      "await import(['some', 'plugin'].join('-'))",
      'some-plugin is not in the bundle, since the bundler did not see its name',
    ],
    ["require('module').createRequire(import.meta.url)('plugin')", 'plugin is not in the bundle'],
    [
      "await new Function('name', ['return import', '(name)'].join(''))('plugin')",
      'import() inside eval or new Function',
    ],
    ['new WebSocket()', 'WebSocket is not simulated'],
    ["process.chdir('/')", 'process.chdir is not simulated'],
    ["call('main', 'put', { items: [new (class Item {})()] })", 'items[0] is an instance of Item'],
  ]
  const methods = uses.map(([use], i) => `async use${i}() { try { ${use} } catch {} }`)
  const sandbox = new Sandbox(
    writeProgram({
      'main.js': `export const main = ({ call }) => ({\n${methods.join(',\n')}})`,
      'node_modules/plugin/index.js': '',
      'node_modules/some-plugin/index.js': '',
    }),
  )

  test.each(uses.map(([use, message], i) => [use!, message!, i] as const))('%s', (_, expected, i) => {
    const message = messageOf(() => runMethod(sandbox, `use${i}`))
    expect(message).toContain(expected)
    expect(message).toContain(`(at main.js:${i + 2})`)
  })
})

test('fetch of a host that is no node is refused, without the rest of the URL', async () => {
  const { host, port } = await listenOnLoopback()
  expect(messageOf(() => runBody(`await fetch('http://${host}:${port}/charge?key=secret').catch(() => {})`))).toBe(
    `fetch of http://${host}:${port} is not simulated. Use an http URL whose host is a node: main. Or add a role that answers for this host, and name it in the options of the simulation: hosts: { '${host}:${port}': 'mock' } (at main.mjs:1)`,
  )
})

describe('a package that uses a socket', () => {
  const file = writeProgram({
    'main.ts': `import { query, version } from './store.js'
      export const main = () => ({ version: () => version, go: () => query() })`,
    'store.ts': "export { query, version } from '@acme/driver'",
    'node_modules/@acme/driver/index.js': `
      try { require('optional-accelerator') } catch (error) { exports.version = error.code }
      exports.query = () => require('./socket.js').open()`,
    'node_modules/@acme/driver/socket.js': "const net = require('node:net'); exports.open = () => net.connect()",
    'fake.ts': "export const query = () => 'fake', connect = query, version = 1",
  })
  const sandbox = new Sandbox(file)

  test('runs until it does, also without its optional dependency', () => {
    expect(runMethod(sandbox, 'version').value).toBe('MODULE_NOT_FOUND')
  })

  test('is refused with its import chain', () => {
    expect(messageOf(() => runMethod(sandbox, 'go')).split('\n')).toEqual([
      "the program connects to localhost, which is not a server of the simulation; real hosts are never reached. For PostgreSQL or Redis, add roles: { db: postgres(), cache: redis() }, and use the role's name as the host (at main.ts:2)",
      'Import chain: main.ts > store.ts > @acme/driver/index.js > @acme/driver/socket.js > net',
      "Replace it with a fake in the options of the simulation: alias: { '@acme/driver': './fake.ts' }",
    ])
  })

  test.each([
    ['unused', './faek.ts', /the alias for unused is '.\/faek.ts', but \/.*\/faek.ts does not exist. Correct the path/],
    ['net', '../fake.ts', /the alias for net is '..\/fake.ts', but .* does not exist/],
    ['unused', 'fake.ts', "no such package is installed. Install it, or write './fake.ts' for a file"],
  ])('refuses the alias of %s to %s', (name, to, message) => {
    const valid = { a: './fake', b: './fake.js', c: '@acme/driver', d: 'node:events' }
    expect(() => new Sandbox(file, { alias: { ...valid, [name]: to } })).toThrow(message)
  })

  test.each(['@acme/driver', 'net'])('runs with an alias for %s', (name) => {
    expect(runMethod(new Sandbox(file, { alias: { [name]: './fake.ts' } }), 'go').value).toBe('fake')
  })
})

describe('a step that does not end', () => {
  test.each([
    ['a loop', 'for (;;);'],
    ['a wait for the clock', 'for (const end = Date.now() + 1; Date.now() < end; );'],
    ['a loop of awaits', 'for (;;) await 0'],
    ['a chain of microtasks', 'const again = () => Promise.resolve().then(again); again()'],
    ['recursion that catches the overflow', 'function again() { try { again() } catch { again() } } again()'],
    ['async recursion', 'const again = async () => { await 0; again() }; again()'],
    ['a chain of ticks', 'const again = () => process.nextTick(again); again()'],
    ['ticks and microtasks in turn', 'for (;;) await new Promise(process.nextTick)'],
    [
      'a loop that catches errors',
      'a: do try { for (const _ of [1]) continue a } catch {} finally { continue } while (1)',
    ],
    ['a built-in loop', 'const set = new Set([0]); set.forEach((n) => set.delete(n) && set.add(n))'],
  ])('%s', (_, body) => {
    expect(messageOf(() => runBody(body, { timeoutMs: 20 }))).toMatch(/^a step did not end .* \(at main.mjs:1\)$/)
  })

  test('a loop that fills the memory', () => {
    const body = 'const all = []; for (;;) all.push(Array(1000).fill(0))'
    expect(messageOf(() => runBody(body, { timeoutMs: 200_000 }))).toContain('within 512 MB of memory')
  })

  test('a loop in generated code', () => {
    expect(messageOf(() => runBody("new Function('for (;;);')()", { timeoutMs: 100 }))).toContain('did not end')
  })
})

test('a line keeps its number although the bundle joins it with others and adds countdowns', () => {
  const body = [
    '[1]',
    '.map((x) => ({ x }))',
    '.map(() => () => () => 1)',
    '.map(() =>',
    'process.chdir(',
    '[].map(',
    '() => 1)))',
  ]
  expect(messageOf(() => runBody(body.join('\n')))).toContain('(at main.mjs:5)')
})

describe('a program that cannot be bundled', () => {
  test.each([
    ["import 'absent'", 'main.mjs:1: Could not resolve "absent". Install it, or replace it with the option alias'],
    ['export const = 1', 'main.mjs:1: Expected identifier'],
  ])('%s', (program, message) => {
    expect(messageOf(() => new Sandbox(writeProgram({ 'main.mjs': program })))).toContain(message)
  })
})

test('classes keep their names although the bundler renames them', () => {
  const classes = 'export class Plain {}; export class Own { static of = () => new Own() }; export class V2 {}'
  const main = `
    import * as a from './a.js'
    import * as b from './b.js'
    export const main = () => ({ go: () => [a, b].flatMap(Object.values).map(({ name }) => name) })`
  const sandbox = new Sandbox(writeProgram({ 'main.js': main, 'a.js': classes, 'b.js': classes }))
  expect(runMethod(sandbox, 'go').value).toEqual(['Own', 'Plain', 'V2', 'Own', 'Plain', 'V2'])
})

test('the bundle does not depend on its folder, and lists its files', () => {
  const files = {
    'main.ts': "export const main = () => ({ go: async () => [(await import('./b.js')).b, import.meta.url] })",
    'b.ts': 'export const b = 1',
  }
  const [first, second] = [new Sandbox(writeProgram(files)), new Sandbox(writeProgram(files))]
  expect(runMethod(first, 'go').value).toEqual([1, 'file:///_/_/_/_/_/main.ts'])
  expect(second.bundle.digest).toBe(first.bundle.digest)
  expect(new Sandbox(writeProgram({ ...files, 'b.ts': 'export const b = 2' })).bundle.digest).not.toBe(
    first.bundle.digest,
  )
  expect(first.bundle.files).toEqual([expect.stringMatching(/.b\.ts$/), expect.stringMatching(/.main\.ts$/)])
})
