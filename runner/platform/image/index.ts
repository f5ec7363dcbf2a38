/**
 * The image is the whole build as one script, from which the command line and the worker threads run. V8 can cache the
 * bytecode of a script, whereas Node resolves, reads and compiles every ES module in every thread. See tools/image.mjs.
 */
import { OWN_FOLDER } from '../package-paths.js'

export type BuiltModule = Record<string, unknown>

export interface Image {
  /** Identifies the build. */
  readonly digest: string
  /** By path in dist/, such as `index.js`. A module is evaluated on the first call. */
  readonly modules: Readonly<Record<string, () => BuiltModule>>
  /** Names something that this thread has done. Returns whether the cache lacks the bytecode of any such activity. */
  readonly noteActivity: (activity: string) => boolean
  /** Caches the bytecode compiled so far, if the cache lacks that of an activity. It writes several megabytes. */
  readonly saveCode: () => void
}

export const IMAGE_KEY = 'faultline.image'

/** Defined by the build, in the image only. Another copy of Faultline in the same thread has its own modules. */
declare const FAULTLINE_IMAGE: Image | undefined

/** Undefined if this code runs as ES modules. */
export const ownImage: Image | undefined = typeof FAULTLINE_IMAGE === 'undefined' ? undefined : FAULTLINE_IMAGE

/** Imports an entry point of the build that this code belongs to, by its path in dist/. */
export const importBuilt = async (path: string): Promise<BuiltModule> =>
  ownImage?.modules[path]?.() ?? (await import(new URL(path, OWN_FOLDER).href))
