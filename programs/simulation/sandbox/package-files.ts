/**
 * Gives packages read-only access to their own files, such as Lua scripts and migrations. In the sandbox a package lies
 * under `/node_modules`, so that nothing depends on the paths of this machine.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, posix, resolve } from 'node:path'
import type { PackageEntry } from '../guest/environment/boundary.js'

/** The bundler writes these in place of a module's location, and may join them to other text. `locateModules` replaces them. */
export const LOCATION_MARKERS = {
  'import.meta.url': '"__faultline_url__"',
  'import.meta.filename': '"__faultline_filename__"',
  'import.meta.dirname': '"__faultline_dirname__"',
  __filename: '"__faultline_filename__"',
  __dirname: '"__faultline_dirname__"',
}

/** All of the user's modules have this path. */
const OWN_PATH = '/program.js'

export const packageFolderOf = (file: string): string | undefined => /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0]

/** The path in the sandbox of each package among `files`, by its folder. */
function mountPointsOf(files: readonly string[]): Map<string, string> {
  const mounts = new Map<string, string>()
  const taken = new Set<string>()
  for (const folder of new Set(files.flatMap((file) => packageFolderOf(file) ?? []))) {
    const usual = `/${folder.slice(folder.indexOf('node_modules/'))}`
    mounts.set(folder, taken.has(usual) ? `/${mounts.size}${usual}` : usual)
    taken.add(usual)
  }
  return mounts
}

const escapeInLiteral = (text: string): string => text.replace(/[\\'"`$]/g, '\\$&')

/** The bundler starts each module with a comment that names its file. Line numbers do not change. */
export function locateModules(code: string, files: readonly string[]): string {
  const [mounts, known] = [mountPointsOf(files), new Set(files)]
  let path = OWN_PATH
  return code.replace(/^\/\/ (.+)$|__faultline_(url|filename|dirname)__/gm, (text, file?: string, kind?: string) => {
    if (kind !== undefined)
      return escapeInLiteral(kind === 'url' ? `file://${path}` : kind === 'dirname' ? posix.dirname(path) : path)
    const folder = packageFolderOf(file!)
    if (known.has(file!)) path = folder === undefined ? OWN_PATH : mounts.get(folder) + file!.slice(folder.length)
    return text
  })
}

/** The first line of each module in the bundle, one-based, with its file. */
export function moduleStartsOf(code: string, files: readonly string[]): [line: number, file: string][] {
  const known = new Set(files)
  return code
    .split('\n')
    .flatMap((text, i) => (text.startsWith('// ') && known.has(text.slice(3)) ? [[i + 1, text.slice(3)]] : []))
}

function nearestManifest(folder: string): string {
  const path = join(folder, 'package.json')
  return existsSync(path) || dirname(folder) === folder ? path : nearestManifest(dirname(folder))
}

function readEntry(path: string): PackageEntry {
  try {
    if (!statSync(path).isDirectory()) return { kind: 'file', bytes: readFileSync(path, 'latin1') }
    return { kind: 'folder', names: readdirSync(path).sort() }
  } catch {
    return { kind: 'missing' }
  }
}

export class PackageFiles {
  private readonly mounts: Map<string, string>
  /** Every replay gets the first answer. */
  private readonly entries = new Map<string, PackageEntry | undefined>()

  /** `files` are the bundled modules, relative to `folder`. */
  constructor(
    private readonly folder: string,
    files: readonly string[],
  ) {
    this.mounts = mountPointsOf(files)
  }

  /**
   * Returns `undefined` for a path outside the bundled packages. Packages look for their settings in the project's
   * manifest, and guess its layout, so for them the working directory has that file and the project's folders.
   */
  read(given: string, isForPackage: () => boolean): PackageEntry | undefined {
    const path = posix.resolve('/', given)
    const real = this.realPathOf(path)
    if (real === undefined && (given === '' || !isForPackage())) return undefined
    if (!this.entries.has(path)) this.entries.set(path, real === undefined ? this.readProject(path) : readEntry(real))
    return this.entries.get(path)
  }

  private readProject(path: string): PackageEntry | undefined {
    const manifest = nearestManifest(this.folder)
    if (path === '/package.json') return readEntry(manifest)
    const isFolder = existsSync(manifest) && existsSync(join(dirname(manifest), path, '/'))
    return isFolder || path === '/' ? { kind: 'folder' } : undefined
  }

  private realPathOf(path: string): string | undefined {
    const mount = [...this.mounts].find(([, point]) => `${path}/`.startsWith(`${point}/`))
    return mount && join(resolve(this.folder, mount[0]), path.slice(mount[1].length))
  }
}
