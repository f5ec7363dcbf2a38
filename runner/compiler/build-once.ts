/**
 * Runs esbuild in a process that ends with the build. By default a synchronous build starts a thread and a process that
 * last as long as their caller, and so take about 55 MB for each worker.
 */
import type * as Esbuild from 'esbuild'
import { requireDependency } from './esbuild.js'

/** esbuild reads the first when it loads, and the second, its limit on output, at each build. */
const VARIABLES = { ESBUILD_WORKER_THREADS: '0', ESBUILD_MAX_BUFFER: String(2 ** 31) }

/** esbuild starts its process in the working directory of its loading, which may since have been left and removed. */
let loaded: { readonly cwd: string; readonly instance: typeof Esbuild } | undefined

/** Other code in this thread may use the shared instance, which must keep its settings. */
function loadOwnInstance(): typeof Esbuild {
  const { cache, resolve } = requireDependency
  const path = resolve('esbuild')
  const shared = cache[path]
  delete cache[path]
  try {
    return requireDependency('esbuild')
  } finally {
    if (shared === undefined) delete cache[path]
    else cache[path] = shared
  }
}

/** Takes, returns and throws what esbuild's `buildSync` does. */
export const buildOnce: typeof Esbuild.buildSync = (options) => {
  const saved = Object.keys(VARIABLES).map((name) => [name, process.env[name]] as const)
  Object.assign(process.env, VARIABLES)
  try {
    const cwd = process.cwd()
    if (loaded?.cwd !== cwd) loaded = { cwd, instance: loadOwnInstance() }
    return loaded.instance.buildSync(options)
  } finally {
    for (const [name, value] of saved)
      if (value === undefined) delete process.env[name]
      else process.env[name] = value
  }
}
