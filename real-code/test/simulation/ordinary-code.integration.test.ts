/** Sloppy CommonJS, the fields of `module`, new folders and signatures give the same results as in Node. */
import { generateKeyPairSync } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { check } from '../../../api/index.js'
import { suite } from '../../../index.js'
import { messageQueue, simulation } from '../../simulation/index.js'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const write = useProgramFolders()

/** `body` is that of an async function in a CommonJS file. */
const programOf = (body: string, files: Record<string, string> = {}, head = ''): string =>
  write({
    'main.mjs': `import run from './run.cjs'\n${head}
      export const main = () => ({ run: async () => [await run(), (function () { return typeof this })()] })`,
    'run.cjs': `module.exports = async function () { ${body} }`,
    ...files,
  })

function expectSameAsNode(file: string): void {
  const before = readdirSync(dirname(file))
  const { value, error, uncaught } = runMethod(new Sandbox(file), 'run')
  expect(readdirSync(dirname(file))).toEqual(before)
  expect({ value, error, uncaught }).toEqual(runInNode(file).run)
}

const MODE = '(function () { return typeof this })()'
const MODULES = {
  'strict.cjs': `'use strict'\nmodule.exports = [${MODE}, require('./sloppy.cjs')]`,
  'sloppy.cjs': `module.exports = [${MODE}, \`\n});\n\`]`,
  'module.mjs': `export const mode = ${MODE}`,
}

test.each([
  ['alone', {}, ''],
  ['beside a top-level await', {}, 'await 0'],
  ['under a strict tsconfig', { 'tsconfig.json': '{ "compilerOptions": { "strict": true } }' }, ''],
])('each file and function keeps its mode, %s', (_, files, head) => {
  const body = `for (undeclared of [1, 2]) Object.freeze({}).field = 1
    function strict() { 'use strict'; return typeof this }
    return [undeclared, typeof arguments.callee, strict(), require('./strict.cjs'), (await import('./module.mjs')).mode]`
  expectSameAsNode(programOf(body, { ...MODULES, ...files }, head))
})

test('sloppy syntax runs, and its errors have their lines', () => {
  const body = `var package = 010\nwith ({ a: 1 }) return [a + package, /run\\.cjs:\\d+/.exec(new Error().stack)[0]]`
  expectSameAsNode(programOf(body))
})

test('a module has its fields, whichever file reads them', () => {
  const files = {
    'child.cjs': `exports.facts = require('./facts.cjs')(module); exports.self = module`,
    'facts.cjs': `const { basename } = require('path')
      module.exports = (m) => [basename(m.filename), m.id === m.filename, m.paths[0] === m.path + '/node_modules', m.loaded,
        basename(m.parent.filename), typeof m.parent.exports, Array.isArray(m.children), m.require('path').sep]`,
  }
  const body = `const { facts, self } = require('./child.cjs'); return [facts, self.loaded, typeof module.parent]`
  expectSameAsNode(programOf(body, files))
})

test('the fields of a module exist for typeof', () => {
  expectSameAsNode(programOf('return [typeof module.id, typeof module.require]'))
})

test('a search for a manifest passes the folders that have none', () => {
  const body = `return ['/lib', ''].map((folder) => {
    try { return require(module.path + folder + '/package.json').name } catch (error) { return error.code }
  })`
  expectSameAsNode(programOf(body, { 'package.json': '{ "name": "shop" }' }))
})

test('an entry file may start with a hashbang', () =>
  expectSameAsNode(write({ 'main.mjs': `#!/usr/bin/env node\nexport const main = () => ({ run: () => ${MODE} })` })))

test('a new folder exists for the program, and not on the disk', () => {
  const body = `const fs = require('fs'), path = __dirname + '/uploads', before = fs.existsSync(path)
    fs.mkdirSync(path)
    await fs.promises.mkdir(path + '/a/b', { recursive: true })
    const again = await new Promise((resolve) => fs.mkdir(path, resolve))
    return [before, fs.statSync(path + '/a').isDirectory(), fs.readdirSync(path), again.code, fs.existsSync(path + '/b')]`
  expectSameAsNode(programOf(body))
})

const KEY_OPTIONS = { modulusLength: 1024, namedCurve: 'P-256' }

const signing = (type: string, body: string): string => {
  const { privateKey } = generateKeyPairSync(type as 'ec', KEY_OPTIONS)
  const pem = JSON.stringify(privateKey.export({ type: 'pkcs8', format: 'pem' }))
  return programOf(
    `const c = require('crypto'), pem = ${pem}, key = c.createPrivateKey(pem), data = Buffer.from('a')\n${body}`,
  )
}

test('RSA signatures are made and verified', () => {
  const body = `const signature = c.createSign('RSA-SHA256').update('a').sign(pem)
    const verifies = (text) => c.createVerify('RSA-SHA256').end(text).verify({ key: c.createPublicKey(key) }, signature)
    const later = await require('util').promisify(c.sign)('sha256', data, key)
    const rsa = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' }
    const secret = await c.subtle.importKey('pkcs8', key.export({ type: 'pkcs8', format: 'der' }), rsa, false, ['sign'])
    const known = await c.subtle.importKey('jwk', c.createPublicKey(key).export({ format: 'jwk' }), rsa, false, ['verify'])
    return [[signature, later, await c.subtle.sign(rsa, secret, data)].map((each) => Buffer.from(each).toString('hex')),
      verifies('a'), verifies('b'), c.verify('sha256', data, pem, signature),
      await c.subtle.verify(rsa, known, signature, data), await c.subtle.verify(rsa, known, signature, signature)]`
  expectSameAsNode(signing('rsa', body))
})

test('an EdDSA signature is made', () =>
  expectSameAsNode(signing('ed25519', `return c.sign(null, data, key).toString('hex')`)))

test.each([
  ['ec', 'pem'],
  ['rsa', '{ key, padding: c.constants.RSA_PKCS1_PSS_PADDING }'],
])('a random signature with an %s key is refused', (type, key) => {
  const sandbox = new Sandbox(signing(type, `c.createSign('sha256').update('a').sign(${key})`))
  expect(() => runMethod(sandbox, 'run')).toThrow('is random, and cannot be replayed')
})

test('a package may ask which flags Node has', () =>
  expectSameAsNode(programOf(`return process.allowedNodeEnvironmentFlags.has('--no-such-flag')`)))

function workerWith(start: string, wait: string) {
  const text = `export async function worker({ call }) {
    async function run() { for (;;) await ${wait} }; ${start} run() }`
  const options = { cluster: { worker: 1 }, roles: { queue: messageQueue() }, workload: [], bounds: { timeout: 1 } }
  return simulation({ name: 'loop', file: write({ 'worker.mjs': text }), ...options })
}

test.each([`call('queue', 'receive')`, 'new Promise((resolve) => setTimeout(resolve, 5))'])(
  'a role that loops on %s is reported with its line, and a fix that works',
  (wait) => {
    expect(() => workerWith('await', wait)).toThrow(/never starts.*worker\.mjs:2.*void run\(\)/)
    expect(() => workerWith('void', wait)).not.toThrow()
  },
)

test('a quick check gives a simulation without real servers 100 runs', async () => {
  const checks = suite(workerWith('void', `call('queue', 'receive')`), [])
  expect((await check(checks, { quick: true, states: 0 })).targets[0]).toMatchObject({ runs: 100 })
})
