/**
 * The writes of `node:fs` that go to logs: appending to any file, and writing one whose name says that it is a log. They
 * are discarded like standard output. A program that also reads such a file keeps data in it, and is refused.
 */
import { refuseApi, refuseUse, running, STANDING_NOTES } from '../core.js'
import { finishInStep, settleLater, withCallback } from './thread-pool.js'

type Options =
  string | number | { readonly flag?: unknown; readonly flags?: unknown; readonly fd?: unknown } | undefined
type Operation = (api: string, ...args: never[]) => unknown

export const LOG_NAME = /\.log\b[^/]*$|(^|\/)logs?\/[^/]*$|^\/dev\/(null|stdout|stderr)$/
/** All logs share one descriptor. */
const LOG_FD = 3

const flagsOf = (options: Options): unknown =>
  typeof options === 'object' ? (options?.flag ?? options?.flags) : undefined

/** Records a use of a file. The two kinds may come in either order, and in different lives of a node. */
export function noteFileUse(given: string, use: 'reads' | 'writes'): void {
  const path: string = require('./path.js').pathModule.resolve(given)
  if ((running.fileUses.get(path) ?? use) !== use)
    refuseUse(`the program both writes and reads ${given}, but only logs can be written, and they are discarded`, 'fs')
  running.fileUses.set(path, use)
}

export function openLog(api: string, path: unknown, flags: unknown): number {
  if (isOutput(path)) return path
  const text = path instanceof URL ? path.pathname : String(path)
  const isLog = /^as?x?$/.test(String(flags)) || (/^wx?$/.test(String(flags)) && LOG_NAME.test(text))
  if (!isLog) refuseApi(api, 'fs')
  noteFileUse(text, 'writes')
  const unnamed = `the program appends to ${text}, which counts as a log: it is discarded, and no property sees it`
  running.host.noteAssumption(LOG_NAME.test(text) ? STANDING_NOTES.logs : unnamed)
  return LOG_FD
}

const isOutput = (fd: unknown): fd is number => fd === 1 || fd === 2 || fd === LOG_FD

function write(api: string, fd: unknown, data: string | Uint8Array, offset?: unknown, length?: unknown): number {
  if (!isOutput(fd)) refuseApi(api, 'fs')
  running.node.reportLogged(data, false)
  if (typeof data === 'string') return Buffer.byteLength(data)
  return typeof length === 'number' ? length : data.byteLength - (typeof offset === 'number' ? offset : 0)
}

const writingFile = (flags: string) => (api: string, path: unknown, data: string, options: Options) =>
  void write(api, openLog(api, path, flagsOf(options) ?? flags), data)

const ignoreForOutput = (api: string, fd: unknown) => void (isOutput(fd) || refuseApi(api, 'fs'))

const OPERATIONS: Readonly<Record<string, Operation>> = {
  appendFile: writingFile('a'),
  writeFile: writingFile('w'),
  write,
  close: ignoreForOutput,
  fsync: ignoreForOutput,
  fdatasync: ignoreForOutput,
}

function createWriteStream(path: unknown, options?: Options): object {
  const api = 'fs.createWriteStream'
  const fd = openLog(api, (typeof options === 'object' && options?.fd) || path, flagsOf(options) ?? 'w')
  const stream = new (require('./stream.js').streamModule.Writable)({
    write(chunk: Uint8Array, _: unknown, done: () => void) {
      stream.bytesWritten += write(api, fd, chunk)
      done()
    },
  })
  finishInStep(() => {
    stream.emit('open', fd)
    stream.emit('ready')
  })
  return Object.assign(stream, { path, fd, bytesWritten: 0, pending: false, close: stream.end })
}

export const logMembers: Record<string, unknown> = { createWriteStream }
export const logPromises: Record<string, unknown> = {}

// A step for each line of a log would only multiply the states.
for (const [name, operation] of Object.entries(OPERATIONS)) {
  logMembers[`${name}Sync`] = operation.bind(undefined, `fs.${name}Sync`)
  logMembers[name] = withCallback(operation.bind(undefined, `fs.${name}`), finishInStep)
  if (name.endsWith('File'))
    logPromises[name] = (...args: never[]) => settleLater(() => operation(`fs.promises.${name}`, ...args), finishInStep)
}
