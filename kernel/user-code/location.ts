/** Source locations in the user's code, taken from stack traces. In a browser they need a `SourceHost`. */

import type { SourceLocation } from '../base/errors.js'
import { ModelError } from '../base/errors.js'
import { sourceHost } from './source-host.js'

/** Anything with a stack trace. V8 formats the trace on first access, so an unread one is cheap. */
export interface StackHolder {
  readonly stack?: string | undefined
}

export type Callee = (...args: never[]) => unknown

const FRAME =
  /^\s+at (?:async )?(?:.*? \()??((?:file:\/\/|node:|data:\S*\?filePath=|\/|[A-Za-z]:[\\/]).*?):(\d+):(\d+)\)?$/
/** The guards' own wrappers of methods stand between the user's code and a hook. Their names start with `guarded`. */
const WRAPPER_NAME = /^guarded[A-Z]/
const WRAPPER_FRAME = /^\s+at ([\w$ ]+\.)?guarded[A-Z]/
const isOutsideImmutable = (file: string): boolean => !/\/node_modules\/immutable\/|\/immutable(\.\w+)?\.js$/.test(file)
/** The models that the tests of a leaf define count as the user's code. */
const LIBRARY_FOLDER =
  /^(dist[^/]*|api|checkers|explore|kernel|models|properties|real-code|real-systems|runner|sharding|traces)\/(?!test\/)/

export function captureStack(callee: Callee, limit = 24): StackHolder {
  const holder: { stack?: string } = {}
  const previous = Error.stackTraceLimit
  Error.stackTraceLimit = limit
  Error.captureStackTrace?.(holder, callee)
  Error.stackTraceLimit = previous
  const host = sourceHost
  const translated = (): string => host!.translateStack(String(holder.stack), limit)
  return host === undefined ? holder : Object.defineProperty({}, 'stack', { get: translated, enumerable: true })
}

function parseFrames({ stack }: StackHolder): SourceLocation[] {
  return (sourceHost?.translateStack(String(stack)) ?? String(stack)).split('\n').flatMap((text) => {
    const [, address, line, column] = FRAME.exec(text) ?? []
    if (address === undefined) return []
    const location = { file: toPath(address), line: Number(line), column: Number(column) }
    return WRAPPER_FRAME.test(text) && !isUserCode(location) ? [] : [location]
  })
}

export function toPath(address: string): string {
  if (!address.startsWith('file:')) return address.replaceAll('\\', '/')
  return decodeURIComponent(new URL(address).pathname).replace(/^\/(?=[A-Za-z]:)/, '')
}

/** Faultline's own folder, or null in a bundle, where its code cannot be distinguished from the user's. */
let packageRoot: string | null | undefined

export function packageFolder(): string | null {
  if (packageRoot === undefined) {
    const own = parseFrames(captureStack(captureStack, 1))[0]?.file ?? ''
    packageRoot = (/^(.*\/)kernel\/[\w-]+\/[\w-]+\.ts$/.exec(own) ?? /^(.*\/)dist\/.*\.js$/.exec(own))?.[1] ?? null
  }
  return packageRoot
}

/** Whether a path is in Faultline's own source, other than a shipped model. */
export function isToolSource(path: string): boolean {
  const root = packageFolder()
  if (root === null || !path.startsWith(root)) return false
  return LIBRARY_FOLDER.test(path.slice(root.length)) && !path.startsWith(`${root}models/`)
}

/**
 * Throws `ModelError` for the user's code if tsx hides its source, since a mistake could not be told from an idiom. When an
 * ES module imports a CommonJS file, tsx may run it as `data:text/javascript,<code>?filePath=<path>`, without a source map.
 */
function isUserCode({ file }: SourceLocation): boolean {
  const root = packageFolder()
  const encoded = /^data:.*?\?filePath=(.+)$/.exec(file)?.[1]
  const hidden = encoded && decodeURIComponent(encoded).replaceAll('\\', '/').replace(/\?.*/, '')
  if (root === null || file.startsWith('node:') || (hidden ?? file).includes('/node_modules/')) return false
  if (hidden !== undefined) throw new ModelError(displayPath(hidden), HIDDEN_SOURCE)
  return !file.startsWith(root) || file.endsWith('.test.ts') || !LIBRARY_FOLDER.test(file.slice(root.length))
}

const HIDDEN_SOURCE =
  'cannot be checked for mistakes, because tsx hides the source lines of a CommonJS file that an ES module imports. ' +
  'Give this file and the files that import it the same extension (all .ts or all .mts), or pass the path of the model file instead of its suite'

export const findUserFrame = (holder: StackHolder): SourceLocation | undefined => parseFrames(holder).find(isUserCode)

/** Returns the innermost frame outside Immutable, provided that it is in the user's code. */
export function findUserCaller(holder: StackHolder, isCaller = isOutsideImmutable): SourceLocation | undefined {
  const caller = parseFrames(holder).find(({ file }) => isCaller(file))
  return caller !== undefined && isUserCode(caller) ? caller : undefined
}

/** Lists the user's frames at the top of the stack, innermost first. They may call each other through Immutable. */
export function listUserCallers(holder: StackHolder): SourceLocation[] {
  const frames = parseFrames(holder).filter(({ file }) => isOutsideImmutable(file))
  const end = frames.findIndex((frame) => !isUserCode(frame))
  return end < 0 ? frames : frames.slice(0, end)
}

/** Returns the outermost of the user's frames at the top of the stack. While a file loads, that is a line of that file. */
export function findOutermostCaller(holder: StackHolder): SourceLocation | undefined {
  const frames = parseFrames(holder)
  const end = frames.findIndex((frame) => !isUserCode(frame))
  return frames[(end < 0 ? frames.length : end) - 1]
}

/** Enough to pass through any operation of Immutable. */
const CALLER_FRAMES_MAX = 32
/** Enough to pass through the guards' own wrappers. */
const READER_FRAMES_MAX = 4

const isWrapper = (site: NodeJS.CallSite): boolean =>
  WRAPPER_NAME.test(site.getFunctionName() ?? '') &&
  !isUserCode({ file: toPath(site.getFileName()!), line: 0, column: 0 })

/**
 * Locates the user's code that reached a hook. Applying source maps to a stack trace is slow, so it is done once per call
 * site, and equal sites give the same object.
 */
export class CallSites {
  readonly #locations = new Map<string, SourceLocation | null>()

  /** Returns the caller of `hook`, directly or through Immutable, provided that it is in the user's code. */
  findCaller(hook: Callee): SourceLocation | undefined {
    return this.#find(hook, CALLER_FRAMES_MAX, isOutsideImmutable)
  }

  /** Returns the code that read a property, provided that it is the user's. Immutable probes properties too. */
  findReader(hook: Callee): SourceLocation | undefined {
    return this.#find(hook, READER_FRAMES_MAX, () => true)
  }

  #find(hook: Callee, frames: number, isCaller: (file: string) => boolean): SourceLocation | undefined {
    const locate = (): SourceLocation | null => findUserCaller(captureStack(hook, frames), isCaller) ?? null
    if (sourceHost !== undefined) {
      const location = locate()
      return this.#locations.getOrInsert(JSON.stringify(location), location) ?? undefined
    }
    const site = captureCallSites(hook, frames).find(
      (site) => site.getFileName() && isCaller(site.getFileName()!.replaceAll('\\', '/')) && !isWrapper(site),
    )
    const key = site && `${site.getFileName()}:${site.getLineNumber()}:${site.getColumnNumber()}`
    if (key === undefined) return undefined
    // Not `getOrInsertComputed`: it may be `hook`, and its frame would then be the one at which the stack is cut.
    if (!this.#locations.has(key)) this.#locations.set(key, locate())
    return this.#locations.get(key) ?? undefined
  }
}

function captureCallSites(callee: Callee, limit: number): readonly NodeJS.CallSite[] {
  const { prepareStackTrace } = Error
  Error.prepareStackTrace = (_, sites) => sites
  try {
    const sites: unknown = captureStack(callee, limit).stack
    return Array.isArray(sites) ? sites : []
  } finally {
    Error.prepareStackTrace = prepareStackTrace
  }
}

/** Shortens a path below the working directory. */
export function displayPath(file: string): string {
  const folder = sourceHost?.folder ?? `${toPath(globalThis.process?.cwd?.() ?? '.')}/`
  return folder !== '//' && file.startsWith(folder) ? file.slice(folder.length) : file
}

/** Returns a message suffix such as ` (model.ts:12)`, or nothing for an unknown location. */
export const locationSuffix = (location: SourceLocation | undefined): string =>
  location === undefined ? '' : ` (${displayPath(location.file)}:${location.line})`
