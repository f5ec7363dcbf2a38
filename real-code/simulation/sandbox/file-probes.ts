/** Decides whether a file for which a program looks would exist outside the sandbox. */
import { existsSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { basename, dirname, join, posix, relative, resolve } from 'node:path'
import type { FileObstacle, ProgramLine } from '../guest/environment/boundary.js'
import { STANDING_NOTES } from '../guest/environment/standing-notes.js'
import { fsAliasOf } from './aliases.js'
import type { ProgramBundle } from './bundle.js'
import { type ModulePaths, packageFolderOf } from './module-paths.js'
import type { SandboxOptions } from './sandbox.js'

const ENVIRONMENT_FILE = /^\.env\b|\.env$/
/** Packages read these to choose among their native binaries. */
const PLATFORM_FILE = /^\/(etc\/(os|alpine)-release|usr\/bin\/ldd)$/

const ENVIRONMENT_ADVICE =
  "Give the variables that the program needs in the option env, as in env: { DATABASE_URL: 'postgres://db/app' }; the file then counts as absent"

function withAncestors(folders: readonly string[]): Set<string> {
  const all = new Set(folders)
  for (const folder of all) all.add(dirname(folder))
  return all
}

export class FileProbes {
  /** Every replay gets the first answer, even if the file appears later. */
  private readonly answers = new Map<string, string | undefined>()

  /** `absences` receives a sentence for each path that is reported as absent. */
  constructor(
    private readonly bundle: ProgramBundle,
    private readonly paths: ModulePaths,
    private readonly options: SandboxOptions,
    private readonly absences: Set<string>,
  ) {}

  /** Returns why a path that the program cannot read cannot be reported as absent either, if so. */
  probe(given: string, frames: readonly ProgramLine[]): FileObstacle | undefined {
    const { alias = {}, env } = this.options
    const replaced = fsAliasOf(alias)
    // The file may exist in the replacement.
    if (replaced !== undefined) return { reason: `the alias for ${replaced} does not provide it` }
    const path = posix.normalize(given)
    const isCollector = frames.some(({ file }) => file.includes('node_modules/pidusage/'))
    if (PLATFORM_FILE.test(path) && !isCollector)
      return { reason: `a package reads ${path}, probably to choose a native binary`, isNative: true }
    // Collectors of metrics look here, and do without.
    if (/^\/(proc|sys)\//.test(path) || PLATFORM_FILE.test(path)) {
      this.absences.add(STANDING_NOTES.metrics)
      return undefined
    }
    const callers = frames.map(({ file }) => file)
    const key = [path, ...callers].join('\0')
    if (!this.answers.has(key)) this.answers.set(key, this.search(path, callers))
    const existing = this.answers.get(key)
    if (existing === undefined) this.absences.add(this.describeAbsence(path, callers[0]))
    else if (!ENVIRONMENT_FILE.test(basename(path))) return { reason: `${existing} exists` }
    else if (env === undefined)
      return {
        reason: `${existing} exists, but a simulation does not read it, since it may hold secrets`,
        advice: ENVIRONMENT_ADVICE,
      }
    else this.absences.add(`the program looks for ${existing}, which counts as absent: the option env takes its place`)
    return undefined
  }

  /** A package may try dozens of names for its settings, so it gets one sentence for all. */
  private describeAbsence(path: string, caller = ''): string {
    const owner = packageFolderOf(caller)?.replace(/.*node_modules\//, '')
    if (owner !== undefined) return `${owner} looks for files that do not exist; the result covers only that case`
    const real = this.paths.inProject(path)
    return `the program looks for ${real === undefined ? path : this.nameOf(real)}; the result covers only the case that this file does not exist`
  }

  private nameOf(real: string): string {
    const name = relative(this.bundle.folder, real)
    return name.startsWith('..') ? real : name || '.'
  }

  /**
   * Returns an existing file that `path` may stand for. In the sandbox the working directory and the home directory are
   * both `/`, which also absorbs `..`, so each folder from which the program may be started is tried.
   */
  private search(path: string, callers: readonly string[]): string | undefined {
    const real = this.paths.inProject(path)
    if (real !== undefined) return existsSync(real) ? this.nameOf(real) : undefined
    const { folder, modules } = this.bundle
    const ownFiles = Object.keys(modules).filter((file) => !file.includes('node_modules/'))
    const folders = [...callers, ...ownFiles].map((file) => dirname(resolve(folder, file)))
    const bases = withAncestors([...folders, process.cwd(), homedir()])
    const candidates = [...bases].map((base) => join(base, path))
    const existing = [...candidates, path, path.replace(/^\/tmp\b/, tmpdir())].find(existsSync)
    return existing && this.nameOf(existing)
  }
}
