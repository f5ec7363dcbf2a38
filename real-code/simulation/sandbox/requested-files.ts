/**
 * Finds the module that a program asks for by a computed name, so that it can be added to the bundle: a file of the
 * project or of a bundled package, or a package that the program imports by a literal name elsewhere.
 */
import { readFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path'
import { resolveLocal } from '../../../runner/compiler/index.js'
import { realPathOrSelf } from '../../../runner/platform/index.js'
import type { ProgramLine } from '../guest/environment/boundary.js'
import type { Aliases } from './aliases.js'
import type { ProgramBundle } from './bundle.js'
import { packageFolderOf } from './module-paths.js'
import type { ProgramFiles } from './program-files.js'
import { resolveFrom } from './resolution.js'
import { SCANNED_SOURCE } from './scanned-modules.js'

const RELATIVE = /^\.\.?(\/|$)/
const PACKAGES = '/node_modules/'
const MODULE_FILE = /\.([cm]?[jt]sx?|json)$/
/** The kind of a file, as in `order.entity.ts`. */
const kindOf = (file: string): string | undefined => /\.\w+\.\w+$/.exec(basename(file))?.[0]

const withSlashes = (path: string): string => path.replaceAll(sep, '/')

/** The name under which a bundle offers a requested file or package. That of a file is relative to the program. */
export const requestedNameOf = (folder: string, target: string): string =>
  isAbsolute(target) ? `project:${withSlashes(relative(folder, target))}` : `package:${target}`

export class RequestedFiles {
  constructor(
    private readonly bundle: ProgramBundle,
    private readonly files: ProgramFiles,
    private readonly alias: Aliases,
  ) {}

  /** Returns a real path or the name of a package; `undefined` if `id` names no module that the program may load. */
  find(id: string, caller: ProgramLine | undefined): string | undefined {
    try {
      if (RELATIVE.test(id))
        return this.isOwnImport(caller)
          ? this.findFile(resolve(this.bundle.folder, dirname(caller!.file), id))
          : undefined
      if (!/^(\/|file:)/.test(id)) return this.findPackage(id, caller)
      const path = posix.normalize(id.startsWith('/') ? id : decodeURIComponent(new URL(id).pathname))
      // `require.resolve` gives a package such a path.
      const named = path.startsWith(PACKAGES) ? this.findPackage(path.slice(PACKAGES.length), caller) : undefined
      return named ?? this.findFile(this.files.paths.inPackage(path) ?? this.files.realPathOf(path))
    } catch {
      return undefined
    }
  }

  private findFile(path: string): string | undefined {
    const { folder, entry, files } = this.bundle
    const importer = resolve(folder, entry)
    const owner = packageFolderOf(withSlashes(path))
    const isInPackage = owner !== undefined && files.some((file) => packageFolderOf(withSlashes(file)) === owner)
    // The project's loader also finds TypeScript files, whoever asks for them.
    const file = isInPackage ? resolveFrom(importer, path) : resolveLocal(path, importer)
    return file !== undefined && MODULE_FILE.test(file) && (isInPackage || this.files.mayRead(file)) ? file : undefined
  }

  /** Any other package stays out, since it may be a compiler or a native driver that only the user can replace. */
  private findPackage(name: string, caller: ProgramLine | undefined): string | undefined {
    const { folder, entry, modules } = this.bundle
    const isImported = Object.values(modules).some(({ imports }) =>
      imports.some(({ original, external }) => original === name && !external),
    )
    if (!isImported) return undefined
    const [shared, own] = [entry, caller?.file ?? entry].map((file) => resolveFrom(resolve(folder, file), name))
    const isAliased = Object.keys(this.alias).some((key) => `${name}/`.startsWith(`${key}/`))
    // By name, the caller shares the module and its alias with the program. It may have a version of its own, though.
    return isAliased || own === undefined || own === shared ? name : own
  }

  /** A program that has listed folders usually goes on to load the other files of the same folder or kind. */
  likelyWith(file: string): string[] {
    const kind = kindOf(file)
    return [...this.files.ownEntries]
      .flatMap(([path, entry]) => (entry.kind === 'folder' ? entry.names!.map((name) => join(path, name)) : []))
      .filter((each) => SCANNED_SOURCE.test(each) && this.files.mayRead(each))
      .filter((each) => dirname(each) === dirname(file) || (kind !== undefined && kindOf(each) === kind))
      .map(realPathOrSelf)
  }

  /** All modules share one `require`, so a relative path starts from the caller only if that has not got it from another. */
  private isOwnImport(caller: ProgramLine | undefined): boolean {
    if (caller === undefined || !Object.hasOwn(this.bundle.modules, caller.file)) return false
    const line = readFileSync(resolve(this.bundle.folder, caller.file), 'utf8').split('\n')[caller.line - 1] ?? ''
    return /(?<![\w$.])(require|import)\s*\(/.test(line)
  }
}
