/** What packages do while they load: lazy imports, subpaths of aliases, optional add-ons and looks for files. */
import { describe, expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { searchSimulation, simulateSource } from './inline-program.js'
import { runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

const mainWith = (body: string, imports = '') => `${imports}\nexport const main = () => ({ async go() { ${body} } })`

function run(files: Record<string, string>, alias = {}) {
  const sandbox = new Sandbox(writeProgram(files), { alias })
  const { value, error, uncaught } = runMethod(sandbox, 'go')
  return { value, error, uncaught, absences: [...sandbox.absences] }
}

describe('an import that is not installed', () => {
  const builder = {
    'node_modules/builder/index.js': `
      exports.memory = () => 'memory'
      exports.required = () => require('acme-driver/callback')
      exports.relative = () => require('./generated')
      exports.imported = () => import('@acme/driver')
      exports.indirect = () => import('./dialect.mjs')`,
    'node_modules/builder/dialect.mjs': "import 'acme-esm-driver'",
  }

  test('does no harm until it runs', () => {
    const main = mainWith('return builder.memory()', "import builder from 'builder'")
    expect(run({ 'main.mjs': main, ...builder })).toMatchObject({ value: 'memory', absences: [] })
  })

  test('then fails as in Node, and is stated', () => {
    const body = `const codes = []
      for (const name of ['required', 'relative', 'imported', 'indirect'])
        try { await builder[name]() } catch ({ code }) { codes.push(code) }
      return codes`
    const files = { 'main.mjs': mainWith(body, "import builder from 'builder'"), ...builder }
    const { value, absences } = run(files)
    expect(value).toEqual(runInNode(writeProgram(files)).go!.value)
    expect(absences).toContain('the program asks for acme-driver/callback, which is not installed')
  })

  test('also fails as in Node if its name is computed', () => {
    const body = `return [require, require.resolve].map((load) => {
      try { load(['acme', 'driver'].join('-')) } catch ({ code }) { return code }
    })`
    expect(run({ 'main.js': mainWith(body) })).toMatchObject({
      value: ['MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'],
      absences: ['the program asks for acme-driver, which is not installed'],
    })
  })

  test('stops the bundle if the program cannot start without it', () => {
    const files = { 'main.mjs': mainWith('', "import './store.mjs'"), 'store.mjs': "import 'acme-driver'" }
    expect(() => run(files)).toThrow('store.mjs:1: Could not resolve "acme-driver"')
  })

  test('is not reported as missing to an importer that has it', () => {
    const files = {
      'main.mjs': mainWith('try { return a.load() } catch {}', "import a from 'a'; import 'b'"),
      'node_modules/a/index.js': "exports.load = () => require('driver')",
      'node_modules/a/node_modules/driver/index.js': '',
      'node_modules/b/index.js': "exports.load = () => require('driver')",
    }
    expect(() => run(files)).toThrow('driver is installed, but the bundler cannot resolve it for every file')
  })
})

test('a computed path finds a file without its extension, and is refused if the bundle lacks it', () => {
  const filesFor = (name: string) => ({
    'main.js': mainWith(`const load = (name) => require('./locale/' + name); try { return load('${name}') } catch {}`),
    'locale/de.js': "module.exports = 'Montag'",
  })
  expect(run(filesFor('de')).value).toBe('Montag')
  expect(() => run(filesFor('../main'))).toThrow('./locale/../main is not in the bundle')
})

describe('a native add-on', () => {
  const filesWith = (field: string) => ({
    'main.mjs': mainWith('return codec.kind', "import codec from 'codec'"),
    'node_modules/codec/package.json': JSON.stringify({ [field]: { turbo: '1' } }),
    'node_modules/codec/index.js': "try { exports.kind = require('turbo') } catch { exports.kind = 'JavaScript' }",
    'node_modules/turbo/index.js': "module.exports = require('./turbo.node')",
    'node_modules/turbo/binding.gyp': '',
  })

  test('is left out if it is optional, and that is stated', () => {
    expect(run(filesWith('optionalDependencies'))).toMatchObject({
      value: 'JavaScript',
      absences: ['the optional native add-on turbo counts as not installed'],
    })
  })

  test('may look for a binary that was never built', () => {
    const unbuilt = { 'node_modules/turbo/index.js': "module.exports = require('./build/' + process.arch + '/turbo')" }
    expect(run({ ...filesWith('optionalDependencies'), ...unbuilt }).value).toBe('JavaScript')
    expect(() => run({ ...filesWith('dependencies'), ...unbuilt })).toThrow('the native module turbo is not simulated')
  })

  test('is refused otherwise', () => {
    expect(() => run(filesWith('dependencies'))).toThrow('the native module ./turbo.node is not simulated')
  })
})

test('a compiler that a package lists as a peer stays out of the bundle', () => {
  const file = writeProgram({
    'main.mjs': mainWith('return orm.load', "import orm from 'orm'"),
    'node_modules/orm/package.json': '{ "peerDependencies": { "driver": "*", "ts-node": "*" } }',
    'node_modules/orm/index.js': 'exports.load = (name) => require(name)',
    'node_modules/driver/index.js': '',
    'node_modules/ts-node/index.js': '',
  })
  expect(Object.keys(new Sandbox(file).bundle.modules).join()).toMatch(/^(?!.*ts-node).*driver/)
})

describe('a subpath of an alias', () => {
  const main = mainWith("return readFile('key')", "import { readFile } from 'node:fs/promises'")

  test.each([
    ['a member of the replacement', { 'fake.js': 'export const promises = { readFile: () => 1 }' }],
    ['a member of its default export', { 'fake.js': 'export default { promises: { readFile: () => 1 } }' }],
    ['a file in its folder', { 'fake/index.js': '', 'fake/promises.js': 'export const readFile = () => 1' }],
  ])('is %s', (_, files) => {
    expect(run({ 'main.js': main, ...files }, { fs: './fake' }).value).toBe(1)
  })

  test('is refused if the replacement of fs lacks it', () => {
    expect(() => run({ 'main.js': main, 'fake.js': 'export const a = 1' }, { fs: './fake.js' })).toThrow(
      'fs.promises.readFile is not simulated, and the alias for fs does not provide it',
    )
  })

  test('stays with the package, or fails when it runs', () => {
    const body =
      "try { require('driver/absent') } catch ({ code }) { return [require('driver'), require('driver/util'), code] }"
    const files = {
      'main.js': mainWith(body),
      'fake.js': "module.exports = 'fake'",
      'node_modules/driver/util.js': "module.exports = 'util'",
    }
    for (const driver of ['./fake.js', './fake'])
      expect(run(files, { driver }).value).toEqual(['fake', 'util', 'MODULE_NOT_FOUND'])
  })
})

describe('a check for a file', () => {
  test('that does not exist fails as in Node', () => {
    const body = `const path = 'no-such-settings.json'
      const results = [fs.existsSync(path), fs.statSync(path, { throwIfNoEntry: false }) === undefined]
      for (const name of ['access', 'lstat', 'open', 'opendir', 'readdir', 'readFile', 'readlink', 'realpath', 'stat'])
        for (const look of [fs[name + 'Sync'], promisify(fs[name]), fs.promises[name]])
          try { await look(path) } catch (error) { results.push([name, error.code, error instanceof Error]) }
      return results`
    const files = { 'main.mjs': mainWith(body, "import fs from 'fs'; import { promisify } from 'util'") }
    expect(run(files).value).toEqual(runInNode(writeProgram(files)).go!.value)
  })

  test('is a note in the result, also while the program loads', () => {
    const source = `import { existsSync } from 'node:fs'
      const isConfigured = existsSync('no-such-settings.json')
      export const app = () => ({ run: () => isConfigured })`
    const protocol = simulateSource(source, { cluster: { app: 1 }, workload: [[{ f: 'run' }]] })
    expect(searchSimulation(protocol).notes).toContain('absent-resource')
  })

  test.each([
    ["fs.existsSync('src/limits.json')", 'limits.json'],
    ["fs.readFileSync(path.join(__dirname, '.limits.json'))", 'limits.json'],
    ["fs.readFileSync(__dirname + '/.limits.json')", 'limits.json'],
    ["fs.statSync(new URL('../.settings/a.json', import.meta.url))", 'a.json'],
    ["await fs.promises.access(path.resolve(process.cwd(), 'vitest.config.ts'))", 'vitest.config.ts'],
  ])('that is hidden, or exists from another working directory, is refused: %s', (look, name) => {
    const files = {
      'src/main.js': mainWith(`try { ${look} } catch {}`, "import fs from 'fs'; import path from 'path'"),
      'src/limits.json': '',
      'src/.limits.json': '',
      '.settings/a.json': '',
    }
    expect(() => run(files)).toThrow(new RegExp(`is not simulated, and \\S*${name} exists`))
  })
})

test('a package loads its peer dependency and its manifest by computed names', () => {
  const files = {
    'main.mjs': mainWith(
      "return [orm.load('driver').name, orm.load('driver/package.json').version]",
      "import orm from 'orm'",
    ),
    'node_modules/orm/package.json': '{ "peerDependenciesMeta": { "driver": {}, "absent": {} } }',
    'node_modules/orm/index.js': 'exports.load = (name) => require(name)',
    'node_modules/driver/package.json': '{ "version": "1.2.3" }',
    'node_modules/driver/index.js': "exports.name = 'driver'",
  }
  expect(run(files).value).toEqual(['driver', '1.2.3'])
})

test.each(['', "require('driver');"])('a package loads its own version of a dependency that it quotes: %s', (first) => {
  const files = {
    'main.mjs': mainWith(
      'return [queue.load().version, driver.version]',
      "import queue from 'queue'; import driver from 'driver'",
    ),
    'node_modules/queue/package.json': '{ "dependencies": { "driver": "1", "cli": "1" } }',
    'node_modules/queue/index.js': `${first} exports.load = (options = { pkg: 'driver' }) => require(options.pkg)`,
    'node_modules/queue/node_modules/driver/index.js': 'exports.version = 1',
    'node_modules/driver/index.js': 'exports.version = 2',
    'node_modules/cli/index.js': 'cannot be bundled',
  }
  expect(run(files).value).toEqual([1, 2])
})

test("a package sees the project's manifest and folders, but no hidden file", () => {
  const look = (body: string) =>
    run({
      'src/main.mjs': mainWith("return (await import('prober')).look()"),
      'package.json': '{}',
      '.env': '',
      'node_modules/prober/index.js': `const fs = require('fs'); exports.look = () => ${body}`,
    }).value
  expect(look("[fs.readFileSync('package.json', 'utf8'), fs.existsSync('./src')]")).toEqual(['{}', true])
  expect(() => look("fs.existsSync('.env')")).toThrow('.env exists')
  expect(() => look("fs.readdirSync('node_modules')")).toThrow('listing the folder node_modules')
})

test('a package reads its own files, and cannot change them', () => {
  const filesWith = (body: string) => ({
    'main.mjs': mainWith("return (await import('reader')).read()"),
    'node_modules/reader/index.js': `const fs = require('fs'), sql = __dirname + '/sql'; exports.read = async () => ${body}`,
    'node_modules/reader/sql/1.sql': 'select é',
  })
  const reads = `[__dirname, fs.readdirSync(sql), fs.statSync(sql).isDirectory(), fs.existsSync(sql + '/2.sql'),
    await fs.promises.readFile(sql + '/1.sql', 'utf8')]`
  expect(run(filesWith(reads)).value).toEqual(['/node_modules/reader', ['1.sql'], true, false, 'select é'])
  expect(() => run(filesWith("fs.writeFileSync(sql + '/1.sql', '')"))).toThrow('fs.writeFileSync is not simulated')
})

test.each([
  ["require('net').createServer()", 'net.createServer', ' > net'],
  ["process.chdir('/')", 'process.chdir', ''],
])('the advice for %s names the last package', (use, api, end) => {
  const files = {
    'main.mjs': mainWith('jobs.start()', "import jobs from 'jobs'"),
    'node_modules/jobs/index.js': "exports.start = () => require('driver/promise').open()",
    'node_modules/driver/promise.js': `exports.open = () => ${use}`,
  }
  expect(() => run(files)).toThrow(
    `${api} is not simulated (at main.mjs:2)
Import chain: main.mjs > jobs/index.js > driver/promise.js${end}
Replace it with a fake in the options of the simulation: alias: { 'driver/promise': './fake.ts' }`,
  )
})

test('RegExp.$1 shows the matches of the program, not those of a simulated API', () => {
  const body = "'a-b'.replace(/(\\w)$/, ''); crypto.randomUUID(); return [RegExp.$1, RegExp.leftContext]"
  expect(run({ 'main.mjs': mainWith(body) }).value).toEqual(['b', 'a-'])
  expect(() => run({ 'main.mjs': mainWith('crypto.randomUUID(); return RegExp.$1') })).toThrow('without a match')
})
