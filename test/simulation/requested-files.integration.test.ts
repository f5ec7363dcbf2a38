/** Files of the project that a program loads by a computed path join its bundle on demand. */
import { expect, test } from 'vitest'
import { httpService, request, simulation } from '../../programs/simulation/index.js'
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
