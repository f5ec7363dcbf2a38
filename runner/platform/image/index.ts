/**
 * The image is the build as scripts, from which the command line and the worker threads run. V8 can cache the bytecode of a
 * script with every function that has run, whereas Node resolves, reads and compiles every ES module in every thread.
 *
 * Each module is in exactly one script, or *part*, which is loaded when an entry point or a dynamic import needs it. So a
 * dynamic import is the way to keep code out of the commands that do not use it. See tools/image.mjs.
 */
import { OWN_FOLDER } from '../package-paths.js'

export type BuiltModule = Record<string, unknown>

export interface Image {
  /** Identifies the build. */
  readonly digest: string
  /** The names that each public entry point exports, by its path in dist/, such as `index.js`. */
  readonly publicNames: Readonly<Record<string, readonly string[]>>
  /** Returns the exports of an entry point, by its path in dist/. Its parts are evaluated on the first call. */
  readonly load: (path: string) => BuiltModule
  /** Names something that this thread has done. Returns whether `saveCode` has anything to write. */
  readonly noteActivity: (activity: string) => boolean
  /** Caches the bytecode compiled so far, for each loaded part whose cache lacks an activity. It may write several megabytes. */
  readonly saveCode: () => void
}

export const IMAGE_KEY = 'faultline.image'

/** Defined by the build, in the image only. Another copy of Faultline in the same thread has its own modules. */
declare const FAULTLINE_IMAGE: Image | undefined

/** Undefined if this code runs as ES modules. */
export const ownImage: Image | undefined = typeof FAULTLINE_IMAGE === 'undefined' ? undefined : FAULTLINE_IMAGE

/** Imports an entry point of the code that is running, by its path in dist/ or in the sources. */
export const importBuilt = async (path: string): Promise<BuiltModule> =>
  ownImage?.load(path) ?? (await import(new URL(path, OWN_FOLDER).href))
