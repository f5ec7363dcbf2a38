/** Loads a user's TypeScript file and finds the suites that it exports. */

import { resolve } from 'node:path'
import { inspect } from 'node:util'
import { shownNames } from '../../kernel/base/index.js'
import { installGuards } from '../../kernel/guards/index.js'
import type { MachineSuite, Suite } from '../../properties/index.js'
import { suiteOf } from '../../properties/internal.js'
import { currentHost } from '../host/index.js'
import { UsageError } from '../platform/errors.js'
import { stackOf } from '../platform/stack.js'
import { logVerbose } from '../platform/verbose.js'

const loaded = new Map<string, number>()

/** Returns the wall-clock time of a file's first import, comparable with `mtimeMs`; 0 if it was never imported. */
export const loadedAt = (file: string | null): number => (file === null ? 0 : (loaded.get(resolve(file)) ?? 0))

/** Returns a file's exports. Throws `UsageError` if the file is missing, does not compile, or throws. */
export async function importFile(file: string, what: string): Promise<Record<string, unknown>> {
  const path = resolve(file)
  const { files } = currentHost()
  const found = files.kindOf(path)
  if (found !== 'file')
    throw new UsageError(`expected ${what}, got ${file}: ${found ? 'it is not a file' : 'there is no such file'}`)
  await files.startLoader()
  const start = performance.now()
  if (!loaded.has(path)) loaded.set(path, Date.now())
  try {
    const exported = await files.import(path)
    logVerbose(
      () =>
        `loaded ${path} in ${Math.round(performance.now() - start)} ms: exports ${Object.keys(exported).join(', ')}`,
    )
    return exported
  } catch (error) {
    logVerbose(() => `could not load ${path}: ${stackOf(error)}`)
    // Such as a missing program: nothing is wrong with the file. It may use its own copy of the class.
    if (error instanceof Error && error.name === 'UsageError')
      throw new UsageError(`${file}: ${error.message}`, { cause: error })
    throw new UsageError(`${file} cannot be loaded: ${await describeLoadError(error, path)}`, { cause: error })
  }
}

export function loadExports(file: string): Promise<Record<string, unknown>> {
  // Install the hooks first: a top-level alias such as `const { random } = Math` would otherwise bypass them.
  installGuards()
  return importFile(file, 'a model file')
}

/** Returns the suites by export name, with machines wrapped as protocols. Throws `UsageError` if there are none. */
export async function loadSuites(file: string): Promise<Map<string, Suite>> {
  const exported = await loadExports(file)
  const suites = suitesAmong(exported)
  if (suites.size === 0)
    throw new UsageError(
      `expected ${file} to export a suite, got ${Object.keys(exported).length === 0 ? 'no exports' : shownNames(Object.keys(exported))} (write: export const name = suite(protocol, [properties]))`,
    )
  return suites
}

/** Returns a suite as it is and a machine suite as a protocol suite; undefined for any other value. */
export function asSuite(value: unknown): Suite | undefined {
  if (isMachineSuite(value)) return suiteOf(value)
  return isSuite(value) ? value : undefined
}

function suitesAmong(exported: Record<string, unknown>): Map<string, Suite> {
  const found = Object.entries(exported).map(([name, value]) => [name, asSuite(value)] as const)
  return new Map(found.flatMap(([name, suite]) => (suite === undefined ? [] : [[name, suite] as const])))
}

/** Summarises the parts of a file's suites that planning depends on, to detect an outdated import. */
export async function loadSignature(file: string): Promise<string> {
  const suites = [...suitesAmong(await loadExports(file))].map(
    ([key, { protocol, properties, variants, exhaustive }]) => [
      [key, protocol.name, protocol.variant, protocol.definition.configs, exhaustive],
      protocol.definition.runtime?.sourceDigest,
      properties.map(({ name, kind, only, refuted }) => [name, kind, only, refuted]),
      variants.map((bug) => [bug.protocol.variant, bug.caughtBy, bug.config, bug.exhaustive]),
    ],
  )
  return inspect(suites, { depth: null, maxArrayLength: null })
}

/** Checks the shape rather than the class, because the file may use its own copy of Faultline. */
function isSuite(value: unknown): value is Suite {
  if (typeof value !== 'object' || value === null) return false
  const { protocol, properties, variants } = value as Partial<Suite>
  const hasConfigs = typeof protocol?.definition?.configs === 'object'
  return hasConfigs && Array.isArray(properties) && Array.isArray(variants)
}

function isMachineSuite(value: unknown): value is MachineSuite {
  if (typeof value !== 'object' || value === null) return false
  const { machine, properties } = value as Partial<MachineSuite>
  return typeof machine?.definition?.configs === 'object' && Array.isArray(properties)
}

/** Node's message for `import`, and for `require`. */
const MISSING_PACKAGE = /^Cannot find (package '|module '[@\w][^:]*?')/

async function describeLoadError(error: unknown, path: string): Promise<string> {
  if (!(error instanceof Error)) return String(error)
  const location = await currentHost().files.locateError(error, path)
  // A compiler error already has the file, line and column in its message.
  const where = error.name === 'CompileError' || location === undefined ? '' : `\n  ${location.trim()}`
  const hint = MISSING_PACKAGE.test(error.message)
    ? ' (install it beside the file; faultline and immutable need not be installed)'
    : ''
  const name = ['Error', 'CompileError', 'ModelError'].includes(error.name) ? '' : `${error.name}: `
  return `${name}${error.message.replace(/\nRequire stack:\n- (.*)[\s\S]*/, ' imported from $1')}${hint}${where}`
}
