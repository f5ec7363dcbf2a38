/**
 * Node's module hooks for a user's files, which may be anywhere on disk. An import of `faultline`, `immutable` or
 * `fast-check` that does not resolve falls back to Faultline's own copy.
 */

import { readFileSync } from 'node:fs'
import type {
  LoadFnOutput,
  LoadHookContext,
  RegisterHooksOptions,
  ResolveFnOutput,
  ResolveHookContext,
  ResolveHookSync,
} from 'node:module'
import { dirname, isAbsolute } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { onReload } from '../../kernel/base/index.js'
import { PACKAGE } from '../platform/package-paths.js'
import { isNativeScript, moduleFacade, toCommonJs } from './commonjs.js'
import { transformCode } from './esbuild.js'
import { imageFacade } from './image-facade.js'
import { isCompiled, ModuleGraph, packageTypeOf } from './module-graph.js'
import { isProjectFile, TYPESCRIPT_FILE } from './paths.js'
import { urlOfDependency } from './reloadable-modules.js'
import { PROVIDED_PACKAGES, resolveLocal } from './resolve.js'

type Context = Partial<ResolveHookContext>

export const threadGraph = new ModuleGraph(true)
onReload(() => threadGraph.clear())

/** The hooks for `module.registerHooks`. They also see `require`. */
export const moduleHooks: RegisterHooksOptions = {
  resolve(specifier, context, next) {
    const found = isImport(context) ? resolveImport(specifier, context, next) : next(specifier, context)
    const url = urlOfDependency(found.url, specifier, pathOf(context.parentURL))
    return isImport(context) ? { ...found, url } : found
  },
  load: (url, context, next) => (isImport(context) ? loadSource(url, context) : loadForDeno(url)) ?? next(url, context),
}

const isImport = ({ conditions = [] }: Context): boolean => [...conditions].includes('import')

const pathOf = (url: string | undefined): string | undefined =>
  url?.startsWith('file:') ? fileURLToPath(url) : undefined

function resolveImport(specifier: string, context: Context, next: Parameters<ResolveHookSync>[2]): ResolveFnOutput {
  try {
    return resolveSource(specifier, context) ?? next(specifier, context)
  } catch (error) {
    return next(...fallback(specifier, context, context.parentURL, error))
  }
}

function resolveSource(specifier: string, { parentURL }: Context): ResolveFnOutput | undefined {
  const importer = pathOf(parentURL)
  const file = importer && resolveLocal(pathOf(specifier) ?? specifier, importer)
  const query = specifier.startsWith('file:') ? new URL(specifier).search : ''
  return file ? { url: pathToFileURL(file).href + query, shortCircuit: true } : undefined
}

/** Returns what to resolve instead of an import that failed. Rethrows `error` if there is nothing. */
function fallback(
  specifier: string,
  context: Context,
  parentURL: string | undefined,
  error: unknown,
): [string, Context] {
  if (PROVIDED_PACKAGES.test(specifier)) return [specifier, { ...context, parentURL: PACKAGE.href }]
  const importer = pathOf(parentURL)
  // TypeScript also accepts a file of a package without its extension, as `require` does.
  const isSource = importer !== undefined && (isProjectFile(importer) || TYPESCRIPT_FILE.test(importer))
  const file = isSource ? threadGraph.resolve(specifier, importer) : undefined
  if (file === undefined || !isAbsolute(file)) throw error
  return [pathToFileURL(file).href, context]
}

function loadSource(url: string, { importAttributes }: LoadHookContext): LoadFnOutput | undefined {
  if ('deno' in process.versions && importAttributes?.type === 'json') return loadForDeno(url)
  const file = pathOf(url)
  const source = file === undefined ? undefined : moduleSource(file, importAttributes?.type)
  return source === undefined ? undefined : { format: 'module', source, shortCircuit: true }
}

/** Once there is a hook, Deno's `require` ignores the extensions, and runs whatever the hook returns as JavaScript. */
function loadForDeno(url: string): LoadFnOutput | undefined {
  const file = 'deno' in process.versions ? pathOf(url) : undefined
  if (file?.endsWith('.json')) return { format: 'json', source: readFileSync(file, 'utf8'), shortCircuit: true }
  if (file === undefined || !isCompiled(file) || isNativeScript(file, threadGraph)) return undefined
  return { format: 'commonjs', source: toCommonJs(file, threadGraph.compiled(file)), shortCircuit: true }
}

function moduleSource(file: string, type: string | undefined): string | undefined {
  const facade = imageFacade(file)
  if (facade !== undefined) return facade
  const isNativeJson = type === 'json' && !isProjectFile(file)
  if (file.endsWith('.json')) return isNativeJson ? undefined : jsonModule(file)
  if (!isCompiled(file) || isNativeScript(file, threadGraph)) return undefined
  if (!threadGraph.isModule(file)) return moduleFacade(file, threadGraph)
  const code = threadGraph.withoutTypeExports(file)
  const usesCommonJs = /\b(__dirname|__filename|require|module)\b/.test(code)
  return usesCommonJs && packageTypeOf(file) !== 'module' ? withCommonJsVariables(code, file) : code
}

/** A file of a CommonJS package keeps these variables even if it has to load as an ES module. */
function withCommonJsVariables(code: string, file: string): string {
  const banner = `import { createRequire as __createRequire } from 'node:module'; const __commonRequire = __createRequire(import.meta.url), __commonModule = {};`
  const [__filename, __dirname] = [JSON.stringify(file), JSON.stringify(dirname(file))]
  const define = { __filename, __dirname, require: '__commonRequire', module: '__commonModule' }
  return transformCode(code, file, { banner, define })
}

/** TypeScript needs no import attribute, and offers each key as a named export. */
function jsonModule(file: string): string {
  const text = readFileSync(file, 'utf8').trim()
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    throw new SyntaxError(`${file}: ${(error as Error).message}`)
  }
  const keys = Array.isArray(value) ? [] : Object.keys(Object(value)).filter((key) => key !== 'default')
  return [
    `const value = JSON.parse(${JSON.stringify(text)}); export default value`,
    ...keys
      .map((key) => JSON.stringify(key))
      .map((key, i) => `const key${i} = value[${key}]; export { key${i} as ${key} }`),
  ].join('\n')
}
