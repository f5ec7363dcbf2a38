/**
 * Chooses the Faultline dependency of a new project: the same source that the running copy was installed from. It is never a
 * version range, because the name in a public registry is not ours.
 */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'

export interface PackageOrigin {
  /** The dependency specifier for package.json. */
  readonly specifier: string
  readonly isFolder: boolean
}

/** `folder` is the new project, which need not exist yet. `home` is the root of the running copy. */
export function originFor(folder: string, home: string): PackageOrigin {
  const target = realPath(resolve(folder))
  const fromPath = (path: string): PackageOrigin => ({
    specifier: `file:${relative(target, path).replaceAll('\\', '/')}`,
    isFolder: statSync(path, { throwIfNoEntry: false })?.isDirectory() === true,
  })
  if (!home.split(sep).includes('node_modules')) return fromPath(home)
  const { specifier, from } = installedSpecifier(home) ?? { specifier: `file:${home}`, from: home }
  const path = /^(?:file:(?:\/\/(?=\/))?|(?=[./]))(.*)$/.exec(specifier)?.[1]
  return path === undefined ? { specifier, isFolder: false } : fromPath(resolve(from, path))
}

/** False for a version range or tag, and for a reference that only its own workspace can resolve. */
const namesSource = (specifier: string | undefined): boolean =>
  specifier !== undefined &&
  /[:/]/.test(specifier) &&
  !/^(workspace:|catalog:|npm:(faultline(@|$)|[^@a-z]))/.test(specifier)

/** Returns the source in the enclosing project's package.json, or else in npm's hidden lockfile (`npm install --no-save`). */
function installedSpecifier(home: string): { readonly specifier: string; readonly from: string } | undefined {
  for (let folder = dirname(home); folder !== dirname(folder); folder = dirname(folder)) {
    if (!['node_modules', '.yarn'].includes(basename(folder))) continue
    const from = dirname(folder)
    const { dependencies, devDependencies } = readJson(join(from, 'package.json'))
    const locked = readJson(join(folder, '.package-lock.json')).packages?.['node_modules/faultline']
    const specifier = [dependencies?.faultline, devDependencies?.faultline, locked?.resolved].find(namesSource)
    if (specifier !== undefined) return { specifier, from }
  }
  return undefined // as for a global installation
}

interface PackageFile {
  readonly dependencies?: Readonly<Record<string, string>>
  readonly devDependencies?: Readonly<Record<string, string>>
  readonly packages?: Readonly<Record<string, { readonly resolved?: string }>>
}

function readJson(file: string): PackageFile {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as PackageFile
  } catch {
    return {} // usually because the file does not exist
  }
}

/** Resolves symbolic links, as npm does for `..`. The path need not exist yet. */
function realPath(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path))
  }
}
