/** Compares every export of every built-in module with real Node: it has Node's value, or its use is refused. */
import { builtinModules, createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { SandboxError } from '../../simulation/sandbox/errors.js'
import { Sandbox } from '../../simulation/sandbox/sandbox.js'
import { useProgramFolders } from './sandbox-driver.js'

const require = createRequire(import.meta.url)
const writeProgram = useProgramFolders()

/** The same text for equal data in both realms. Of any other value, only the type counts. */
function fingerprint(value: unknown) {
  if (typeof value !== 'object' || value === null)
    return typeof value === 'function' ? 'function' : `${typeof value} ${String(value)}`
  const isData = (each: unknown): boolean =>
    typeof each === 'object' && each !== null ? Object.values(each).every(isData) : typeof each !== 'function'
  const prototype = Object.getPrototypeOf(value)
  const isPlain = Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null
  const hasFunctions = !isPlain || Object.values(value).some((each) => typeof each === 'function')
  return hasFunctions || !isData(value) ? 'object' : JSON.stringify(value)
}

const sandbox = new Sandbox(
  writeProgram({
    'main.js': `${fingerprint}
      const load = process.getBuiltinModule
      export const main = () => ({
        read: (module, key) => fingerprint(load(module)[key]),
        type: (module, key) => typeof load(module)[key],
        keys: (module) => Object.keys(load(module)),
      })`,
  }),
)

function invoke(method: string, ...args: string[]) {
  const inputs = [
    { kind: 'start', role: 'main', self: 'main', nodes: {}, life: 0, config: {}, disk: {} },
    { kind: 'invoke', id: 1, method, args },
  ]
  try {
    const outputs = sandbox.run(
      sandbox.create(),
      inputs.map((input) => JSON.stringify(input)),
    )
    const { result } = JSON.parse(outputs[1]!).completions[0]
    return result.value ?? result
  } catch (error) {
    if (error instanceof SandboxError && error.message.includes('is not simulated')) return 'refused'
    throw error
  }
}

/** The values that describe the simulated machine and process, and so differ from the host's. */
const SIMULATED =
  /^(process\.(arch|argv0?|config|env|execArgv|execPath|features|platform|p?pid|sourceMapsEnabled|title)|module\.globalPaths|worker_threads\..*)$/
/** Members that exist only because of how the test's process was started. */
const OF_TEST_PROCESS = /^process\.(channel|connected|disconnect|emit|mainModule|send|noProcessWarnings)$/
const UNINSPECTED = /^(_|node:|domain|inspector|repl|trace_events|wasi)/

test.each(builtinModules.filter((name) => !UNINSPECTED.test(name)))('%s', (name) => {
  const real = require(`node:${name}`)
  const keys = Object.keys(real).filter((key) => !key.startsWith('_') && !OF_TEST_PROCESS.test(`${name}.${key}`))
  const wrong = keys.flatMap((key) => {
    const path = `${name}.${key}`
    const isObject = typeof real[key] === 'object' && real[key] !== null
    const comparesType = SIMULATED.test(path) || (isObject && fingerprint(real[key]) === 'object')
    const actual = invoke(comparesType ? 'type' : 'read', name, key)
    const expected = comparesType ? typeof real[key] : fingerprint(real[key])
    // Packages read constants and pass functions around while they load.
    const mayBeRefused = typeof real[key] !== 'function' && !/^([A-Z_\d]+|constants)$/.test(key)
    return actual === expected || (mayBeRefused && actual === 'refused') ? [] : [{ path, actual, expected }]
  })
  expect(wrong).toEqual([])
  expect(invoke('type', name, 'noSuchMember')).toBe('undefined')
  if (name !== 'process') expect(invoke('keys', name)).toEqual(expect.arrayContaining(keys))
  expect(invoke('keys', name).filter((key: string) => !(key in real))).toEqual([])
})

test.each([
  ['repl', 'REPL_MODE_STRICT'],
  ['domain', 'create'],
  ['inspector', 'url'],
  ['_http_common', 'methods'],
])('reading %s.%s is refused', (name, key) => {
  expect(invoke('type', name, key)).toBe('refused')
})
