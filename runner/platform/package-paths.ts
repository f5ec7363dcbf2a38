/** Locations of the package's own files. */

/** False when running from the sources. The build puts this module in a chunk of `dist/cli`, and in a part of `dist/image`. */
export const isBuilt = !import.meta.url.endsWith('.ts')
export const PACKAGE = new URL('../../package.json', import.meta.url)
const DIST = new URL('dist/', PACKAGE)
/** The root of Faultline's own code, to recognise its frames in stack traces. */
export const OWN_FOLDER = isBuilt ? new URL('..', import.meta.url) : new URL('.', PACKAGE)

/** Locates a module that Node starts by path. It must be listed in tools/build.mjs, and cannot run from the sources. */
export const programUrl = (path: string): URL => new URL(`${path}.js`, isBuilt ? OWN_FOLDER : DIST)

export const TEMPLATE = new URL('cli/init/template/', OWN_FOLDER)
export const VIEWER = new URL('viewer/', OWN_FOLDER)
/** Prebuilt bundles for models in pages: see tools/parts.mjs. */
export const PARTS = new URL('parts/', OWN_FOLDER)
export const MODEL_NAMES = new URL('parts/names.json', isBuilt ? OWN_FOLDER : DIST)
/** A digest of the sources of this build. */
export const BUILD = new URL('build.txt', PARTS)
/** Digests of the built-in models' sources, recorded at build time. */
export const DIGESTS = new URL('digests.json', PARTS)
