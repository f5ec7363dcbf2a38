/** Loads a user's TypeScript file and finds the suites that it exports. */

import { resolve } from 'node:path'
import { inspect } from 'node:util'
import { onReload, preventReload, shownNames, stringifyThrown } from '../../kernel/base/index.js'
import { rememberEnvironment } from '../../kernel/base/secrets/index.js'
import { formatWarning, installGuards, type ModelWarning } from '../../kernel/guards/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { currentHost } from '../host/index.js'
import { currentEnvironment } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { relativeTo } from '../platform/file-names.js'
import { faultlineCommand } from '../platform/shell-command.js'
import { stackOf } from '../platform/stack.js'
import { logVerbose } from '../platform/verbose.js'
import { type LoadRecord, recordLoad } from './declarations.js'
import { type ExportedModel, type ExportPath, findExportedSuites } from './exported-suites.js'
import { findLoadWarnings } from './unchecked.js'

const loaded = new Map<string, number>()
onReload(() => loaded.clear())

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
    const exported = await files.import(path).finally(rememberEnvironment)
    logVerbose(
      () =>
        `loaded ${path} in ${Math.round(performance.now() - start)} ms: exports ${Object.keys(exported).join(', ')}`,
    )
    return exported
  } catch (error) {
    logVerbose(() => `could not load ${path}: ${stackOf(error)}`)
    // Such as a missing program: nothing is wrong with the file. It may use its own copy of the class.
    if (error instanceof Error && error.name === 'UsageError' && !('code' in error))
      throw new UsageError(`${file}: ${error.message}`, { cause: error })
    throw new UsageError(`${file} cannot be loaded: ${await describeLoadError(error, path)}`, { cause: error })
  }
}

interface LoadedModel extends ExportedModel {
  /** Those of all exports. */
  readonly names: readonly string[]
}

interface ModelFile {
  readonly record: LoadRecord
  /** Present once the file has loaded. A thread evaluates a file only once, so its exports are searched only once. */
  model?: LoadedModel
  warnings?: readonly ModelWarning[]
}

const loadedModels = new Map<string, ModelFile>()
onReload(() => {
  const suites = [...loadedModels.values()].flatMap(({ model }) => [...(model?.suites.values() ?? [])])
  // Real code has servers, child processes and bundles, which end only with the thread.
  if (suites.some(({ protocol }) => protocol.definition.runtime !== undefined)) preventReload()
  loadedModels.clear()
})

async function loadModel(file: string): Promise<LoadedModel> {
  // Install the hooks first: a top-level alias such as `const { random } = Math` would otherwise bypass them.
  installGuards()
  const known = loadedModels.getOrInsertComputed(resolve(file), () => ({ record: { declared: [] } }))
  if (known.model !== undefined) return known.model
  const exported = await recordLoad(known.record, () => importFile(file, 'a model file'))
  known.model ??= { ...findExportedSuites(exported), names: Object.keys(exported) }
  return known.model
}

/** Like `loadSuites`. If the file exports no suite, each model that it exports stands for one without properties. */
export async function loadRunnableSuites(file: string): Promise<Map<string, Suite>> {
  const { suites, hasOnlyModels } = await loadModel(file)
  return hasOnlyModels ? suites : loadSuites(file)
}

/** Returns the suites by name, with machines wrapped as protocols. Throws `UsageError` if there are none. */
export async function loadSuites(file: string): Promise<Map<string, Suite>> {
  const { suites, names, hasOnlyModels } = await loadModel(file)
  if (suites.size > 0 && !hasOnlyModels) return suites
  const problem = `expected ${file} to export a suite, got ${names.length === 0 ? 'no exports' : shownNames(names)} (write: export const name = suite(protocol, [properties]))`
  const hint = hasOnlyModels
    ? [`to see what the model does: ${faultlineCommand('run', relativeTo('.', resolve(file))!)}`]
    : []
  throw new UsageError([problem, ...hint, ...loadWarnings(file).map(formatWarning)].join('\n'))
}

/** Returns the way from the exports of a loaded file to one of its suites. */
export const exportPathOf = (file: string, suite: string): ExportPath =>
  loadedModels.get(resolve(file))?.model?.paths.get(suite) ?? [suite]

/**
 * Returns the warnings about what a loaded file declares in vain. Call it once all files of a command are loaded: one
 * may use the declarations of another.
 */
export function loadWarnings(file: string | null): readonly ModelWarning[] {
  const known = file === null || currentEnvironment().inMemory ? undefined : loadedModels.get(resolve(file))
  if (known?.model === undefined) return []
  known.warnings ??= findLoadWarnings(resolve(file!), known.record, known.model)
  return known.warnings
}

/** Summarises the parts of a file's suites that planning depends on, to detect an outdated import. */
export async function loadSignature(file: string): Promise<string> {
  const suites = [...(await loadModel(file)).suites].map(([key, { protocol, properties, variants, exhaustive }]) => [
    [key, protocol.name, protocol.variant, protocol.definition.configs, exhaustive],
    protocol.definition.runtime?.sourceDigest,
    properties.map(({ name, kind, only, refuted }) => [name, kind, only, refuted]),
    variants.map((bug) => [bug.protocol.variant, bug.caughtBy, bug.config, bug.exhaustive]),
  ])
  return inspect(suites, { depth: null, maxArrayLength: null })
}

/** Node's message for `import`, and for `require`. */
const MISSING_PACKAGE = /^Cannot find (package '|module '[@\w][^:]*?')/

async function describeLoadError(error: unknown, path: string): Promise<string> {
  if (!(error instanceof Error)) return stringifyThrown(error)
  const location = await currentHost().files.locateError(error, path)
  // A compiler error already has the file, line and column in its message.
  const where =
    error.name === 'CompileError' || location === undefined || location.includes(error.message)
      ? ''
      : `\n  ${location.trim()}`
  const hint = MISSING_PACKAGE.test(error.message)
    ? ' (install it beside the file; faultline and immutable need not be installed)'
    : ''
  const name = ['Error', 'CompileError', 'ModelError', 'UsageError'].includes(error.name) ? '' : `${error.name}: `
  return `${name}${error.message.replace(/\nRequire stack:\n- (.*)[\s\S]*/, ' imported from $1')}${hint}${where}`
}
