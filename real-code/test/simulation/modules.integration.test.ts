/** A program's module variables, import cycles and environment variables behave as in Node, or the result says so. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { check } from '../../../api/index.js'
import type { AnyProtocol } from '../../../kernel/index.js'
import { suite } from '../../../properties/kinds/index.js'
import { type ProjectFiles, writeProject } from '../../../test/loader/projects.js'
import { simulation } from '../../simulation/index.js'
import { observedValues, outcomesAfter } from './inline-program.js'

function simulate(head: string, result: string, files: ProjectFiles = {}): AnyProtocol {
  const main = `${head}\nexport const app = () => ({ run: async () => ${result} })`
  const file = join(writeProject({ 'package.json': { type: 'module' }, 'main.ts': main, ...files }), 'main.ts')
  return simulation({ name: 'modules', file, cluster: { app: 1 }, workload: [[{ f: 'run' }]] }) as never
}

const outcomeOf = (...args: Parameters<typeof simulate>) => observedValues(simulate(...args), outcomesAfter(1)).join()

test.each(['__dirname', '__filename', "require('node:path').sep"])('only CommonJS has %s', (expression) => {
  expect(outcomeOf('', expression)).toMatch(/^info \w+_in_ES_module is not defined$/)
  expect(outcomeOf('', expression, { 'package.json': {} })).toMatch(/^ok "\//)
})

test('a CommonJS module knows its location, and stays strict', () => {
  const text = `'use strict'
    module.exports = [module.filename === __filename, module.path === __dirname, (function () { return !this })()]`
  expect(outcomeOf("import facts from './facts.cjs'", 'facts', { 'facts.cjs': text })).toBe('ok [true,true,true]')
})

test('an ES module may test for these variables, or declare them', () => {
  const head = `import { createRequire } from 'node:module'
    const require = createRequire(import.meta.url)
    const __filename = 'own'`
  const result = "[typeof __dirname, __filename, require('./limits.json').seats]"
  expect(outcomeOf(head, result, { 'limits.json': { seats: 4 } })).toBe('ok ["undefined","own",4]')
})

test('a declared const enum has its values', () => {
  const files = { 'level.ts': 'export declare const enum Level { Low, High }' }
  const head = "import { Level } from './level.js'\ndeclare const enum Unit { Cent = 'c' }"
  expect(outcomeOf(head, '[Level.High, Unit.Cent]', files)).toBe('ok [1,"c"]')
})

test('an import that a cycle leaves uninitialised is refused where Node throws', () => {
  const head = "import { limit } from './limit.js'\nexport const SEATS = 4"
  const limit = (value: string) => ({ 'limit.ts': `import { SEATS } from './main.js'\nexport const limit = ${value}` })
  expect(() => simulate(head, 'limit', limit('{ most: SEATS }'))).toThrow(/limit.ts:2 reads SEATS before main.ts:2/)
  expect(outcomeOf(head, 'limit.SEATS()', limit('{ SEATS: () => SEATS }'))).toBe('ok 4')
  expect(outcomeOf(head, '[limit]', { ...limit('SEATS'), 'package.json': {} })).toBe('ok [null]')
})

test('stream/consumers reads a stream', () => {
  const head = "import { Readable } from 'node:stream'\nimport { buffer, json } from 'node:stream/consumers'"
  const chunks = 'Readable.from([Buffer.from([34, 195]), Buffer.from([169, 34])])'
  expect(outcomeOf(head, `[await json(${chunks}), (await buffer(${chunks})).length]`)).toBe('ok ["é",4]')
})

test('environment variables are strings, and can be cloned and replaced', () => {
  const head = 'process.env.PORT = 80; const copy = structuredClone(process.env); process.env = { MODE: "test" }'
  expect(outcomeOf(head, '[copy, process.env.MODE]')).toBe('ok [{"PORT":"80"},"test"]')
})

const SETTINGS = {
  'node_modules/settings/package.json': {},
  'node_modules/settings/index.js': 'exports.read = (env) => env.REGION; exports.isVerbose = () => !!process.env.DEBUG',
}

test.each([
  ['process.env.FAST_PATH', ['process.env.FAST_PATH']],
  ["'FAST_PATH' in env", ['process.env.FAST_PATH']],
  ['({ ...process.env })', ['all of process.env']],
  ['read(process.env)', ['process.env.REGION']],
  ['isVerbose()', []],
  ["((process.env.MODE = 'a'), process.env.MODE)", []],
])('%s has the notes %j', async (expression, expected) => {
  const head = "import { env } from 'node:process'\nimport { isVerbose, read } from 'settings'"
  const subject = suite(simulate(head, expression, SETTINGS) as never, [])
  const { warnings = [] } = await check(subject, { runs: 2 })
  expect(warnings.flatMap(({ message }) => /^the program reads (.*?),/.exec(message)?.[1] ?? [])).toEqual(expected)
})
