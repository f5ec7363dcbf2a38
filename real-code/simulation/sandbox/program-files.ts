/** Gives a program read-only access to the files of its packages and its project, such as Lua scripts and migrations. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, posix, relative } from 'node:path'
import type { FileEntry } from '../guest/environment/boundary.js'
import type { ModulePaths } from './module-paths.js'

/** Hidden files and environment files hold the secrets and hosts of real systems, and Faultline's own output. */
const isWithheld = (name: string): boolean => /^\.|\.env$|^node_modules$/.test(name)

function readEntry(path: string): FileEntry {
  try {
    const status = statSync(path)
    if (status.isDirectory()) return { kind: 'folder', names: readdirSync(path).sort() }
    return status.isFile() ? { kind: 'file', bytes: readFileSync(path, 'latin1') } : { kind: 'missing' }
  } catch {
    return { kind: 'missing' }
  }
}

export class ProgramFiles {
  /** The project's files and folders that have been read, by real path. */
  readonly ownEntries = new Map<string, FileEntry>()
  /** Every replay gets the first answer. */
  private readonly entries = new Map<string, FileEntry | undefined>()

  /** Without `hasProject`, only packages can be read. */
  constructor(
    /** Replaced when the bundle grows. */
    public paths: ModulePaths,
    private readonly hasProject: boolean,
  ) {}

  /** Returns `undefined` for a path outside the bundled packages that is withheld or not found. */
  read(given: string): FileEntry | undefined {
    if (given === '') return undefined
    const path = posix.resolve('/', given)
    if (!this.entries.has(path)) {
      const real = this.paths.inPackage(path)
      this.entries.set(path, real === undefined ? this.readOwn(path) : readEntry(real))
    }
    return this.entries.get(path)
  }

  /** The real path that a path of the sandbox has outside packages. The working directory, `/`, is the project's folder. */
  realPathOf(given: string): string {
    const path = posix.resolve('/', given)
    return this.paths.inProject(path) ?? join(this.paths.project, path)
  }

  mayRead(real: string): boolean {
    return this.hasProject && !this.namesOf(real).some((name) => name !== '..' && isWithheld(name))
  }

  private namesOf(real: string): string[] {
    return relative(this.paths.project, real).split(/[\\/]/)
  }

  private readOwn(path: string): FileEntry | undefined {
    if (!this.hasProject) return undefined
    const real = this.realPathOf(path)
    if (!this.mayRead(real))
      // Packages guess the layout of a project from its folders.
      return this.namesOf(real).includes('node_modules') && existsSync(join(real, '/')) ? { kind: 'folder' } : undefined
    const found = readEntry(real)
    if (found.kind === 'missing') return undefined
    const shown = found.kind === 'folder' && { names: found.names!.filter((name) => !isWithheld(name)) }
    const entry = { ...found, ...shown, isOwn: true as const }
    this.ownEntries.set(real, entry)
    return entry
  }
}
