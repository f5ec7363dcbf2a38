/**
 * Leaves out of a bundle the imports that cannot be in it, so that they fail only if they run, as in Node: drivers that
 * are not installed, optional native add-ons, and the password hashers that the host runs.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { join, resolve } from 'node:path'
import type { BuildFailure, Message, Metafile } from 'esbuild'
import type { ImportKind } from '../guest/environment/boundary.js'
import { type Aliases, expandAliases, isFilePath } from './aliases.js'
import { packageFolderOf } from './module-paths.js'
import { hasherOf } from './native-packages.js'

type Modules = Metafile['inputs']
type Build<Result> = (resolution: { alias: Record<string, string>; external: string[] }) => Result

export interface ExternalImport {
  readonly kind: ImportKind
  /** What a result must state if the program asks for this import. */
  readonly assumption?: string
}

const UNRESOLVED = /^Could not resolve "([^"]+)"(?: \(originally "([^"]+)"\))?/

export function resolveFrom(importer: string, id: string): string | undefined {
  try {
    return createRequire(importer).resolve(id)
  } catch {
    return undefined
  }
}

const hasNativeCode = (folder: string, packageFolder: string | undefined): boolean =>
  packageFolder !== undefined && existsSync(resolve(folder, packageFolder, 'binding.gyp'))

/** Whether the package of `importer` lists `name` in `optionalDependencies`, and so can do without it. */
function isOptional(folder: string, importer: string, name: string): boolean {
  const from = packageFolderOf(importer)
  const manifest = from && resolve(folder, from, 'package.json')
  if (!manifest || !existsSync(manifest)) return false
  return Object.hasOwn(JSON.parse(readFileSync(manifest, 'utf8')).optionalDependencies ?? {}, name)
}

/** The packages with native code that are optional for every importer. */
function optionalAddons(folder: string, modules: Modules): string[] {
  const verdicts = new Map<string, boolean>()
  for (const [file, { imports }] of Object.entries(modules))
    for (const { path, original } of imports) {
      const to = packageFolderOf(path)
      if (original !== undefined && to !== packageFolderOf(file) && hasNativeCode(folder, to))
        verdicts.set(original, verdicts.get(original) !== false && isOptional(folder, file, original))
    }
  return [...verdicts.keys()].filter((name) => verdicts.get(name))
}

/** The names under which the bundled password hashers are installed. */
function hashersAmong(folder: string, modules: Modules): string[] {
  const packages = new Set(Object.keys(modules).flatMap((file) => packageFolderOf(file) ?? []))
  return [...packages].flatMap((each) => (hasherOf(resolve(folder, each)) ? each.replace(/.*node_modules\//, '') : []))
}

/** The files that load with `entry`, whatever the program does. */
function staticImportsOf(entry: string, modules: Modules): Set<string> {
  const files = new Set([entry])
  for (const file of files)
    for (const { path, kind, external } of modules[file]?.imports ?? [])
      if (kind === 'import-statement' && !external) files.add(path)
  return files
}

function classifyExternals(
  folder: string,
  modules: Modules,
  unresolved: ReadonlySet<string>,
  addons: readonly string[],
) {
  const externals = new Map<string, ExternalImport>()
  const imports = Object.entries(modules).flatMap(([file, module]) =>
    module.imports.flatMap(({ path, kind, external }) => (external && !isBuiltin(path) ? { file, path, kind } : [])),
  )
  for (const id of new Set(imports.map(({ path }) => path))) {
    const uses = imports.filter(({ path }) => path === id)
    const found = uses.map(({ file }) => resolveFrom(join(folder, file), id)).find((file) => file !== undefined)
    const kind = uses.some((use) => use.kind.startsWith('require')) ? 'missing' : 'missing-esm'
    if (addons.includes(id) && !uses.every(({ file }) => isOptional(folder, file, id)))
      externals.set(id, { kind: 'native' })
    else if (addons.includes(id))
      externals.set(id, { kind, assumption: `the optional native add-on ${id} counts as not installed` })
    else if (found !== undefined) externals.set(id, { kind: found.endsWith('.node') ? 'native' : 'ambiguous' })
    else if (unresolved.has(id))
      externals.set(id, { kind, assumption: `the program asks for ${id}, which is not installed` })
    else externals.set(id, { kind })
  }
  return externals
}

/** The import that leads to a binary without naming its extension, such as the package for one platform. */
function binaryImportOf({ text, location }: Message): string | undefined {
  if (location === null || !text.startsWith('No loader is configured for ".node" files')) return undefined
  return Buffer.from(location.lineText).toString('utf8', location.column + 1, location.column + location.length - 1)
}

/** Makes the bundler resolve every subpath of an alias to the replacement itself, so that its metafile lists them. */
const SUBPATH_MARK = '?'

export class ImportResolution {
  readonly unresolved: Set<string>
  readonly addons: string[]
  readonly hashers: Set<string>
  private readonly alias: Record<string, string>
  private readonly deferred: { readonly id: string; readonly error: Message }[]

  /** `earlier` is that of a build with fewer modules, whose failures then need not be repeated. */
  constructor(
    private readonly folder: string,
    given: Aliases,
    earlier?: ImportResolution,
  ) {
    this.alias = { ...earlier?.alias, ...expandAliases(folder, given) }
    this.unresolved = new Set(earlier?.unresolved)
    this.addons = [...(earlier?.addons ?? [])]
    this.hashers = new Set(earlier?.hashers)
    this.deferred = [...(earlier?.deferred ?? [])]
  }

  /** Repeats `build` while deferring its unresolved imports helps. */
  run<Result>(build: Build<Result>, mark = ''): Result {
    const files = Object.keys(this.alias).filter((name) => !isBuiltin(name) && this.isReplacedByFile(name))
    const marked = Object.fromEntries(files.map((name) => [name, this.alias[name] + mark]))
    for (;;)
      try {
        return build({
          alias: { ...this.alias, ...marked },
          external: ['*.node', ...this.unresolved, ...this.addons, ...this.hashers],
        })
      } catch (failure) {
        const { errors = [] } = failure as Partial<BuildFailure>
        if (errors.filter((error) => this.defer(error)).length === 0) throw failure
      }
  }

  /** Sends each subpath of a package that a file replaces to the package itself. */
  keepSubpaths(build: Build<{ readonly metafile: Metafile }>): void {
    if (!Object.keys(this.alias).some((name) => !isBuiltin(name) && this.isReplacedByFile(name))) return
    for (const [file, { imports }] of Object.entries(this.run(build, SUBPATH_MARK).metafile.inputs))
      for (const { path, original } of imports)
        if (original !== undefined && path.includes(`${SUBPATH_MARK}/`)) this.keep(original, file)
  }

  /** The errors of the static imports without which `entry` cannot load. */
  fatalErrors(entry: string, modules: Modules): Message[] {
    const loaded = staticImportsOf(entry, modules)
    const isStatic = (id: string, file: string) =>
      loaded.has(file) && modules[file]!.imports.some(({ path, kind }) => path === id && kind === 'import-statement')
    return this.deferred.flatMap(({ id, error }) => (isStatic(id, error.location!.file) ? error : []))
  }

  private isReplacedByFile(name: string): boolean {
    const to = this.alias[name]!
    return isFilePath(to) && !statSync(resolve(this.folder, to), { throwIfNoEntry: false })?.isDirectory()
  }

  /** Exempts a subpath from the alias of its package. An alias takes precedence over an external. */
  private keep(id: string, importer: string): void {
    this.alias[id] = resolveFrom(resolve(this.folder, importer), id) ?? id
  }

  /** Returns whether the next build differs. */
  private defer(error: Message): boolean {
    // Add-ons look for their binaries in folders that may not exist.
    const owner = packageFolderOf(error.location?.file ?? '')
    if (error.text.startsWith('Could not resolve require(') && hasNativeCode(this.folder, owner)) {
      const name = owner!.replace(/.*node_modules\//, '')
      return !this.addons.includes(name) && this.addons.push(name) > 0
    }
    const [, target, original] = UNRESOLVED.exec(error.text) ?? []
    const id = original ?? target ?? binaryImportOf(error)
    if (id === undefined || error.location === null || this.unresolved.has(id)) return false
    if (original !== undefined && !Object.hasOwn(this.alias, id)) this.keep(id, error.location.file)
    else {
      this.unresolved.add(id)
      this.deferred.push({ id, error })
    }
    return true
  }
}

/**
 * Calls `build` until every import is bundled or external. Throws the bundler's errors if that does not help, or if the
 * program could not even start without an import. The paths of the metafile are relative to `folder`.
 */
export function buildResolving<Result extends { readonly metafile: Metafile }>(
  folder: string,
  entry: string,
  resolution: ImportResolution,
  build: Build<Result>,
): Result & { readonly externals: ReadonlyMap<string, ExternalImport> } {
  const { unresolved, addons, hashers } = resolution
  resolution.keepSubpaths(build)
  let result = resolution.run(build)
  const optional = optionalAddons(folder, result.metafile.inputs)
  addons.push(...optional)
  const found = hashersAmong(folder, result.metafile.inputs)
  for (const name of found) hashers.add(name)
  if (optional.length + found.length > 0) result = resolution.run(build)
  const modules = result.metafile.inputs
  const errors = resolution.fatalErrors(entry, modules)
  if (errors.length > 0) throw Object.assign(new Error(errors[0]!.text), { errors })
  return { ...result, externals: classifyExternals(folder, modules, unresolved, addons) }
}

/**
 * The bundler includes the files that `require(`./locale/${name}`)` may mean, but finds them only by their full names,
 * and throws an error of its own for any other. Line numbers do not change.
 */
export function completeGlobLookup(code: string): string {
  const names = ['', '.js', '.json', '.ts', '/index.js'].map((ending) => `map[path + '${ending}']`)
  return code
    .replace(
      '\n  var fn = map[path];\n  if (fn) return fn();',
      `\n  var fn = ${names.join(' ?? ')};\n  if (fn) return fn();`,
    )
    .replace('\n  throw new Error("Module not found in bundle: " + path);', '\n  return require(path);')
}
