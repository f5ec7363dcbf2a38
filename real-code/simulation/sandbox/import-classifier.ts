/** Decides what happens when a program asks for a module that is not in its bundle. */
import { createRequire, isBuiltin } from 'node:module'
import { resolve } from 'node:path'
import type { ImportKind, NativePackage, ProgramLine } from '../guest/environment/boundary.js'
import { type Aliases, isFilePath } from './aliases.js'
import type { ProgramBundle } from './bundle.js'
import { hasherAt } from './hasher-calls.js'
import { hasherOf } from './native-packages.js'
import { type ExternalImport, resolveFrom } from './resolution.js'

const PACKAGE_NAME = /^(@[^/]+\/)?\w[^/]*$/

function isNotInstalled(importer: string, id: string): boolean {
  try {
    createRequire(importer).resolve(id)
    return false
  } catch (error) {
    return (error as { code?: string }).code === 'MODULE_NOT_FOUND'
  }
}

/** Packages also look for each other by path, under the working directory. */
const packageNameOf = (id: string): string => id.replace(/^\/node_modules\/(?=(@[^/]+\/)?[^/]+$)/, '')

export class ImportClassifier {
  private readonly computed = new Map<string, ExternalImport>()
  private readonly hashers = new Map<string, NativePackage | undefined>()

  /** `absences` receives a sentence for each module that is reported as missing. */
  constructor(
    private readonly bundle: ProgramBundle,
    private readonly alias: Aliases,
    private readonly absences: Set<string>,
  ) {}

  classify(id: string, callers: () => readonly ProgramLine[]): ImportKind {
    if (isBuiltin(id)) return 'builtin'
    if (String(id).endsWith('.node')) return 'native'
    const { kind, assumption } =
      this.bundle.externals.get(id) ?? this.classifyComputed(packageNameOf(String(id)), callers())
    if (assumption !== undefined) this.absences.add(assumption)
    return kind
  }

  /** A replacement takes precedence, and a subpath of a hasher is not its interface. */
  findHasher(id: string, [caller]: readonly ProgramLine[]): NativePackage | undefined {
    const { folder, entry, externals } = this.bundle
    if (!PACKAGE_NAME.test(id) || (Object.hasOwn(this.alias, id) && !externals.has(id))) return undefined
    const key = `${id}\0${caller?.file}`
    if (!this.hashers.has(key)) {
      const file = resolveFrom(resolve(folder, caller?.file ?? entry), id) ?? resolveFrom(resolve(folder, entry), id)
      const name = file === undefined ? undefined : hasherOf(file)
      this.hashers.set(key, name === undefined ? undefined : hasherAt(name, file!))
    }
    return this.hashers.get(key)
  }

  /** A package is missing only if no caller could load it. The folder from which a path starts is unknown. */
  private classifyComputed(id: string, frames: readonly ProgramLine[]): ExternalImport {
    const { folder, entry } = this.bundle
    const isReplaced = Object.keys(this.alias).some((name) => `${id}/`.startsWith(`${name}/`))
    if (isReplaced || isFilePath(id) || /[:#]/.test(id)) return { kind: 'computed' }
    const importers = [entry, ...frames.map(({ file }) => file)]
    const key = [id, ...importers].join('\0')
    if (!this.computed.has(key)) {
      const isMissing = importers.every((file) => isNotInstalled(resolve(folder, file), id))
      const assumption = `the program asks for ${id}, which is not installed`
      this.computed.set(key, isMissing ? { kind: 'missing', assumption } : { kind: 'computed' })
    }
    return this.computed.get(key)!
  }
}
