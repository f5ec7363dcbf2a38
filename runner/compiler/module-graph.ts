/** Compiles files on demand, and answers the questions that depend on what a file imports. */
import { createRequire, isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { findInAncestors } from '../platform/file-status.js'
import { compileFile, hasLegacyDefaults } from './compile.js'
import { isAsyncPackage } from './esbuild.js'
import { isProjectFile, readJsonObject, SOURCE_FILE, TYPESCRIPT_FILE } from './paths.js'
import { findSourceOfMissing, PROVIDED_PACKAGES, resolveLocal } from './resolve.js'
import { type ModuleSyntax, readSyntax, type TextRange } from './syntax.js'
import { findTsconfig } from './tsconfig.js'

export interface CompiledModule extends ModuleSyntax {
  readonly code: string
}

/** Whether the loader compiles a file. Installed JavaScript, and `.mjs` and `.cjs` files, are left to Node. */
export const isCompiled = (file: string): boolean =>
  TYPESCRIPT_FILE.test(file) || file.endsWith('.jsx') || (file.endsWith('.js') && isProjectFile(file))

export function packageTypeOf(file: string): 'module' | 'commonjs' | undefined {
  const explicit = /\.([cm])[jt]s$/.exec(file)?.[1]
  if (explicit !== undefined) return explicit === 'm' ? 'module' : 'commonjs'
  const manifest = findInAncestors(dirname(file), 'package.json')
  return manifest === undefined
    ? undefined
    : readJsonObject<{ type?: string }>(manifest).type === 'module'
      ? 'module'
      : 'commonjs'
}

/** Whether the project's own tools turn the file's imports into calls of `require`. */
function isBuiltAsCommonJs(file: string): boolean {
  const type = packageTypeOf(file)
  const config = findTsconfig(file)
  if (type === 'module' || config === undefined) return type === 'commonjs'
  const { module, target = 'es5' } = config.options
  if (module !== undefined) return !/^(es|preserve)/i.test(module)
  return type === 'commonjs' || (/^es[35]$/i.test(target) && hasLegacyDefaults(config))
}

export class ModuleGraph {
  readonly #modules = new Map<string, CompiledModule>()
  readonly #isModule = new Map<string, boolean>()
  readonly #resolved = new Map<string, string | undefined>()

  constructor(private readonly keepNames: boolean) {}

  clear(): void {
    for (const cache of [this.#modules, this.#isModule, this.#resolved]) cache.clear()
  }

  /** Throws `CompileError`. */
  compiled(file: string): CompiledModule {
    if (!this.#modules.has(file)) {
      const code = compileFile(file, this.keepNames)
      const syntax = readSyntax(code)
      this.#modules.set(file, { code: syntax.redundantNames.reduce(blank, code), ...syntax })
    }
    return this.#modules.get(file)!
  }

  /** Returns the file that `require` would load, or `undefined` if there is none. */
  resolve(specifier: string, importer: string): string | undefined {
    const key = `${importer}\0${specifier}`
    if (!this.#resolved.has(key))
      this.#resolved.set(key, resolveLocal(specifier, importer) ?? resolveWithNode(specifier, importer))
    return this.#resolved.get(key)
  }

  /**
   * Whether a file loads as an ES module. In a CommonJS package it does only if it cannot load otherwise: because it uses
   * `import.meta` or top-level `await`, or imports something that `require` cannot load.
   */
  isModule(file: string): boolean {
    const known = this.#isModule.get(file)
    if (known !== undefined) return known
    const reached = new Set([file])
    for (const next of reached) {
      const imported = this.#isModule.get(next) === false ? [] : this.#commonJsImports(next)
      if (imported === undefined) return this.#isModule.set(file, true).get(file)!
      for (const each of imported) reached.add(each)
    }
    for (const each of reached) this.#isModule.set(each, false)
    return false
  }

  /** Returns the compiled files whose format decides that of `file`, or `undefined` if it is an ES module anyway. */
  #commonJsImports(file: string): string[] | undefined {
    const { hasModuleSyntax, isModuleOnly, assignsExports, requests } = this.compiled(file)
    if (file.endsWith('.cts')) return []
    if (isModuleOnly || (packageTypeOf(file) === 'module' && !assignsExports)) return undefined
    if (assignsExports || (!hasModuleSyntax && !TYPESCRIPT_FILE.test(file))) return []
    if (!isBuiltAsCommonJs(file)) return undefined
    const imported: string[] = []
    for (const specifier of requests) {
      const target = this.resolve(specifier, file)
      if (target !== undefined && isCompiled(target)) imported.push(target)
      else if (!canRequire(specifier, target)) return undefined
    }
    return imported
  }

  /** Returns the imports of Faultline itself by a CommonJS file and by the files that it imports. */
  faultlineImports(file: string): string[] {
    const reached = new Set([file])
    const found = new Set<string>()
    for (const importer of reached)
      for (const specifier of this.compiled(importer).requests) {
        const target = this.resolve(specifier, importer)
        if (/^faultline(\/|$)/.test(specifier)) found.add(specifier)
        else if (target !== undefined && isCompiled(target)) reached.add(target)
      }
    return [...found]
  }

  /**
   * Returns a file's code without its re-exports of types. A compiler that sees one file at a time cannot tell them from
   * values, and an ES module that re-exports a missing name does not link.
   */
  withoutTypeExports(file: string): string {
    const { code, imports } = this.compiled(file)
    if (!TYPESCRIPT_FILE.test(file)) return code
    return imports
      .filter(({ from, name, reexports }) => reexports.length > 0 && !this.#exportsValue(from, file, name, new Set()))
      .flatMap((imported): TextRange[] => [imported, ...imported.reexports])
      .reduce(blankSpecifier, code)
  }

  /** Assumes that anything but an ES module in TypeScript has the export. */
  #exportsValue(specifier: string, importer: string, name: string, visited: Set<string>): boolean {
    const file = this.resolve(specifier, importer)
    if (file === undefined || !TYPESCRIPT_FILE.test(file)) return true
    if (visited.has(`${file}\0${name}`)) return false
    visited.add(`${file}\0${name}`)
    const { ownExports, imports, starExports, assignsExports } = this.compiled(file)
    if (assignsExports || ownExports.includes(name)) return true
    const source = imports.find(({ reexports }) => reexports.some((reexport) => reexport.name === name))
    if (source !== undefined) return this.#exportsValue(source.from, file, source.name, visited)
    return starExports.some((from) => this.#exportsValue(from, file, name, visited))
  }
}

/** Replaces a range with spaces, which keeps the source map valid. */
const blank = (code: string, { start, end }: TextRange): string =>
  code.slice(0, start) + code.slice(start, end).replace(/[^\n]/g, ' ') + code.slice(end)

const blankSpecifier = (code: string, { start, end }: TextRange): string =>
  blank(code, { start, end: code[end] === ',' ? end + 1 : end })

function resolveWithNode(specifier: string, importer: string): string | undefined {
  try {
    return isBuiltin(specifier) ? undefined : createRequire(importer).resolve(specifier)
  } catch (error) {
    return findSourceOfMissing(error, importer)
  }
}

/** `target` is a file that the loader does not compile. */
function canRequire(specifier: string, target: string | undefined): boolean {
  const requiresModules = (process.features as { require_module?: boolean }).require_module === true
  if (PROVIDED_PACKAGES.test(specifier)) return requiresModules
  if (target === undefined) return isBuiltin(specifier)
  if (!SOURCE_FILE.test(target) || packageTypeOf(target) !== 'module') return true
  // The imports of a required ES module bypass the hooks, which only installed packages can do without.
  return requiresModules && !isProjectFile(target) && !isAsyncPackage(target)
}
