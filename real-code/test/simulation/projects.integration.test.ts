/** The layouts and settings of users' projects: their own files, environment variables, CommonJS and workspaces. */
import { symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { loadedPrograms } from '../../../runner/loading/program-sources.js'
import { Sandbox, type SandboxOptions } from '../../simulation/sandbox/sandbox.js'
import { observedValues, outcomesAfter, simulateSource } from './inline-program.js'
import { runInNode, runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

const IMPORTS = "import fs from 'node:fs'; import path from 'node:path'"
const mainWith = (body: string, imports = IMPORTS) =>
  `${imports}\nexport const main = () => ({ async go() { ${body} } })`

function run(files: Record<string, string>, options: SandboxOptions = {}) {
  const sandbox = new Sandbox(writeProgram(files), options)
  const { value, error, uncaught } = runMethod(sandbox, 'go')
  expect({ error, uncaught }).toEqual({})
  return { value, sandbox, notes: [...sandbox.absences] }
}

describe('files of the project', () => {
  test('are read from the folder of each module, as in Node', () => {
    const body = `return [
      fs.readFileSync(new URL('query.sql', import.meta.url), 'utf8'),
      await fs.promises.readFile(new URL('../../shared.sql', import.meta.url), 'utf8'),
      fs.existsSync(new URL('shared.sql', import.meta.url)),
      (await import('./lua/load.cjs')).default,
      (await import('../../store/index.cjs')).default,
    ]`
    const load =
      "const fs = require('fs'); module.exports = [fs.readdirSync(__dirname), fs.readFileSync(__dirname + '/query.sql', 'utf8')]"
    const files = {
      'app/src #1/main.mjs': mainWith(body),
      'app/package.json': '{}',
      'app/shared.sql': 'of the package',
      'app/src #1/query.sql': 'beside main é',
      'app/src #1/lua/load.cjs': load,
      'app/src #1/lua/query.sql': 'beside the loader',
      'store/index.cjs': load,
      'store/query.sql': 'of another package in the workspace',
      'shared.sql': 'of the workspace',
    }
    const { value, notes } = run(files)
    expect(value).toEqual(runInNode(writeProgram(files)).go!.value)
    expect(notes).toEqual([expect.stringContaining('looks for shared.sql; the result covers only')])
  })

  test('are read by a package from the working directory, and hidden ones are not listed', () => {
    const { value } = run({
      'src/main.mjs': mainWith("return (await import('migrator')).load('sql')"),
      'package.json': '{}',
      'sql/1.sql': 'create table',
      'sql/.notes': '',
      'node_modules/migrator/index.js': `const fs = require('fs'), { resolve } = require('path')
        exports.load = (folder) => fs.readdirSync(folder).map((name) => fs.readFileSync(resolve(folder, name), 'utf8'))`,
    })
    expect(value).toEqual(['create table'])
  })

  test('are part of the digest, and of the sources that another machine needs', () => {
    const withQuery = (text: string) =>
      run({ 'main.mjs': mainWith("fs.readFileSync(new URL('a.sql', import.meta.url))"), 'a.sql': text }).sandbox
    const [first, same, other] = ['select 1', 'select 1', 'select 2'].map(withQuery)
    expect(same!.digest()).toBe(first!.digest())
    expect(other!.digest()).not.toBe(first!.digest())
    first!.recordSources()
    expect(loadedPrograms().flatMap(({ files }) => files)).toContain(join(first!.bundle.folder, 'a.sql'))
  })

  test('let another operation run during an asynchronous read', () => {
    const source = `${IMPORTS}
      let count = 0
      export const app = () => ({ async add() {
        const seen = count
        await fs.promises.readFile(new URL(import.meta.url))
        return count = seen + 1
      } })`
    const protocol = simulateSource(source, { cluster: { app: 1 }, workload: [[{ f: 'add' }], [{ f: 'add' }]] })
    expect(observedValues(protocol, outcomesAfter(2))).toContain('ok 1, ok 1')
  })

  test('get one note for each package that misses some', () => {
    const { notes } = run({
      'main.mjs': mainWith("await import('settings')"),
      'node_modules/settings/index.js': "for (const name of ['a.rc', 'b.rc']) require('fs').existsSync(name)",
    })
    expect(notes).toEqual(['settings looks for files that do not exist; the result covers only that case'])
  })

  test('keep their fixed paths in a fake file system', () => {
    const files = {
      'src/main.js': mainWith("return fs.readFileSync(path.join(__dirname, 'limits.json'))"),
      'src/fake.js': 'export default { readFileSync: (name) => name }',
    }
    expect(run(files, { alias: { fs: './fake.js' } }).value).toBe('/limits.json')
  })
})

describe('environment variables', () => {
  const filesFor = (name: string) => ({
    'main.mjs': mainWith(`return [fs.existsSync('${name}'), process.env.DATABASE_URL]`),
    [name]: 'DATABASE_URL=secret',
  })

  test.each(['.env', '.env.local', 'config/production.env'])('come from the option env, and never from %s', (name) => {
    expect(() => run(filesFor(name))).toThrow(`${name} exists, but a simulation does not read it`)
    expect(run(filesFor(name), { env: { DATABASE_URL: 'given' } })).toMatchObject({
      value: [false, 'given'],
      notes: [expect.stringContaining(`${name}, which counts as absent`)],
    })
  })

  test('are part of the digest, and must be strings', () => {
    const digestWith = (env: object) =>
      simulateSource('export const app = () => {}', { cluster: { app: 1 }, env } as never).definition.runtime!
        .sourceDigest
    expect(digestWith({ SIZE: '1' })).not.toBe(digestWith({ SIZE: '2' }))
    expect(() => digestWith({ SIZE: 1 })).toThrow('expected env to be an object of strings')
  })
})

test('a package that detects the platform is refused for its native binary', () => {
  const files = {
    'main.mjs': mainWith("await import('engine')"),
    'node_modules/engine/index.js': "require('fs').readFileSync('/etc/os-release')",
  }
  expect(() => run(files)).toThrow(/to choose a native binary.*WebAssembly build/)
})

test.each([
  ['main.cjs', 'exports.main ='],
  ['main.js', 'exports.main ='],
  ['main.cjs', 'this.main ='],
  ['main.cjs', 'module.exports.main ='],
])('%s may export a role with %s', (name, assignment) => {
  expect(run({ [name]: `${assignment} () => ({ go: () => 1 })` }).value).toBe(1)
})

test('a package requires its files by paths that start from __dirname', () => {
  const { value } = run({
    'main.mjs': mainWith("return (await import('format')).default"),
    'node_modules/format/index.js': `const path = require('path')
      module.exports = [require(__dirname + '/lib/a.js'), require(path.join(__dirname, 'lib', 'b')), require(\`\${__dirname}/lib/../c\`)]`,
    'node_modules/format/lib/a.js': "module.exports = 'a'",
    'node_modules/format/lib/b.js': "module.exports = 'b'",
    'node_modules/format/c.js': "module.exports = 'c'",
  })
  expect(value).toEqual(['a', 'b', 'c'])
})

test("in pnpm's layout, a package finds a peer that the program cannot see", () => {
  const [orm, driver] = ['orm', 'driver'].map((name) => `node_modules/.pnpm/${name}@1/node_modules/${name}`)
  const file = writeProgram({
    'main.mjs': mainWith(
      "return [orm.load('driver').name, orm.load('driver/package.json').version]",
      "import orm from 'orm'",
    ),
    [`${orm}/package.json`]: '{ "peerDependencies": { "driver": "*" } }',
    [`${orm}/index.js`]: 'exports.load = (name) => require(name)',
    [`${driver}/package.json`]: '{ "version": "1.2.3" }',
    [`${driver}/index.js`]: "exports.name = 'driver'",
  })
  const inProject = (path: string) => join(dirname(file), path)
  symlinkSync(inProject(orm!), inProject('node_modules/orm'))
  symlinkSync(inProject(driver!), inProject(`${orm}/../driver`))
  expect(runMethod(new Sandbox(file), 'go').value).toEqual(['driver', '1.2.3'])
})
