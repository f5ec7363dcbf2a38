/** Gives a user's import of `faultline` the modules of the image, so that a thread has one copy of Faultline. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isRegularFile } from '../platform/file-status.js'
import { OWN_FOLDER } from '../platform/package-paths.js'
import type { ModuleGraph } from './module-graph.js'

const BUILD_FOLDER = fileURLToPath(OWN_FOLDER)

/** An ES module reads all of its exports at once, so `PROPERTIES_ENTRY` loads every model. `NARROW_FACADE` omits those exports. */
export const PROPERTIES_ENTRY = join(BUILD_FOLDER, 'properties', 'index.js')
export const NARROW_FACADE = join(BUILD_FOLDER, 'properties', 'narrow.facade.js')

/** Whether `NARROW_FACADE` has all that the file imports from `specifier`. */
export function fitsNarrowFacade(file: string, graph: ModuleGraph, specifier: string): boolean {
  const { code, imports, namespaces } = graph.compiled(file)
  const exported: readonly string[] = readFileSync(NARROW_FACADE, 'utf8').match(/(?<= as )\w+/g) ?? []
  // A dynamic import may read any name.
  if (/\bimport\s*\(/.test(code) || namespaces.includes(specifier)) return false
  return imports.every(({ from, name }) => exported.includes(name) || from !== specifier)
}

/** Returns the key in `Image.modules` if `file` is a public entry point of this build. */
export const imageModuleOf = (file: string): string | undefined =>
  file.startsWith(BUILD_FOLDER) && file.endsWith('.js') && isRegularFile(facadeFileOf(file))
    ? file.slice(BUILD_FOLDER.length).replaceAll('\\', '/')
    : undefined

/** Returns the source of an ES module that exports from the image what `file` exports. */
export const imageFacade = (file: string): string | undefined =>
  imageModuleOf(file) && readFileSync(facadeFileOf(file), 'utf8')

const facadeFileOf = (file: string): string => file.replace(/\.js$/, '.facade.js')
