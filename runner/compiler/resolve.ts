/** Resolves imports as TypeScript does: path aliases, omitted extensions, and `.js` for a `.ts` file. */

import { realpathSync } from 'node:fs'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { onReload } from '../../kernel/base/index.js'
import { isRegularFile } from '../platform/file-status.js'
import { isProjectFile, readJsonObject, TYPESCRIPT_FILE } from './paths.js'
import { type CompilerOptions, findTsconfig } from './tsconfig.js'

/** Packages that a model file can import without installing them. */
export const PROVIDED_PACKAGES = /^(faultline|immutable|fast-check)(\/|$)/

/** URLs, and the packages that Faultline's own tsconfig.json aliases. */
const NEVER_ALIASED = new RegExp(`^(#$|[a-z]+:)|${PROVIDED_PACKAGES.source}`)
const RELATIVE = /^\.\.?([\\/]|$)/

const EXTENSIONS = ['.ts', '.tsx', '.js', '.jsx', '.json', '.mts', '.cts', '.mjs', '.cjs']

/** Maps each project file to the entry file that first imported it, directly or indirectly. */
const entries = new Map<string, string>()
onReload(() => entries.clear())

export const entryFileOf = (file: string): string => entries.get(file) ?? file

export function recordImport(file: string, importer: string): void {
  if (!entries.has(file)) entries.set(file, entryFileOf(importer))
}

/**
 * Returns the real path of a relative or aliased import, or `undefined` for one that is left to Node. An alias comes
 * from the importer's tsconfig.json, or else from that of the entry file.
 */
export function resolveLocal(specifier: string, importer: string): string | undefined {
  // Reading a tsconfig.json resolves its bases with `require`, which must not look for aliases in turn.
  if (importer.endsWith('.json') || (!isProjectFile(importer) && !TYPESCRIPT_FILE.test(importer))) return undefined
  const found =
    RELATIVE.test(specifier) || isAbsolute(specifier)
      ? findSource(resolve(dirname(importer), specifier), importer, /(^|\/)\.{0,2}$/.test(specifier))
      : (resolveAlias(specifier, importer) ??
        (entries.has(importer) ? resolveAlias(specifier, entryFileOf(importer)) : undefined))
  if (found !== undefined) recordImport(found, importer)
  return found
}

/** Applies `paths` and `baseUrl`. An alias of an installed package is left to Node, which knows its entry points. */
export function resolveAlias(specifier: string, importer: string): string | undefined {
  if (NEVER_ALIASED.test(specifier) || RELATIVE.test(specifier) || isAbsolute(specifier)) return undefined
  for (const target of aliasTargets(specifier, findTsconfig(importer)?.options ?? {})) {
    const found = findSource(target, importer)
    if (found !== undefined) return isProjectFile(found) ? found : undefined
  }
  return undefined
}

/** An exact pattern wins, and otherwise the one with the longest prefix. */
function aliasTargets(specifier: string, { paths = {}, baseUrl }: CompilerOptions): readonly string[] {
  if (Object.hasOwn(paths, specifier)) return paths[specifier]!
  const [best] = Object.entries(paths)
    .flatMap(([pattern, targets]) => {
      const [prefix = '', suffix] = pattern.split('*')
      const rest = specifier.slice(prefix.length)
      if (suffix === undefined || !specifier.startsWith(prefix) || !rest.endsWith(suffix)) return []
      return [{ prefix, targets, matched: rest.slice(0, rest.length - suffix.length) }]
    })
    .sort((a, b) => b.prefix.length - a.prefix.length)
  const mapped = best?.targets.map((target) => target.replace('*', () => best.matched)) ?? []
  return baseUrl === undefined ? mapped : [...mapped, join(baseUrl, specifier)]
}

/** Returns the real path of the source that `path` stands for. TypeScript prefers a source to its compiled file. */
export function findSource(path: string, importer: string, isFolder = false): string | undefined {
  const [, stem, kind] = /^(.*)\.([cm]?)jsx?$/s.exec(path) ?? []
  const sources = stem === undefined ? [] : [`${stem}.${kind}ts`, `${stem}.${kind}tsx`]
  const isFromTypeScript = TYPESCRIPT_FILE.test(importer)
  const named = isFromTypeScript ? [...sources, path] : [path, ...sources]
  const extensions = isFromTypeScript ? EXTENSIONS : ['.js', '.json', ...EXTENSIONS]
  const isSource = (candidate: string) => !/\.d\.[cm]?ts$/.test(candidate) && isRegularFile(candidate)
  const found =
    (isFolder ? undefined : [...named, ...extensions.map((extension) => path + extension)].find(isSource)) ??
    findMain(path, importer) ??
    extensions.map((extension) => join(path, `index${extension}`)).find(isSource)
  return found && realpathSync(found)
}

function findMain(folder: string, importer: string): string | undefined {
  const manifest = join(folder, 'package.json')
  const main = isRegularFile(manifest) ? readJsonObject<{ main?: string }>(manifest).main : undefined
  return main && resolve(folder, main) !== folder ? findSource(resolve(folder, main), importer) : undefined
}

/** The `imports` or `exports` of a package.json may name a compiled file of which only the source exists. */
export function findSourceOfMissing(error: unknown, importer: string): string | undefined {
  const missing = /^Cannot find module '(.+?)'(?:\s|\.|$)/.exec((error as Error).message)?.[1]
  return missing !== undefined && isAbsolute(missing) ? findSource(missing, importer) : undefined
}
