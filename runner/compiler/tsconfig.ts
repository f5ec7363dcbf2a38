/** Finds and reads the tsconfig.json that applies to a source file. */
import { realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { findInAncestors, isRegularFile } from '../platform/file-status.js'
import { isInNodeModules, readJsonObject } from './paths.js'

/** The options that the loader reads by name. `baseUrl` and the targets of `paths` are absolute. */
export interface CompilerOptions {
  readonly target?: string
  readonly module?: string
  readonly baseUrl?: string
  readonly paths?: Readonly<Record<string, readonly string[]>>
  readonly useDefineForClassFields?: boolean
  readonly experimentalDecorators?: boolean
  readonly emitDecoratorMetadata?: boolean
  readonly [option: string]: unknown
}

export interface Tsconfig {
  readonly file: string
  readonly options: CompilerOptions
  /** Whether it was reached through `references`, which esbuild does not follow. */
  readonly isReferenced: boolean
  /** Every configuration file that was read to find it. */
  readonly sources: readonly string[]
  /** An entry of `extends` that was not found, so that `options` may be incomplete. */
  readonly missingBase: string | undefined
}

interface TsconfigJson {
  readonly extends?: string | readonly string[]
  readonly compilerOptions?: CompilerOptions
  readonly files?: readonly string[]
  readonly include?: readonly string[]
  readonly exclude?: readonly string[]
  readonly references?: readonly { readonly path: string }[]
}

/** A configuration merged with its bases. Paths are absolute, except the targets of `paths`. */
interface Merged extends Pick<TsconfigJson, 'files' | 'include' | 'exclude'> {
  readonly options: CompilerOptions
  /** The folder of the file that declares `paths`. */
  readonly pathsFolder?: string
  readonly missingBase?: string
}

/**
 * Returns the nearest tsconfig.json, unless that does not include the file and a project that it references does.
 * Installed packages have none.
 */
export function findTsconfig(source: string): Tsconfig | undefined {
  const nearest = isInNodeModules(source) ? undefined : findInAncestors(dirname(source), 'tsconfig.json')
  if (nearest === undefined) return undefined
  const sources = new Set<string>()
  const hasReferences = referencesOf(nearest).length > 0
  const file = (hasReferences ? findOwner(source, nearest, sources, new Set()) : undefined) ?? nearest
  const config = readTsconfig(file)
  return { ...config, isReferenced: file !== nearest, sources: [...new Set([...sources, ...config.sources])] }
}

export function readTsconfig(file: string): Tsconfig {
  const sources = new Set<string>()
  const { options, pathsFolder, missingBase } = merge(file, dirname(file), sources, [])
  const paths = Object.entries(options.paths ?? {}).map(([pattern, targets]) => [
    pattern,
    [targets].flat().map((target) => absolute(target, options.baseUrl ?? pathsFolder!, dirname(file))),
  ])
  return {
    file,
    options: { ...options, paths: Object.fromEntries(paths) },
    isReferenced: false,
    sources: [...sources],
    missingBase,
  }
}

function findOwner(source: string, file: string, sources: Set<string>, visited: Set<string>): string | undefined {
  if (visited.has(file)) return undefined
  visited.add(file)
  if (includes(merge(file, dirname(file), sources, []), dirname(file), source)) return file
  for (const reference of referencesOf(file)) {
    const owner = findOwner(source, reference, sources, visited)
    if (owner !== undefined) return owner
  }
  return undefined
}

const referencesOf = (file: string): string[] =>
  (readJsonObject<TsconfigJson>(file).references ?? [])
    .map(({ path }) => resolve(dirname(file), path))
    .flatMap((path) => [path, join(path, 'tsconfig.json')].find(isRegularFile) ?? [])

/** `configDir` is the folder of the configuration that extends all the others. */
const absolute = (path: string, folder: string, configDir: string): string =>
  resolve(
    folder,
    String(path).replace(/^\$\{configDir\}/, () => configDir),
  )

function merge(file: string, configDir: string, sources: Set<string>, extending: readonly string[]): Merged {
  sources.add(file)
  const json = readJsonObject<TsconfigJson>(file)
  const folder = dirname(file)
  let merged: Merged = { options: {} }
  for (const name of [json.extends ?? []].flat()) {
    const found = findBase(name, file)
    if (found !== undefined) sources.add(found)
    const base: Merged =
      found === undefined || extending.includes(realpathSync(found))
        ? { options: {}, missingBase: name }
        : merge(realpathSync(found), configDir, sources, [...extending, file])
    merged = { ...merged, ...base, options: { ...merged.options, ...base.options } }
  }
  for (const list of ['files', 'include', 'exclude'] as const)
    if (json[list]) merged = { ...merged, [list]: json[list].map((path) => absolute(path, folder, configDir)) }
  const own = json.compilerOptions ?? {}
  const options = {
    ...merged.options,
    ...own,
    ...(own.baseUrl && { baseUrl: absolute(own.baseUrl, folder, configDir) }),
  }
  // `null` resets an inherited option.
  const set = Object.entries(options).filter(([, value]) => value !== null)
  return { ...merged, options: Object.fromEntries(set), ...(own.paths && { pathsFolder: folder }) }
}

function findBase(name: string, from: string): string | undefined {
  const candidates = [name, `${name}.json`, `${name}/tsconfig.json`]
  if (name.startsWith('.') || isAbsolute(name))
    return candidates.map((path) => resolve(dirname(from), path)).find(isRegularFile)
  const installed = candidates.map((path) => findInAncestors(dirname(from), join('node_modules', path)))
  return [...installed, ...candidates.map((path) => resolveJson(path, from))].find((path) => path !== undefined)
}

/** Follows the `exports` of a package of shared configurations. */
function resolveJson(specifier: string, from: string): string | undefined {
  try {
    const found = createRequire(from).resolve(specifier)
    return found.endsWith('.json') ? found : undefined
  } catch {
    return undefined
  }
}

function includes({ files, include, exclude = [] }: Merged, folder: string, source: string): boolean {
  const matches = (pattern: string) => patternToRegExp(pattern).test(source.replaceAll('\\', '/'))
  return files?.includes(source) || ((include ?? (files ? [] : [folder])).some(matches) && !exclude.some(matches))
}

const WILDCARDS: Readonly<Record<string, string>> = { '/**': '(?:/[^/]+)*', '*': '[^/]*', '?': '[^/]' }

/** A pattern that matches a folder also matches everything below it. */
function patternToRegExp(pattern: string): RegExp {
  const source = pattern
    .replaceAll('\\', '/')
    .replaceAll(/\/\*\*(?=\/|$)|[*?.+^${}()|[\]]/g, (token) => WILDCARDS[token] ?? `\\${token}`)
  return new RegExp(`^${source}(?:/|$)`)
}
