/**
 * `node:fs` for reading the files of packages and of the project. A look for another file fails with `ENOENT` if it does
 * not exist, as in Node, and is refused if it does. So is any change.
 */
import type { FileEntry } from '../boundary.js'
import { addStandIns, captureFrames, finishInPool, refuseApi, refuseUse, running } from '../core.js'
import { hostModule } from './bridge.js'
import { FILE_READS, throwFileError } from './file-reads.js'
import { Dirent, Stats } from './file-stats.js'
import { finishInStep, settleLater, withCallback } from './thread-pool.js'

type Options = string | number | { flag?: string | number; throwIfNoEntry?: boolean } | undefined

/** The system call that Node names in the error of each function. */
const SYSCALLS = {
  access: 'access',
  lstat: 'lstat',
  open: 'open',
  opendir: 'opendir',
  readdir: 'scandir',
  readFile: 'open',
  readlink: 'readlink',
  realpath: 'lstat',
  stat: 'stat',
}
const READ_FLAGS: readonly unknown[] = [undefined, null, 0, 'r', 'rs', 'sr', 'r+']

function textOf(path: unknown): string | undefined {
  if (typeof path === 'object' && path instanceof URL) return require('./url.js').urlModule.fileURLToPath(path)
  return typeof path === 'string' || path instanceof Uint8Array ? String(path) : undefined
}

function isInPackage(path: unknown): boolean {
  const entry = running.host.readFile(textOf(path) ?? '')
  return entry !== undefined && !entry.isOwn
}

/** Refuses a file that exists and cannot be read. */
function lookUp(api: string, path: unknown): { text: string; entry: FileEntry } {
  const text = textOf(path) ?? refuseApi(api, 'fs')
  const entry = running.host.readFile(text)
  const obstacle = entry === undefined ? running.host.probeFile(text, captureFrames()) : undefined
  if (obstacle?.advice !== undefined) refuseUse(`${obstacle.reason}. ${obstacle.advice}`)
  if (obstacle !== undefined) refuseUse(`${api} is not simulated, and ${obstacle.reason}`, 'fs')
  return { text, entry: entry ?? { kind: 'missing' } }
}

function reading(name: string, syscall: string, api: string): (path: unknown, options?: Options) => unknown {
  return (path, options) => {
    const fields = typeof options === 'object' ? options : undefined
    if (!READ_FLAGS.includes(name === 'open' ? options : fields?.flag)) refuseApi(api, 'fs')
    const { text, entry } = lookUp(api, path)
    if (entry.kind !== 'missing') {
      const read = FILE_READS[name] ?? refuseApi(api, 'fs')
      if (typeof options === 'number') return read(entry, text, { mode: options })
      return read(
        entry,
        text,
        typeof options === 'string' ? { encoding: options as BufferEncoding } : { ...(fields as object) },
      )
    }
    if (fields?.throwIfNoEntry === false && api.endsWith('statSync')) return undefined
    return throwFileError('ENOENT', syscall, text)
  }
}

const exists = (api: string, path: unknown): boolean =>
  path !== undefined && path !== null && path !== '' && lookUp(api, path).entry.kind !== 'missing'

/** Packages read their own files while they start. A step for each read would only multiply the states. */
const finisherFor = (path: unknown) => (isInPackage(path) ? finishInStep : finishInPool)

/** Loggers write to the standard streams by their descriptors. The output is discarded. */
function writeOutput(api: string, fd: unknown, data: string | Uint8Array, offset?: unknown, length?: unknown): number {
  if (fd !== 1 && fd !== 2) refuseApi(api, 'fs')
  running.node.reportLogged(data, false)
  if (typeof data === 'string') return Buffer.byteLength(data)
  return typeof length === 'number' ? length : data.byteLength - (typeof offset === 'number' ? offset : 0)
}

const promises: Record<string, unknown> = {}
const members: Record<string, unknown> = {
  Dirent,
  Stats,
  existsSync: (path: unknown) => exists('fs.existsSync', path),
  writeSync: writeOutput.bind(undefined, 'fs.writeSync'),
  write: withCallback(writeOutput.bind(undefined, 'fs.write')),
}
for (const [name, syscall] of Object.entries(SYSCALLS)) {
  members[`${name}Sync`] = reading(name, syscall, `fs.${name}Sync`)
  members[name] = (...args: unknown[]) =>
    withCallback(reading(name, syscall, `fs.${name}`), finisherFor(args[0]))(...args)
  const read = reading(name, syscall, `fs.promises.${name}`)
  promises[name] = (path: unknown, options: Options) => settleLater(() => read(path, options), finisherFor(path))
}
for (const name of ['realpath', 'realpathSync']) Object.assign(members[name]!, { native: members[name] })

export const fsPromisesModule = addStandIns(promises, hostModule('fs/promises'), 'fs.promises', 'fs')
export const fsModule = Object.assign(members, { promises })
