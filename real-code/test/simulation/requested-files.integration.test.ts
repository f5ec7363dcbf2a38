/** Modules that a program loads by a computed name join its bundle on demand. */
import { describe, expect, test } from 'vitest'
import { httpService, request, simulation } from '../../simulation/index.js'
import { observedValues, outcomesAfter } from './inline-program.js'
import { useProgramFolders } from './sandbox-driver.js'

const write = useProgramFolders()

/** `handler` is an expression of `name`, the path of the request. */
function repliesOf(handler: string, files: Record<string, string>, paths: readonly string[]): string[] {
  const main = `const state = require('./state.js')
    require('http').createServer(async (req, res) => {
      const name = req.url.slice(1)
      state.count++
      try { res.end(String(${handler})) } catch { res.end('caught') }
    }).listen(3000)`
  const entry = write({ 'src/main.js': main, 'package.json': '{}', 'src/state.js': 'exports.count = 0', ...files })
  const workload = [paths.map((path) => request(`GET /${path}`))]
  const model = simulation({ name: 'web', roles: { api: httpService({ entry }) }, workload })
  return observedValues(model as never, outcomesAfter(paths.length)).flatMap(
    (text) => text.match(/(?<="body":")[^"]*/g)!,
  )
}

test('the models beside src are loaded while the service starts', () => {
  const files = {
    'models/index.js': `module.exports = require('fs').readdirSync(__dirname).filter((name) => name !== 'index.js')
      .map((name) => require(require('path').join(__dirname, name)))`,
    'models/a.js': "module.exports = 'a'",
    'models/b.ts': "export = 'b' as string",
    'src/state.js': "exports.models = require('../models')",
  }
  expect(repliesOf('state.models', files, [''])).toEqual(['a,b'])
})

test.each([
  ["require(['/jobs', name].join('/'))"],
  ["require(['..', 'jobs', name].join('/'))"],
  ["(await import(['file:///jobs', name + '.js'].join('/'))).default"],
  ["(await Function('return (path) => import(path)')()(['file:///jobs', name + '.js'].join('/'))).default"],
  ["(await new Function('path', 'return import(path)')(['/jobs', name + '.js'].join('/'))).default"],
])('%s in a later request shares the modules and the memory of the node', (handler) => {
  const job = (name: string) => `module.exports = '${name}' + require('../src/state.js').count`
  expect(repliesOf(handler, { 'jobs/a.js': job('a'), 'jobs/b.js': job('b') }, ['a', 'b', 'a'])).toEqual([
    'a1',
    'b2',
    'a1',
  ])
})

test.each([
  ['does not exist', 'b', /\/jobs\/b is not in the bundle/],
  ['is hidden', '.keys.js', /\/jobs\/\.keys\.js is not in the bundle/],
  ['does not compile', 'a', /jobs\/a\.js:1: /],
])('a file that %s is refused, even if the program catches that', (_, name, message) => {
  const files = { 'jobs/a.js': '}', 'jobs/.keys.js': '' }
  expect(() => repliesOf("require(['/jobs', name].join('/'))", files, [name])).toThrow(message)
})

test('a file that is never asked for need not compile', () => {
  const handler = "require(['/jobs', require('fs').readdirSync('/jobs')[0]].join('/'))"
  expect(repliesOf(handler, { 'jobs/a.js': "module.exports = 'a'", 'jobs/b.js': '}' }, [''])).toEqual(['a'])
})

test('a watcher of project files reports nothing until it is closed, and needs a file that exists', () => {
  const handler = `await new Promise((resolve) => require('fs').watch(require('path').join(__dirname, name))
    .on('change', resolve).on('close', () => resolve('closed')).unref().close())`
  expect(repliesOf(handler, { 'src/texts/en.json': '{}' }, ['texts', 'absent'])).toEqual(['closed', 'caught'])
})

describe('a package that computes the name of a module', () => {
  const PACKAGES = {
    'node_modules/store/index.js': `exports.load = (name) => require(name)
      exports.loadOwn = (name) => require([__dirname, 'kinds', name].join('/'))
      exports.resolveAndLoad = (name) => require(require.resolve(name))`,
    'node_modules/store/kinds/memory.js': "exports.name = 'memory'",
    'node_modules/acme-driver/index.js': "exports.name = 'driver'",
    'node_modules/acme-driver/pool.js': "exports.name = 'pool'",
  }

  /** `expression` may use `store`. */
  function resultOf(imports: string, expression: string, files = {}, alias = {}): string | undefined {
    const main = `${imports}; import store from 'store'; export const app = () => ({ go: async () => ${expression} })`
    const file = write({ 'main.mjs': main, 'package.json': '{}', ...PACKAGES, ...files })
    const model = simulation({ name: 'app', file, alias, cluster: { app: 1 }, workload: [[{ f: 'go' }]] })
    return observedValues(model as never, outcomesAfter(1))[0]
  }
  const DRIVER = "store.load('acme-' + 'driver')"

  test.each([
    ['acme-driver', 'driver'],
    ['acme-driver/pool.js', 'pool'],
  ])('gets %s once the program follows the advice to import it', (name, result) => {
    const expression = `store.load('${name}').name`
    expect(() => resultOf('', expression)).toThrow(
      new RegExp(`\nAdd import '${name}' to your program, or else replace \\S+ with a fake`),
    )
    expect(resultOf(`import '${name}'`, expression)).toBe(`ok "${result}"`)
  })

  test.each([DRIVER, "store.resolveAndLoad('acme-driver')"])('shares it with the program: %s', (expression) => {
    expect(resultOf("import driver from 'acme-driver'", `${expression} === driver`)).toBe('ok true')
  })

  test('gets its own version, or the alias', () => {
    const files = {
      'node_modules/store/node_modules/acme-driver/index.js': "exports.name = 'nested'",
      'fake.cjs': "exports.name = 'fake'",
    }
    const nameWith = (alias: object) => resultOf("import 'acme-driver'", `${DRIVER}.name`, files, alias)
    expect([nameWith({}), nameWith({ 'acme-driver': './fake.cjs' })]).toEqual(['ok "nested"', 'ok "fake"'])
  })

  test('gets the CommonJS build of a package that has two', () => {
    const files = {
      'node_modules/acme-driver/package.json': '{ "exports": { "import": "./index.mjs", "require": "./index.js" } }',
      'node_modules/acme-driver/index.mjs': "export const name = 'module'",
    }
    expect(resultOf("import 'acme-driver'", `${DRIVER}.name`, files)).toBe('ok "driver"')
  })

  test('gets its own files without an import', () => {
    expect(resultOf('', "store.loadOwn('memory').name")).toBe('ok "memory"')
  })
})
