/** Keeps a bundle for the workers of its check and for later checks, until anything that it was built from changes. */
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { deserialize, serialize } from 'node:v8'
import { cacheFolder, readCacheFile, writeCacheFile } from '../platform/cache-folder.js'
import { isRegularFile } from '../platform/file-status.js'
import { BUILD, isBuilt } from '../platform/package-paths.js'
import { BuildInputs } from './build-inputs.js'
import { requireDependency } from './esbuild.js'
import { snapshotFolders, type WatchedFolders } from './watched-paths.js'

/** Smaller bundles are built too quickly to be worth a file. */
const STORED_LENGTH_MIN = 500_000

interface Bundled {
  readonly code: string
  readonly files: readonly string[]
}

interface StoredBundle<Bundle> {
  readonly folders: WatchedFolders
  readonly digest: string
  readonly bundle: Bundle
}

/** What a build depends on besides files. Faultline's sources have no digest, so their bundles serve only one process. */
function toolchain(): unknown[] {
  const { NODE_OPTIONS, NODE_PATH, NODE_PRESERVE_SYMLINKS, ESBUILD_BINARY_PATH, HOME } = process.env
  return [
    isBuilt ? readFileSync(BUILD, 'utf8') : [process.pid, performance.timeOrigin],
    ...['esbuild', 'acorn'].map((name) => requireDependency(`${name}/package.json`).version),
    process.version,
    process.execArgv.filter((flag) => /^(-C|--conditions|--preserve-symlinks)/.test(flag)),
    [NODE_OPTIONS, NODE_PATH, NODE_PRESERVE_SYMLINKS, ESBUILD_BINARY_PATH, HOME],
  ]
}

/** `key` must survive JSON. `build` must add to `inputs` whatever it looks for on disk, whether or not it finds it. */
export function storedBundle<Bundle extends Bundled>(key: unknown, build: (inputs: BuildInputs) => Bundle): Bundle {
  const inputs = new BuildInputs()
  const folder = cacheFolder()
  if (folder === undefined) return build(inputs)
  const name = `${hash('sha256', JSON.stringify([key, toolchain()]))}.bundle`
  const content = readCacheFile(folder, name)
  const stored = content && (deserialize(content) as StoredBundle<Bundle>)
  if (stored !== undefined && snapshotFolders(stored.folders).digest === stored.digest) return stored.bundle
  const startMs = Date.now()
  const bundle = build(inputs)
  if (bundle.code.length < STORED_LENGTH_MIN) return bundle
  const folders = inputs.watchedFolders()
  const { digest, changedMs } = snapshotFolders(folders)
  // A file that changed during the build may have been read in either state.
  if (Math.floor(changedMs()) <= startMs && bundle.files.every(isRegularFile))
    writeCacheFile(folder, name, serialize({ folders, digest, bundle } satisfies StoredBundle<Bundle>))
  return bundle
}
