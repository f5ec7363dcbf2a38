/** Gives a user's import of `faultline` the modules of the image, so that a thread has one copy of Faultline. */
import { fileURLToPath } from 'node:url'
import { type BuiltModule, IMAGE_KEY, ownImage } from '../platform/image/index.js'
import { OWN_FOLDER } from '../platform/package-paths.js'

const BUILD_FOLDER = fileURLToPath(OWN_FOLDER)

/** Returns the path in dist/ if this thread runs the image, and `file` is a public entry point of the same build. */
function entryPointAt(file: string): string | undefined {
  if (ownImage === undefined || !file.startsWith(BUILD_FOLDER)) return undefined
  const path = file.slice(BUILD_FOLDER.length).replaceAll('\\', '/')
  return Object.hasOwn(ownImage.publicNames, path) ? path : undefined
}

/** Returns from the image what `file` exports, for `require`. */
export function imageExports(file: string): BuiltModule | undefined {
  const path = entryPointAt(file)
  return path === undefined
    ? undefined
    : Object.defineProperty({ ...ownImage!.load(path) }, '__esModule', { value: true })
}

/** Returns the source of an ES module that exports from the image what `file` exports. */
export function imageFacade(file: string): string | undefined {
  const path = entryPointAt(file)
  if (path === undefined) return undefined
  return `export const { ${ownImage!.publicNames[path]} } = globalThis[Symbol.for('${IMAGE_KEY}')].load('${path}')`
}
