/** Source locations in the user's code, taken from stack traces. In a browser they need a `SourceHost`. */
import { hiddenPathOf, refuseHiddenSource } from './hidden-source.js'
import { sourceHost } from './source-host.js'

export interface SourceLocation {
  /** Absolute path. */
  readonly file: string
  /** Line and column count from 1. */
  readonly line: number
  readonly column: number
}

/** Anything with a stack trace. V8 formats the trace on first access, so an unread one is cheap. */
export interface StackHolder {
  readonly stack?: string | undefined
}

export type Callee = (...args: never[]) => unknown

const FRAME =
  /^\s+at (?:async )?(?:.*? \()??((?:file:\/\/|node:|data:\S*\?filePath=|\/|[A-Za-z]:[\\/]).*?):(\d+):(\d+)\)?$/
/** The guards' own wrappers of methods stand between the user's code and a hook. Their names start with `guarded`. */
const WRAPPER_NAME = /^guarded[A-Z]/
const WRAPPER_FRAME = /^\s+at ([\w$]+\.)?guarded[A-Z]/
const IMMUTABLE = /\/node_modules\/immutable\/|\/immutable(\.\w+)?\.js$/
const LIBRARY_FOLDER = /^(dist[^/]*|api|checkers|explore|kernel|models|programs|properties|runner|systems|traces)\//

export function captureStack(callee: Callee, limit = 24): StackHolder {
  const holder: { stack?: string } = {}
  const previous = Error.stackTraceLimit
  Error.stackTraceLimit = limit
  Error.captureStackTrace?.(holder, callee)
  Error.stackTraceLimit = previous
  const host = sourceHost
  if (host === undefined) return holder
  return {
    get stack() {
      return host.translateStack(String(holder.stack), limit)
    },
  }
}

function parseFrames({ stack }: StackHolder): SourceLocation[] {
  return (sourceHost?.translateStack(String(stack)) ?? String(stack)).split('\n').flatMap((text) => {
    const [, address, line, column] = FRAME.exec(text) ?? []
    if (address === undefined) return []
    const location = { file: toPath(address), line: Number(line), column: Number(column) }
    return WRAPPER_FRAME.test(text) && !isUserCode(location) ? [] : [location]
  })
}

function toPath(address: string): string {
  if (!address.startsWith('file:')) return address.replaceAll('\\', '/')
  return decodeURIComponent(new URL(address).pathname).replace(/^\/(?=[A-Za-z]:)/, '')
}

/** Faultline's own folder, or null in a bundle, where its code cannot be distinguished from the user's. */
let packageRoot: string | null | undefined

export function packageFolder(): string | null {
  if (packageRoot === undefined) {
    const own = parseFrames(captureStack(captureStack, 1))[0]?.file ?? ''
    packageRoot = (/^(.*\/)kernel\/guards\/\w+\.ts$/.exec(own) ?? /^(.*\/)dist\/.*\.js$/.exec(own))?.[1] ?? null
  }
  return packageRoot
}

/** Whether a path is in Faultline's own source, other than a shipped model. */
export function isToolSource(path: string): boolean {
  const root = packageFolder()
  if (root === null || !path.startsWith(root)) return false
  return LIBRARY_FOLDER.test(path.slice(root.length)) && !path.startsWith(`${root}models/`)
}

/** Throws `ModelError` for the user's code if tsx hides its source. */
function isUserCode({ file }: SourceLocation): boolean {
  const root = packageFolder()
  const hidden = hiddenPathOf(file)
  if (root === null || file.startsWith('node:') || (hidden ?? file).includes('/node_modules/')) return false
  if (hidden !== undefined) refuseHiddenSource(displayPath(hidden))
  return !file.startsWith(root) || file.endsWith('.test.ts') || !LIBRARY_FOLDER.test(file.slice(root.length))
}

export const findUserFrame = (holder: StackHolder): SourceLocation | undefined => parseFrames(holder).find(isUserCode)

/** Returns the innermost frame outside Immutable, provided that it is in the user's code. */
export function findUserCaller(holder: StackHolder): SourceLocation | undefined {
  const caller = parseFrames(holder).find(({ file }) => !IMMUTABLE.test(file))
  return caller !== undefined && isUserCode(caller) ? caller : undefined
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
  readonly #locations = new Map<string, SourceLocation | undefined>()

  /** Returns the caller of `hook`, directly or through Immutable, provided that it is in the user's code. */
  findCaller(hook: Callee): SourceLocation | undefined {
    if (sourceHost !== undefined) return this.#intern(findUserCaller(captureStack(hook, CALLER_FRAMES_MAX)))
    return this.#find(hook, CALLER_FRAMES_MAX, (site, file) => !IMMUTABLE.test(file) && !isWrapper(site))
  }

  /** Returns the code that read a property, provided that it is the user's. Immutable probes properties too. */
  findReader(hook: Callee): SourceLocation | undefined {
    if (sourceHost !== undefined)
      return this.#intern(parseFrames(captureStack(hook, READER_FRAMES_MAX)).slice(0, 1).find(isUserCode))
    return this.#find(hook, READER_FRAMES_MAX, (site) => !isWrapper(site))
  }

  #intern(location: SourceLocation | undefined): SourceLocation | undefined {
    if (location === undefined) return undefined
    const key = `${location.file}:${location.line}:${location.column}`
    if (!this.#locations.has(key)) this.#locations.set(key, location)
    return this.#locations.get(key)
  }

  #find(hook: Callee, frames: number, isCaller: (site: NodeJS.CallSite, file: string) => boolean) {
    const sites = captureCallSites(hook, frames)
    const index = sites.findIndex(
      (site) => Boolean(site.getFileName()) && isCaller(site, site.getFileName()!.replaceAll('\\', '/')),
    )
    const site = sites[index]
    if (site === undefined) return undefined
    const key = `${site.getFileName()}:${site.getLineNumber()}:${site.getColumnNumber()}`
    if (!this.#locations.has(key)) {
      const stack = String(captureStack(hook, index + 1).stack)
        .split('\n')
        .at(-1)
      this.#locations.set(key, parseFrames({ stack }).find(isUserCode))
    }
    return this.#locations.get(key)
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
