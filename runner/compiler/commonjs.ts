/** Lets `require` load a project's sources, and lets ES modules import those that load as CommonJS. */

import { readFileSync } from 'node:fs'
import Module, { createRequire } from 'node:module'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isModuleNamespaceObject } from 'node:util/types'
import { onReload } from '../../kernel/base/index.js'
import { expectNodeInternals } from '../platform/node-internals.js'
import { PACKAGE } from '../platform/package-paths.js'
import { transformCode } from './esbuild.js'
import { imageExports } from './image-facade.js'
import { type CompiledModule, isCompiled, type ModuleGraph, packageTypeOf } from './module-graph.js'
import { TYPESCRIPT_FILE } from './paths.js'
import { entryFileOf, findSourceOfMissing, PROVIDED_PACKAGES, recordImport, resolveLocal } from './resolve.js'

export type ModuleExports = Record<string, unknown>

/** The parts of Node's CommonJS loader that compilers customarily patch. */
interface CommonJsModule {
  readonly filename?: string
  exports: unknown
  require: (specifier: string) => unknown
  _compile: (code: string, file: string, format?: string) => void
}
interface CommonJsLoader {
  _resolveFilename: (request: string, parent: CommonJsModule | undefined, ...rest: readonly unknown[]) => string
  readonly _extensions: Record<string, (module: CommonJsModule, file: string) => void>
}

/** Generated code reaches the runtime through a global, because hooks may run in another thread. */
const RUNTIME_KEY = 'faultline.commonjs'
const RUNTIME = `globalThis[Symbol.for('${RUNTIME_KEY}')]`

const bindingUpdates: (() => void)[] = []
onReload(() => bindingUpdates.splice(0))
const runtime = {
  /** Loads a file for an ES module, and calls `bind` again whenever an exported variable may have changed. */
  load(file: string, entry: string, bind: (exports: unknown) => void): void {
    recordImport(file, entry)
    const exports: unknown = createRequire(file)(file)
    bindingUpdates.push(() => bind(exports))
    bind(exports)
  },
  assigned<T>(value: T): T {
    for (const update of bindingUpdates) update()
    return value
  },
}

export function installRequireHooks(graph: ModuleGraph): void {
  const global = globalThis as Record<symbol, unknown>
  global[Symbol.for(RUNTIME_KEY)] ??= runtime
  const loader = Module as unknown as CommonJsLoader
  expectNodeInternals('load a model file', {
    'Module._resolveFilename': typeof loader._resolveFilename === 'function',
    'Module._extensions': typeof loader._extensions?.['.js'] === 'function',
    'Module.prototype._compile': '_compile' in Module.prototype,
  })
  const resolveFilename = loader._resolveFilename.bind(loader)
  loader._resolveFilename = (request, parent, ...rest) => {
    // The option `paths` of `require.resolve` replaces the importer.
    const importer = (rest[1] as { paths?: unknown } | undefined)?.paths ? undefined : parent?.filename
    try {
      return (importer && resolveLocal(request, importer)) || resolveFilename(request, parent, ...rest)
    } catch (error) {
      const ownFile = fileURLToPath(PACKAGE)
      if (PROVIDED_PACKAGES.test(request) && importer !== ownFile) return createRequire(ownFile).resolve(request)
      const source = importer && findSourceOfMissing(error, importer)
      if (!source) throw error
      return source
    }
  }
  const loadJavaScript = loader._extensions['.js']!
  const load = (module: CommonJsModule, file: string): void => {
    const inImage = imageExports(file)
    if (inImage !== undefined) {
      module.exports = inImage
      return
    }
    if (!isCompiled(file) || isNativeScript(file, graph)) {
      loadJavaScript(module, file)
      return
    }
    const compiled = graph.compiled(file)
    const requireUnchecked = module.require.bind(module)
    module.require = (specifier) => linkImports(requireUnchecked(specifier), specifier, file, graph)
    module._compile(toCommonJs(file, compiled), file, 'commonjs')
  }
  loader._extensions['.js'] = load
  // Not enumerable, so that Node does not try these extensions for the imports of installed packages.
  for (const extension of ['.ts', '.tsx', '.cts', '.mts', '.jsx'])
    Object.defineProperty(loader._extensions, extension, { value: load, writable: true, configurable: true })
}

/** Whether a `.js` file is written in the format that its package declares, so that Node loads it as it is. */
export function isNativeScript(file: string, graph: ModuleGraph): boolean {
  if (!file.endsWith('.js')) return false
  if (packageTypeOf(file) === 'module' || !/\b(import|export|await)\b/.test(readFileSync(file, 'utf8'))) return true
  const { hasModuleSyntax, isModuleOnly } = graph.compiled(file)
  return !hasModuleSyntax && !isModuleOnly
}

/** In esbuild's helper `__export`. */
const EXPORT_GETTER = /(?<=__defProp\d*\(target\d*, name\d*, \{ get: )all\d*\[name\d*\]/

export function toCommonJs(file: string, { code, exportAssignments }: CompiledModule): string {
  const insertions = exportAssignments
    .flatMap(({ start, end }) => [
      { at: start, text: `${RUNTIME}.assigned(` },
      { at: end, text: ')' },
    ])
    .sort((a, b) => b.at - a.at)
  const instrumented = insertions.reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code)
  const converted = transformCode(instrumented, file, {
    format: 'cjs',
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(file).href) },
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
  })
  // In an import cycle, tsc's exports are `undefined` until they are initialised, whereas esbuild's getters throw.
  return converted.replace(EXPORT_GETTER, '((read) => () => { try { return read() } catch {} })($&)')
}

const hasEsExports = (exports: unknown): exports is ModuleExports =>
  isModuleNamespaceObject(exports) || (exports as ModuleExports | undefined)?.__esModule === true

/**
 * Rejects the import of a missing name, as an ES module does: it would otherwise be `undefined`, and a comparison with it
 * silently false. The default import of a package that has no default export is the package, as in Node and Vitest.
 */
function linkImports(exports: unknown, specifier: string, file: string, graph: ModuleGraph): unknown {
  const imports = graph.compiled(file).imports.filter(({ from }) => from === specifier)
  if (imports.length === 0 || !hasEsExports(exports)) return exports
  const missing = imports.filter(({ name, reexports }) => reexports.length === 0 && !(name in exports))
  if (missing.length === 0) return exports
  const target = graph.resolve(specifier, file)
  const isSource = target !== undefined && isCompiled(target)
  if (!isSource && !isModuleNamespaceObject(exports) && !PROVIDED_PACKAGES.test(specifier))
    return missing.some(({ name }) => name === 'default') ? withDefault(exports) : exports
  // In an import cycle, `export *` may not have run yet.
  if (isSource && createRequire(file).cache[target]?.loaded === false) return exports
  if (!isSource && !isModuleNamespaceObject(exports) && missing.every(({ name }) => name === 'default'))
    return withDefault(exports)
  const lacks = TYPESCRIPT_FILE.test(target ?? '') ? 'a value' : 'an export'
  throw new SyntaxError(`The requested module '${specifier}' does not provide ${lacks} named '${missing[0]!.name}'`)
}

const withDefault = (exports: ModuleExports): ModuleExports =>
  Object.create(null, { ...Object.getOwnPropertyDescriptors(exports), default: { value: exports, enumerable: true } })

/** Loads an entry file, and returns its exports in the shape and order of a module namespace. */
export function requireEntry(file: string): ModuleExports {
  const exports: unknown = createRequire(file)(file)
  const all = hasEsExports(exports) ? exports : { ...(exports as object), default: exports }
  return Object.fromEntries(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Returns an ES module that exports what a CommonJS file exports, and keeps exported variables up to date. */
export function moduleFacade(file: string, graph: ModuleGraph): string {
  const { ownExports, imports, starExports, assignsExports } = graph.compiled(file)
  const names = [...new Set([...ownExports, ...imports.flatMap(({ reexports }) => reexports.map(({ name }) => name))])]
  const quote = JSON.stringify
  const value = (name: string) =>
    name === 'default' && assignsExports ? 'exports?.__esModule ? exports.default : exports' : `exports[${quote(name)}]`
  return [
    // Node cannot `require` an ES module that is still being imported.
    ...graph.faultlineImports(file).map((specifier) => `import ${quote(specifier)}`),
    ...starExports.map((specifier) => `export * from ${quote(specifier)}`),
    ...names.map((name, i) => `let export${i}; export { export${i} as ${quote(name)} }`),
    `${RUNTIME}.load(${quote(file)}, ${quote(entryFileOf(file))}, (exports) => {`,
    ...names.map((name, i) => `  export${i} = ${value(name)}`),
    '})',
  ].join('\n')
}
