/** Model files in Node. */
import { realpathSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BuildFailure } from 'esbuild'
import { OWN_FOLDER } from '../platform/package-paths.js'
import type { RunnerHost } from './host.js'

let loader: Promise<typeof import('../compiler/register.js')> | undefined

/** Registers the loader on first use, because most commands and workers load no file. */
function startLoader(): Promise<typeof import('../compiler/register.js')> {
  loader ??= import('../compiler/register.js').then((module) => {
    module.registerLoader()
    return module
  })
  return loader
}

export const nodeFiles: RunnerHost['files'] = {
  kindOf(path) {
    const found = statSync(path, { throwIfNoEntry: false })
    return found && (found.isFile() ? 'file' : 'other')
  },
  startLoader,
  async import(path) {
    const { importSource } = await startLoader()
    return rejectIfStuck(importSource(path))
  },
  async importInstrumented(path, instrument) {
    const { requireInstrumented } = await import('../compiler/instrumented.js')
    return requireInstrumented(realpathSync(path), instrument)
  },
  async locateError(error, path) {
    const ownFolder = fileURLToPath(OWN_FOLDER)
    const isUserFrame = (line: string): boolean =>
      /\.[cm]?[jt]sx?[:?]/.test(line) && !line.includes('node_modules') && !line.includes(ownFolder)
    const frame = error.stack?.split('\n').find(isUserFrame)
    if (frame !== undefined) return (await startLoader()).withoutReloadQuery(frame)
    return error instanceof SyntaxError ? syntaxErrorIn(path) : undefined
  },
}

/**
 * Rejects if the event loop drains first. Node would otherwise exit silently on a top-level `await` that never settles.
 */
function rejectIfStuck<T>(loading: Promise<T>): Promise<T> {
  return new Promise((settle, reject) => {
    const onIdle = () => reject(new Error('its top-level await never ends'))
    process.once('beforeExit', onIdle)
    loading.then(settle, reject).finally(() => process.off('beforeExit', onIdle))
  })
}

/** Locates a syntax error in the file or its imports with esbuild, because Node reports no position. */
async function syntaxErrorIn(path: string): Promise<string | undefined> {
  const { build } = await import('esbuild')
  const options = { bundle: true, packages: 'external', platform: 'node', write: false, logLevel: 'silent' } as const
  try {
    await build({ ...options, entryPoints: [path] })
    return undefined
  } catch (error) {
    const { errors = [] } = error as Partial<BuildFailure>
    const found = errors.find(({ location }) => location !== null)?.location
    return found ? `at ${resolve(found.file)}:${found.line}:${found.column + 1}` : undefined
  }
}
