/** Bundles a user's code synchronously, under the loader's compile rule. */
import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BuildFailure, BuildOptions, Message, Metafile } from 'esbuild'
import { programUrl } from '../../platform/package-paths.js'
import { buildOnce } from './build-once.js'
import { needsProjectPlugin } from './bundler-plugin.js'

export interface BundleOutput {
  readonly outputFiles: readonly { readonly path: string; readonly text: string }[]
  readonly metafile: Metafile
}

/**
 * Like esbuild's `buildSync`, and throws as that does. `buildSync` takes no plugins, so the few projects that need one
 * are bundled again in a child process.
 */
export function bundleProjectSync(given: BuildOptions & { readonly absWorkingDir: string }): BundleOutput {
  const options = { ...given, write: false, metafile: true } as const
  const needsPlugin = (files: readonly string[]) =>
    files.map((file) => resolve(options.absWorkingDir, file)).some(needsProjectPlugin)
  try {
    const output = buildOnce(options)
    if (!needsPlugin(Object.keys(output.metafile.inputs))) return output
  } catch (error) {
    const { errors = [] } = error as Partial<BuildFailure>
    if (!needsPlugin(errors.flatMap(({ location }) => location?.file ?? []))) throw error
  }
  return bundleInChild(options)
}

function bundleInChild(options: BuildOptions): BundleOutput {
  const { stdout, stderr, status, error } = spawnSync(
    process.execPath,
    [fileURLToPath(programUrl('runner/loading/compiler/bundle-host'))],
    {
      input: JSON.stringify(options),
      encoding: 'utf8',
      maxBuffer: Infinity,
    },
  )
  if (status !== 0) throw error ?? new Error(`the bundler failed: ${stderr}`)
  const result = JSON.parse(stdout) as BundleOutput | { readonly errors: readonly Message[] }
  if ('errors' in result) throw Object.assign(new Error(result.errors[0]?.text), result)
  return result
}
