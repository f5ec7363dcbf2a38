/** Compiles and bundles a user's code as its project would. */
export { buildOnce } from './build-once.js'
export { bundleProjectSync } from './bundle-sync.js'
export { projectPlugin } from './bundler-plugin.js'
export { cachedPerBuild } from './disk-cache.js'
export { packageTypeOf } from './module-graph.js'
export { sharedWithWorkers } from './shared-bundle.js'
export { boundNames } from './syntax.js'
