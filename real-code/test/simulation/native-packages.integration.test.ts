/** Password hashers run in a child process, and other native packages are refused. The packages here imitate theirs. */
import { describe, expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { runMethod, useProgramFolders } from './sandbox-driver.js'

const write = useProgramFolders()

/** Reading `process.report` is refused in the sandbox. */
const BCRYPT = `process.report
  const { randomBytes } = require('crypto')
  exports.cost = { usual: 10 }
  exports.hashSync = (text) => {
    if (!text) throw new TypeError('data required')
    return randomBytes(8).toString('hex') + ':' + text
  }
  exports.hash = (text, done) => done ? void setImmediate(() => done(undefined, exports.hashSync(text))) : Promise.resolve(text).then(exports.hashSync)
  exports.compare = async (text, hash) => Buffer.isBuffer(text) && hash.endsWith(text)`

function run(name: string, source: string, body: string, { life = 0, alias = {}, files = {}, manifest = {} } = {}) {
  const file = write({
    'main.mjs': `import it from '${name}'\nexport const main = () => ({ async go() { ${body} } })`,
    [`node_modules/${name}/package.json`]: JSON.stringify({ name, ...manifest }),
    [`node_modules/${name}/index.js`]: source,
    ...files,
  })
  return runMethod(new Sandbox(file, { alias }), 'go', ['main'], life).value
}

describe('a password hasher', () => {
  test('answers at once, by a promise or by a callback, and only the last two in a later step', () => {
    const body = `const order = []
      const hashes = [it.hash('a'), new Promise((resolve) => it.hash('b', (_, hash) => resolve(hash)))]
      Promise.race(hashes).then(() => order.push('hash'))
      for (let i = 0; i < 10; i++) await 0
      order.push('microtasks')
      const [a, b] = await Promise.all(hashes)
      const failure = await it.hash('').catch((error) => error instanceof TypeError && error.message)
      return [order, await it.compare(Buffer.from('a'), a), b.at(-1), it.hashSync('c').at(-1), failure, it.cost]`
    expect(run('bcrypt', BCRYPT, body)).toEqual([
      ['microtasks', 'hash'],
      true,
      'b',
      'c',
      'data required',
      { usual: 10 },
    ])
  })

  test("takes its salts from the node's random stream", { tags: ['long'] }, () => {
    const hashesOf = (life: number) => run('bcrypt', BCRYPT, "return [it.hashSync('a'), it.hashSync('a')]", { life })
    const [first, again, restarted] = [0, 0, 1].map(hashesOf) as string[][]
    expect(again).toEqual(first)
    expect(new Set([...first!, ...restarted!]).size).toBe(4)
  })

  test('yields to an alias', () => {
    const options = { alias: { bcrypt: './fake.js' }, files: { 'fake.js': "module.exports = 'fake'" } }
    expect(run('bcrypt', BCRYPT, 'return it', options)).toBe('fake')
  })

  test.each([
    ['has its own randomness', 'exports.hash = Math.random', /argon2\.hash draws a salt that cannot be seeded/],
    [
      'crashes',
      "exports.hash = () => process.kill(process.pid, 'SIGKILL')",
      /argon2 does not run on this machine.*SIGKILL/,
    ],
    ['has no binary', "require('./argon2.node')", /argon2 does not run on this machine.*npm rebuild argon2/],
  ])('is refused if it %s', (_, source, message) => {
    expect(() => run('argon2', source, 'try { it.hash() } catch {}')).toThrow(message)
  })
})

const PROBE = "require('fs').existsSync('/etc/alpine-release')"

// biome-ignore format: a table
test.each([
  ['images', "require('node-gyp-build')()", { files: { 'node_modules/node-gyp-build/index.js': `module.exports = () => ${PROBE}` } }, /alias: \{ images: '\.\/fake\.ts' \}/],
  ['@a/zip', "require('@a/zip-linux-x64')", { files: { 'node_modules/@a/zip-linux-x64/package.json': '{"main":"a.node"}', 'node_modules/@a/zip-linux-x64/a.node': '' } }, /'@a\/zip': '\.\/fake/],
  ['@node-rs/bcrypt', 'process.report.getReport()', { manifest: { napi: {} } }, /Install bcryptjs/],
  ['better-sqlite3', "require('./a.node')", {}, /SQLite is not simulated/],
  ['@prisma/client', PROBE, {}, /engineType = "client"/],
])('%s is refused by name, with advice that fits it', (name, source, options, advice) => {
  expect(() => run(name, source, '', options)).toThrow(new RegExp(`^${name} has native code.*${advice.source}`))
})
