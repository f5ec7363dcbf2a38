/** Loads a user's TypeScript file and finds the suites that it exports. */

import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inspect } from 'node:util'
import type { BuildFailure } from 'esbuild'
import { shownNames } from '../../kernel/base/index.js'
import type { MachineSuite, Suite } from '../../properties/index.js'
import { suiteOf } from '../../properties/internal.js'
import { UsageError } from '../platform/errors.js'
import { OWN_FOLDER } from '../platform/package-paths.js'
import { stackOf } from '../platform/stack.js'
import { logVerbose } from '../platform/verbose.js'

let loader: Promise<typeof import('./compiler/register.js')> | undefined

/** Registers the loader on first use, because most commands and workers load no file. A worker may call it early. */
export function startLoader(): Promise<typeof import('./compiler/register.js')> {
  loader ??= import('./compiler/register.js').then((module) => {
    module.registerLoader()
    return module
  })
  return loader
}

const loaded = new Map<string, number>()

/** Returns the wall-clock time of a file's first import, comparable with `mtimeMs`; 0 if it was never imported. */
export const loadedAt = (file: string | null): number => (file === null ? 0 : (loaded.get(resolve(file)) ?? 0))

/** Returns a file's exports. Throws `UsageError` if the file is missing, does not compile, or throws. */
export async function importFile(file: string, what: string): Promise<Record<string, unknown>> {
  const path = resolve(file)
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found?.isFile())
    throw new UsageError(`expected ${what}, got ${file}: ${found ? 'it is not a file' : 'there is no such file'}`)
  const { importSource } = await startLoader()
  const start = performance.now()
  if (!loaded.has(path)) loaded.set(path, Date.now())
  try {
    const exported = await rejectIfStuck(importSource(path))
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

export const loadExports = (file: string): Promise<Record<string, unknown>> => importFile(file, 'a model file')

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

/**
 * Rejects if the event loop drains first. Node would otherwise exit silently on a top-level `await` that never settles.
 */
function rejectIfStuck<T>(loading: Promise<T>): Promise<T> {
  return new Promise((settle, reject) => {
    const onIdle = () => reject(new Error('its top-level await never ends'))
    process.once('beforeExit', onIdle)
    loading.then(settle, reject).finally(() => process.off('beforeExit', onIdle))
  })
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
  const ownFolder = fileURLToPath(OWN_FOLDER)
  // A compiler error already has the file, line and column in its message.
  const location =
    error.stack
      ?.split('\n')
      .find((line) => /\.[cm]?[jt]sx?[:?]/.test(line) && !line.includes('node_modules') && !line.includes(ownFolder)) ??
    (error instanceof SyntaxError ? await syntaxErrorIn(path) : undefined)
  const where = error.name === 'CompileError' || location === undefined ? '' : `\n  ${location.trim()}`
  const hint = MISSING_PACKAGE.test(error.message)
    ? ' (install it beside the file; faultline and immutable need not be installed)'
    : ''
  const name = ['Error', 'CompileError', 'ModelError'].includes(error.name) ? '' : `${error.name}: `
  return `${name}${error.message.replace(/\nRequire stack:\n- (.*)[\s\S]*/, ' imported from $1')}${hint}${where}`
}

/** Locates a syntax error in the file or its imports with esbuild, because Node reports no position. */
async function syntaxErrorIn(path: string): Promise<string | undefined> {
  const { build } = await import('esbuild')
  const options = { bundle: true, packages: 'external', platform: 'node', write: false, logLevel: 'silent' } as const
  try {
    await build({ ...options, entryPoints: [path] })
    return undefined
  } catch (error) {
    const { errors = [] } = error as Partial<BuildFailure>
    const found = errors.find(({ location }) => location !== null)?.location
    return found ? `at ${resolve(found.file)}:${found.line}:${found.column + 1}` : undefined
  }
}
