/** Stack traces that list only the program's frames, by source line, so that they are equal in every replay. */
import { PROGRAM_FILE, type ProgramLine } from './boundary.js'
import { running } from './running.js'

/** Deep enough to reach the user's code through a few layers of libraries. */
const CALL_SITE_DEPTH = 40
/** Deep enough to pass the engine's own frames, as from `exec` through `replace`. */
const BUILT_IN_DEPTH = 8
/** Deep enough to pass the frames of the environment, as from a write through a stream to its timer. */
const CALLER_DEPTH = 16
/** Deep enough to pass the frames that report a caught error. */
const CATCHER_DEPTH = 4
/** That of `util.getCallSites`. */
const DEFAULT_SITE_COUNT = 10
// The program may replace this.
const { captureStackTrace } = Error

function sourceLinesOf(sites: readonly NodeJS.CallSite[]): ProgramLine[] {
  const lines: ProgramLine[] = []
  for (const site of sites) {
    if (site.getFileName() !== PROGRAM_FILE) continue
    const line = running.host.locate(site.getLineNumber()!, site.getColumnNumber()!)
    if (line !== undefined) lines.push(line)
  }
  return lines
}

export function installStackTraces(): void {
  Error.prepareStackTrace = (error, sites) =>
    [Error.prototype.toString.call(error), ...sourceLinesOf(sites).map(({ file, line }) => `${file}:${line}`)].join(
      '\n    at ',
    )
}

const keepSites = (_: Error, sites: NodeJS.CallSite[]) => sites

/** The stack below the frame of `callee`. */
function captureSites(depth: number, callee: (...args: never[]) => unknown): NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.prepareStackTrace = keepSites
  Error.stackTraceLimit = depth
  const holder: { stack?: NodeJS.CallSite[] | string } = {}
  captureStackTrace(holder, callee)
  const sites = holder.stack
  Error.prepareStackTrace = prepareStackTrace
  Error.stackTraceLimit = stackTraceLimit
  // V8 skips `prepareStackTrace` while it formats another stack.
  return typeof sites === 'object' ? sites : []
}

/** The program's frames on the current stack, innermost first, including the callers that await it. */
export const captureFrames = (): ProgramLine[] => sourceLinesOf(captureSites(CALL_SITE_DEPTH, captureFrames))

/** `util.getCallSites`. As in a stack trace, only the program's frames are listed, and no column is known. */
export function getCallSites(countOrOptions?: unknown): object[] {
  const sites = captureSites(CALL_SITE_DEPTH, getCallSites).flatMap((site) =>
    sourceLinesOf([site]).map(({ file, line }) => ({
      __proto__: null,
      functionName: site.getFunctionName() ?? '',
      scriptId: file,
      scriptName: running.host.pathOf(file),
      lineNumber: line,
      columnNumber: 1,
      column: 1,
    })),
  )
  return sites.slice(0, typeof countOrOptions === 'number' ? countOrOptions : DEFAULT_SITE_COUNT)
}

export function isCalledByProgram(callee: (...args: never[]) => unknown): boolean {
  const files = captureSites(BUILT_IN_DEPTH, callee).map((site) => site.getFileName())
  return files.find((file) => file?.startsWith('faultline:')) === PROGRAM_FILE
}

/** Whether `callee` was called from user code, as opposed to a package or the environment. */
export function isCalledByUser(callee: (...args: never[]) => unknown): boolean {
  // Fast path: deep stack captures are expensive, and the top frame is usually enough.
  const [caller] = sourceLinesOf(captureSites(1, callee))
  const line = caller ?? (isCalledByProgram(callee) ? captureFrames()[0] : undefined)
  return line !== undefined && isUserFile(line.file)
}

/** The folder of the package that has called the environment; `undefined` if the caller is the user's code. */
export function callingPackage(): string | undefined {
  const site = captureSites(CALLER_DEPTH, callingPackage).find((each) => each.getFileName() === PROGRAM_FILE)
  const source = site === undefined || site.isAsync() ? undefined : sourceLinesOf([site])[0]
  return source && /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(source.file)?.[0]
}

const isUserFile = (file: string): boolean => !file.includes('node_modules/')

/** The lines at which `error` was created, innermost first. */
function linesOfError(error: unknown): string[] {
  if (!(error instanceof Error) || typeof error.stack !== 'string') return []
  return Array.from(error.stack.matchAll(/^ {4}at (.+:\d+)$/gm), (match) => match[1]!)
}

/** The innermost line outside node_modules at which `error` was created. */
export const siteOfError = (error: unknown): string | undefined => linesOfError(error).find(isUserFile)

/** Whether the running code is a file of a package, and `error` has reached it without leaving a frame of the user's code. */
export function isConfinedToPackages(error: Error): boolean {
  // Fast path: some packages catch thousands of errors while they load.
  const catcher = (sourceLinesOf(captureSites(CATCHER_DEPTH, isConfinedToPackages))[0] ?? captureFrames()[0])?.file
  const first = linesOfError(error).find((line) => isUserFile(line) || line.startsWith(`${catcher}:`))
  return first !== undefined && !isUserFile(first)
}
