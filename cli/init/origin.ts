/** Where a new project gets Faultline from: from where the copy that makes the project came. */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'

export interface PackageOrigin {
  /** What the project's package.json asks for. */
  readonly wanted: string
  readonly isFolder: boolean
}

/** For a project in `folder`, which may not exist yet, made by the Faultline in `home`. */
export function originFor(folder: string, home: string, version: string): PackageOrigin {
  const target = realPath(resolve(folder))
  const fromPath = (path: string): PackageOrigin => ({
    wanted: `file:${relative(target, path).replaceAll('\\', '/')}`,
    isFolder: statSync(path, { throwIfNoEntry: false })?.isDirectory() === true,
  })
  if (!home.split(sep).includes('node_modules')) return fromPath(home)
  const { wanted, from } = askedFor(home) ?? { wanted: version, from: home }
  if (isFromRegistry(wanted)) return { wanted: `^${version}`, isFolder: false }
  const path = /^(?:file:(?:\/\/(?=\/))?|(?=[./]))(.*)$/.exec(wanted)?.[1]
  return path === undefined ? { wanted, isFolder: false } : fromPath(resolve(from, path))
}

/** A range or a tag, a range that is written elsewhere, or an address below which npm keeps the versions of a package. */
const isFromRegistry = (wanted: string): boolean => !/[:/]/.test(wanted) || /^(workspace|catalog):|\/-\//.test(wanted)

/** What the project that has it installed asks for, or else what npm has noted there (`npm install --no-save`). */
function askedFor(home: string): { readonly wanted: string; readonly from: string } | undefined {
  for (let folder = dirname(home); folder !== dirname(folder); folder = dirname(folder)) {
    if (basename(folder) !== 'node_modules') continue
    const from = dirname(folder)
    const { dependencies, devDependencies } = readJson(join(from, 'package.json'))
    const noted = readJson(join(folder, '.package-lock.json')).packages?.['node_modules/faultline']
    const wanted = dependencies?.faultline ?? devDependencies?.faultline ?? noted?.resolved
    if (wanted !== undefined) return { wanted, from }
  }
  return undefined // installed for all projects
}

interface Noted {
  readonly dependencies?: Readonly<Record<string, string>>
  readonly devDependencies?: Readonly<Record<string, string>>
  readonly packages?: Readonly<Record<string, { readonly resolved?: string }>>
}

function readJson(file: string): Noted {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Noted
  } catch {
    return {} // not there, as a rule
  }
}

/** npm counts `..` from where a folder really is, also of one that is still to be made. */
function realPath(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path))
  }
}
