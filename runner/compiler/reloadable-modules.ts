/**
 * Makes Node evaluate a model's modules again: its own files, and the packages that they import, which may have state too. Only
 * Faultline and the packages that it provides stay loaded. Node never drops an ES module, so each load has a URL of its own.
 */
import { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isModuleNamespaceObject } from 'node:util/types'
import { onReload, preventReload } from '../../kernel/base/index.js'
import { fileFingerprint, findInAncestors, isRegularFile } from '../platform/file-status.js'
import { OWN_FOLDER, PACKAGE } from '../platform/package-paths.js'
import { isProjectFile } from './paths.js'
import { PROVIDED_PACKAGES } from './resolve.js'

const RELOAD_QUERY = /[?&]faultline-reload=\d+/g

/** Undefined unless this thread may reload. */
let modelFiles: Set<string> | undefined
let reloads = 0
const packageFiles = new Map<string, string>()

/** Call it before the first model loads. */
export function trackModelModules(): void {
  const files = new Set<string>()
  modelFiles = files
  onReload(() => {
    const { cache } = createRequire(PACKAGE)
    for (const file of files) {
      // An addon cannot be unloaded, and `require` gives an ES module no new URL.
      if (file.endsWith('.node') || isModuleNamespaceObject(cache[file]?.exports)) preventReload()
      delete cache[file]
    }
    files.clear()
    reloads++
  })
}

export type PackageFingerprints = readonly (readonly [file: string, fingerprint: string])[]

/** The fingerprints of the installed files and manifests in use, as they were when they were read. Node reads a manifest only once. */
export const packageFingerprints = (): PackageFingerprints => [...packageFiles]

export const arePackagesUnchanged = (files: PackageFingerprints): boolean =>
  files.every(([file, fingerprint]) => fileFingerprint(file) === fingerprint)

function notePackageOf(file: string): void {
  const note = (path: string): boolean => {
    packageFiles.getOrInsertComputed(path, fileFingerprint)
    return isRegularFile(path)
  }
  if (!isProjectFile(file)) note(file)
  findInAncestors(dirname(file), 'package.json', note)
}

/** Returns the URL from which to import a file of the model. */
export function urlOfModelModule(url: string): string {
  if (modelFiles === undefined) return url
  const file = fileURLToPath(url)
  modelFiles.add(file)
  notePackageOf(file)
  if (reloads === 0) return url
  const current = new URL(url)
  current.searchParams.set('faultline-reload', String(reloads))
  return current.href
}

/** Like `urlOfModelModule`, for whatever any module imports or requires. */
export function urlOfDependency(url: string, specifier: string, importer: string | undefined): string {
  if (importer === undefined || !modelFiles?.has(importer) || !url.startsWith('file:')) return url
  if (!PROVIDED_PACKAGES.test(specifier) && !url.startsWith(OWN_FOLDER.href)) return urlOfModelModule(url)
  notePackageOf(fileURLToPath(url))
  return url
}

/** Returns a stack frame as it would be after the first load. */
export const withoutReloadQuery = (frame: string): string => frame.replaceAll(RELOAD_QUERY, '')
