/** Lets this thread import a user's TypeScript and JavaScript files. */

import { readFileSync, realpathSync } from 'node:fs'
import Module, { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { pathToFileURL } from 'node:url'
import { rememberSecretsInImports } from '../../kernel/user-code/source/index.js'
import { UPGRADE_IMMUTABLE } from '../../kernel/value/index.js'
import { findInAncestors } from '../platform/file-status.js'
import { IMAGE_KEY, ownImage } from '../platform/image/index.js'
import { registerBunPlugin } from './bun.js'
import { installRequireHooks, type ModuleExports, requireEntry } from './commonjs.js'
import { moduleHooks, threadGraph } from './hooks.js'
import { isCompiled } from './module-graph.js'
import { readJsonObject } from './paths.js'
import { urlOfModelModule } from './reloadable-modules.js'
import { resolveLocal } from './resolve.js'

export { withoutReloadQuery } from './reloadable-modules.js'

let lacksImportHooks = false
/** Jest loads the modules of a test itself, with its own transforms, and refuses hooks. */
let isLoadedByJest = false

export function registerLoader(): void {
  if (registerBunPlugin()) return
  process.setSourceMapsEnabled(true)
  if (ownImage !== undefined) Object.assign(globalThis, { [Symbol.for(IMAGE_KEY)]: ownImage })
  installRequireHooks(threadGraph)
  lacksImportHooks = true
}

function registerImportHooks(): void {
  if (!lacksImportHooks) return
  lacksImportHooks = false
  try {
    Module.registerHooks(moduleHooks)
  } catch (error) {
    isLoadedByJest = /\bJest\b/.test(String(error))
    if (!isLoadedByJest) throw error
  }
}

export async function importSource(path: string): Promise<ModuleExports> {
  const file = realpathSync(path)
  rememberSecretsInImports(file, { resolveImport: resolveLocal })
  if (/(from|require\()\s*['"]immutable['"]/.test(readFileSync(file, 'utf8'))) expectSupportedImmutable(file)
  registerImportHooks()
  // Deno skips the hooks for an import from a package that declares `"type": "commonjs"`.
  if ('deno' in process.versions && isCompiled(file) && !threadGraph.isModule(file)) {
    // Its `require` loads an ES module only after an import has.
    for (const specifier of threadGraph.faultlineImports(file))
      await import(pathToFileURL(threadGraph.resolve(specifier, file)!).href)
    return requireEntry(file)
  }
  let exports: ModuleExports
  try {
    exports = await import(urlOfModelModule(pathToFileURL(file).href))
  } catch (error) {
    if (error instanceof SyntaxError && error.message.includes("'immutable'")) expectSupportedImmutable(file)
    if (isLoadedByJest && (error as Error).name === 'SyntaxError')
      throw new Error(
        `Jest loads this file, and must compile it as it would a test: for TypeScript, add @babel/preset-typescript and "extensionsToTreatAsEsm": [".ts"]. ${(error as Error).message}`,
        { cause: error },
      )
    throw error
  }
  // Only running a CommonJS file tells all the names that it exports.
  const isRequired =
    !isLoadedByJest && !('bun' in process.versions) && isCompiled(file) && file in createRequire(file).cache
  return isRequired ? requireEntry(file) : exports
}

/** Only a model needs a recent version. The application code that it imports may keep an old one. */
function expectSupportedImmutable(file: string): void {
  const manifest = findInAncestors(dirname(file), 'node_modules/immutable/package.json')
  const version = manifest && readJsonObject<{ version?: string }>(manifest).version
  if (version && Number.parseInt(version, 10) < 4)
    throw new Error(`the project has Immutable ${version}, but ${UPGRADE_IMMUTABLE}`)
}
