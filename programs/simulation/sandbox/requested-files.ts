/** Finds the file of the project that a program asks for by a computed path, so that it can be added to the bundle. */
import { readFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { resolveLocal } from '../../../runner/loading/compiler/index.js'
import { realPathOrSelf } from '../../../runner/platform/index.js'
import type { ProgramLine } from '../guest/environment/boundary.js'
import type { ProgramBundle } from './bundle.js'
import type { ProgramFiles } from './program-files.js'
import { SCANNED_SOURCE } from './scanned-modules.js'

const RELATIVE = /^\.\.?(\/|$)/
const MODULE_FILE = /\.([cm]?[jt]sx?|json)$/
/** The kind of a file, as in `order.entity.ts`. */
const kindOf = (file: string): string | undefined => /\.\w+\.\w+$/.exec(basename(file))?.[0]

/** The name under which a bundle offers a requested file. It does not depend on the machine. */
export const requestedNameOf = (folder: string, file: string): string =>
  `project:${relative(folder, file).replaceAll(sep, '/')}`

export class RequestedFiles {
  constructor(
    private readonly bundle: ProgramBundle,
    private readonly files: ProgramFiles,
  ) {}

  /** Returns a real path, or `undefined` if `id` names no module of the project that the program may read. */
  find(id: string, caller: ProgramLine | undefined): string | undefined {
    try {
      const path = RELATIVE.test(id)
        ? this.isOwnImport(caller) && resolve(this.bundle.folder, dirname(caller!.file), id)
        : /^(\/|file:)/.test(id) &&
          this.files.realPathOf(id.startsWith('/') ? id : decodeURIComponent(new URL(id).pathname))
      if (!path) return undefined
      // The project's loader also finds TypeScript files, whoever asks for them.
      const file = resolveLocal(path, resolve(this.bundle.folder, this.bundle.entry))
      return file !== undefined && MODULE_FILE.test(file) && this.files.mayRead(file) ? file : undefined
    } catch {
      return undefined
    }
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
