/** The child process of `ProjectBundler`. Reads esbuild's options as JSON, and prints the output or the errors. */
import { json } from 'node:stream/consumers'
import { type BuildFailure, type BuildOptions, build } from 'esbuild'
import { projectPlugin } from './bundler-plugin.js'
import { usedDependencies } from './disk-cache.js'

const options = (await json(process.stdin)) as BuildOptions
const result = await build({ ...options, write: false, plugins: [projectPlugin] }).then(
  ({ outputFiles, metafile }) => ({ outputFiles: outputFiles.map(({ path, text }) => ({ path, text })), metafile }),
  (error: Partial<BuildFailure>) => {
    if (error.errors === undefined) throw error
    return { errors: error.errors }
  },
)
process.stdout.write(JSON.stringify({ ...result, dependencies: [...usedDependencies] }))
