/**
 * Collects what a build looks for on disk. An import depends on every path that a resolver may try for it, and not only on
 * the one that it found. The rules here cover those of esbuild and of Node: a path too many only costs a needless build.
 */
import { createRequire } from 'node:module'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { findInAncestors, isFolder, isRegularFile } from '../platform/file-status.js'
import { isInNodeModules, readJsonObject } from './paths.js'
import { findTsconfig, readTsconfig, type Tsconfig } from './tsconfig.js'
import { type WatchedFolders, WatchedPaths } from './watched-paths.js'

interface Manifest {
  readonly name?: string
  readonly main?: unknown
  readonly module?: unknown
  readonly exports?: unknown
  readonly imports?: unknown
}

const RELATIVE = /^\.\.?([\\/]|$)/
const packageNameOf = (specifier: string): string => /^(@[^/]+\/)?[^/]*/.exec(specifier)![0]

const stringsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(Object(value)).flatMap(stringsIn)

function manifestIn(folder: string): Manifest {
  const file = join(folder, 'package.json')
  return isRegularFile(file) ? readJsonObject<Manifest>(file) : {}
}

/** The bundler reads the nearest configuration, and Faultline's compiler the one that includes the file. */
function configsOf(file: string): Tsconfig[] {
  if (isInNodeModules(file)) return []
  const nearest = ['tsconfig.json', 'jsconfig.json'].flatMap((name) => findInAncestors(dirname(file), name) ?? [])
  return [findTsconfig(file) ?? [], nearest.map(readTsconfig)].flat()
}

function mappedPathsOf(specifier: string, { options: { paths = {}, baseUrl } }: Tsconfig): string[] {
  const mapped = Object.entries(paths).flatMap(([pattern, targets]) => {
    const [prefix = '', suffix = ''] = pattern.split('*')
    if (!specifier.startsWith(prefix) || !specifier.endsWith(suffix)) return []
    const matched = specifier.slice(prefix.length, specifier.length - suffix.length)
    return targets.map((target) => target.replace('*', () => matched))
  })
  return baseUrl === undefined ? mapped : [...mapped, join(baseUrl, specifier)]
}

export class BuildInputs {
  /** The specifiers that each file imports. */
  private readonly imports = new Map<string, Set<string>>()
  private readonly trees = new Set<string>()

  addFile(file: string): void {
    if (!this.imports.has(file)) this.imports.set(file, new Set())
  }

  /** `importer` need not exist. A `*` in a relative specifier stands for any path. */
  addImport(specifier: string, importer: string): void {
    this.addFile(importer)
    if (!specifier.startsWith('data:')) this.imports.get(importer)!.add(specifier)
  }

  /** The build depends on which files exist below `folder`. */
  addTree(folder: string): void {
    this.trees.add(folder)
  }

  watchedFolders(): WatchedFolders {
    const lookups = new Lookups()
    for (const folder of this.trees) lookups.watched.addTree(folder)
    for (const [file, specifiers] of this.imports) lookups.addSource(file, specifiers)
    return lookups.watched.folders
  }
}

class Lookups {
  readonly watched = new WatchedPaths()
  private readonly visited = new Set<string>()

  addSource(file: string, specifiers: Iterable<string>): void {
    this.watched.addPath(file)
    const configs = configsOf(file)
    for (const config of configs) this.addConfig(config)
    for (const specifier of specifiers) {
      this.addImport(specifier, dirname(file))
      if (!RELATIVE.test(specifier))
        for (const path of configs.flatMap((config) => mappedPathsOf(specifier, config))) this.addTarget(path)
    }
  }

  private isNew(...key: string[]): boolean {
    return this.visited.size < this.visited.add(key.join('\0')).size
  }

  /** The version of TypeScript decides some defaults, and a nearer package may come to hide a base. */
  private addConfig({ file, sources, missingBase }: Tsconfig): void {
    for (const source of sources) this.watched.addPath(source)
    const bases = sources.filter(isInNodeModules).map((path) => path.replace(/.*node_modules[\\/]/, ''))
    for (const specifier of ['typescript', ...bases, ...(missingBase === undefined ? [] : [missingBase])])
      for (const from of [file, ...sources]) this.addImport(specifier, dirname(from))
  }

  private addImport(specifier: string, folder: string): void {
    if (!this.isNew('import', specifier, folder)) return
    if (RELATIVE.test(specifier) || isAbsolute(specifier)) {
      this.addTarget(resolve(folder, specifier))
      return
    }
    const name = packageNameOf(specifier)
    const own = findInAncestors(folder, 'package.json')
    if (own !== undefined && (name.startsWith('#') || manifestIn(dirname(own)).name === name))
      this.addEntryPoints(dirname(own))
    // Node has no folders for its own modules.
    for (const packages of createRequire(join(folder, 'index.js')).resolve.paths(specifier) ?? []) {
      this.addTarget(join(packages, specifier))
      this.addEntryPoints(join(packages, name))
    }
  }

  /** A file with any extension, a folder with an entry file, or a pattern. */
  private addTarget(path: string): void {
    if (!this.isNew('target', path)) return
    if (path.includes('*')) this.watched.addTree(dirname(path.slice(0, path.indexOf('*') + 1)))
    this.watched.addPath(path)
    if (!isFolder(path)) return
    const { main, module } = manifestIn(path)
    for (const entry of stringsIn(['index', main, module])) this.addTarget(resolve(path, entry))
  }

  private addEntryPoints(packageFolder: string): void {
    if (!this.isNew('package', packageFolder)) return
    this.watched.addPath(join(packageFolder, 'package.json'))
    const { exports, imports } = manifestIn(packageFolder)
    for (const target of stringsIn([exports, imports])) this.addImport(target, packageFolder)
  }
}
