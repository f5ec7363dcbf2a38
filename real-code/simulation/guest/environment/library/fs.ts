/**
 * `node:fs` for reading the files of packages and of the project. A look for another file fails with `ENOENT` if it does
 * not exist, as in Node, and is refused if it does. So is any change, except to a log, and a new folder.
 */
import type { FileEntry } from '../boundary.js'
import {
  addStandIns,
  afterMicrotasks,
  captureFrames,
  finishInPool,
  refuseApi,
  refuseNative,
  refuseUse,
  running,
} from '../core.js'
import { hostModule } from './bridge.js'
import { FILE_READS, throwFileError } from './file-reads.js'
import { Dirent, Stats } from './file-stats.js'
import { createFolder, findCreatedFolder } from './folders.js'
import { LOG_NAME, logMembers, logPromises, noteFileUse, openLog } from './log-files.js'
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
  const stored = running.host.readFile(text)
  const entry = stored === undefined || stored.kind === 'missing' ? (findCreatedFolder(text) ?? stored) : stored
  const obstacle = entry === undefined ? running.host.probeFile(text, captureFrames()) : undefined
  if (obstacle?.isNative) refuseNative(obstacle.reason)
  if (obstacle?.advice !== undefined) refuseUse(`${obstacle.reason}. ${obstacle.advice}`)
  if (obstacle !== undefined) refuseUse(`${api} is not simulated, and ${obstacle.reason}`, 'fs')
  return { text, entry: entry ?? { kind: 'missing' } }
}

function reading(name: string, syscall: string, api: string): (path: unknown, options?: Options) => unknown {
  return (path, options) => {
    const fields = typeof options === 'object' ? options : undefined
    if (name === 'open' && !READ_FLAGS.includes(options) && !api.includes('promises'))
      return openLog(api, path, options)
    if (!READ_FLAGS.includes(name === 'open' ? options : fields?.flag)) refuseApi(api, 'fs')
    const { text, entry } = lookUp(api, path)
    if (name === 'readFile' || name === 'open') noteFileUse(text, 'reads')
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

/** No file but a log ever changes, so a watcher has nothing to report. */
function watch(path: unknown): object {
  const { text, entry } = lookUp('fs.watch', path)
  if (LOG_NAME.test(text)) refuseApi('fs.watch', 'fs')
  if (entry.kind === 'missing') throwFileError('ENOENT', 'watch', text)
  running.host.noteAssumption('watched files never change')
  const watcher = new (require('node:events'))()
  let isOpen = true
  return Object.assign(watcher, {
    ref: () => watcher,
    unref: () => watcher,
    close(): void {
      if (isOpen) afterMicrotasks(() => watcher.emit('close'))
      isOpen = false
    },
  })
}

/** Packages read their own files while they start, and look at their logs. A step for each would only multiply the states. */
const finisherFor = (path: unknown) => (isInPackage(path) || LOG_NAME.test(String(path)) ? finishInStep : finishInPool)

const mkdirSync = (path: unknown, options?: object) =>
  createFolder(textOf(path) ?? refuseApi('fs.mkdir', 'fs'), options)

const promises: Record<string, unknown> = {
  ...logPromises,
  mkdir: (path: unknown, options?: object) => settleLater(() => mkdirSync(path, options), finishInStep),
}
const members: Record<string, unknown> = {
  Dirent,
  Stats,
  existsSync: (path: unknown) => exists('fs.existsSync', path),
  mkdir: withCallback(mkdirSync, finishInStep),
  mkdirSync,
  watch,
  ...logMembers,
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
