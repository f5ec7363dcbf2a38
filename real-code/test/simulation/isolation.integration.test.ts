/** Tests that no state passes between nodes or runs, although they share one context. */
import { describe, expect, test } from 'vitest'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { runMethod, useProgramFolders } from './sandbox-driver.js'

const writeProgram = useProgramFolders()

/** A statement that leaves state behind, and an expression that is true only if it has run. */
const CHANGES: readonly (readonly [string, string])[] = [
  ['counter++', 'counter > 0'],
  ['globalThis.cache = 1', "typeof cache !== 'undefined'"],
  ["Function('sloppy = 1')()", "'sloppy' in global"],
  ["globalThis[Symbol.for('registry')] = 1", "Symbol.for('registry') in globalThis"],
  ["Object.defineProperty(globalThis, 'fixed', { value: 1 })", "'fixed' in globalThis"],
  ['globalThis.fetch = 1', 'fetch === 1'],
  ['delete globalThis.URL', "typeof URL === 'undefined'"],
  ['Math.random = () => 1', 'Math.random() === 1'],
  ['Array.prototype.last = 1', '[].last === 1'],
  ['Object.getPrototypeOf([].values()).extra = 1', '[].values().extra === 1'],
  ['delete String.prototype.at', "!''.at"],
  ["Reflect.defineProperty(Symbol, 'observable', { value: 1 })", 'Symbol.observable === 1'],
  ['Object.defineProperties(Map.prototype, { size: { get: () => 7 } })', 'new Map().size === 7'],
  ['Error.stackTraceLimit = 0', 'Error.stackTraceLimit === 0'],
  ['console.log = 1', 'console.log === 1'],
  ["process.env.MODE = 'x'", "process.env.MODE === 'x'"],
  ['Buffer.prototype.extra = 1', "Buffer.from('').extra === 1"],
  ['EventEmitter.defaultMaxListeners = 1', 'new EventEmitter().getMaxListeners() === 1'],
  ['fs.readFile = 1', 'fs.readFile === 1'],
]

describe('a change stays with its node', () => {
  const methods = CHANGES.map(
    ([change, probe], i) => `
      probe${i}: () => ${probe},
      async change${i}() {
        const before = ${probe};
        ${change}
        return { before, elsewhere: await call('other', 'probe${i}'), after: ${probe} }
      }`,
  )
  const program = `
    import EventEmitter from 'node:events'
    import fs from 'node:fs'
    let counter = 0
    export const main = ({ call }) => ({ ${methods.join(',')} })
    export const other = main`
  const sandbox = new Sandbox(writeProgram({ 'main.mjs': program }))

  test.each(CHANGES.map(([change], i) => [change, i]))('%s', (_, i) => {
    const run = () => runMethod(sandbox, `change${i}`, ['main', 'other']).value
    expect([run(), run()]).toEqual(Array(2).fill({ before: false, elsewhere: false, after: true }))
  })
})

test('an irreversible change fails this run and every later one', () => {
  const file = writeProgram({ 'main.mjs': 'export const main = () => ({ go() { Object.freeze(Math) }, idle() {} })' })
  const sandbox = new Sandbox(file)
  for (const method of ['go', 'idle']) expect(() => runMethod(sandbox, method)).toThrow('the program froze Math')
  expect(runMethod(new Sandbox(file, { sharedModules: true }), 'go')).toMatchObject({ uncaught: undefined })
})

test('shared modules load once, without using the random stream of the first node', () => {
  const program = `
    const salt = Math.random()
    let count = 0
    export const main = () => ({ draw: () => [salt, Math.random()], count: () => ++count })`
  const sandbox = new Sandbox(writeProgram({ 'main.mjs': program }), { sharedModules: true })
  expect(runMethod(sandbox, 'draw').value).toEqual(runMethod(sandbox, 'draw').value)
  expect([runMethod(sandbox, 'count').value, runMethod(sandbox, 'count').value]).toEqual([1, 2])
})
