/** The reads of `node:fs`, for a file or folder that exists. */

import type { FileEntry } from '../boundary.js'
import { refuseUse, running } from '../core.js'
import { Dirent, Stats } from './file-stats.js'

type Existing = Exclude<FileEntry, { kind: 'missing' }>
type Options = {
  encoding?: BufferEncoding | 'buffer' | null
  withFileTypes?: boolean
  recursive?: boolean
  bigint?: boolean
  /** The second argument of `access`. */
  mode?: number
}
type Read = (entry: Existing, path: string, options: Options) => unknown

const ERRORS = {
  ENOENT: [-2, 'no such file or directory'],
  EACCES: [-13, 'permission denied'],
  EEXIST: [-17, 'file already exists'],
  ENOTDIR: [-20, 'not a directory'],
  EISDIR: [-21, 'illegal operation on a directory'],
} as const
const X_OK = 1

export function throwFileError(code: keyof typeof ERRORS, syscall: string, path?: string): never {
  const [errno, description] = ERRORS[code]
  const error = new Error(`${code}: ${description}, ${syscall}${path === undefined ? '' : ` '${path}'`}`)
  throw Object.assign(error, { errno, code, syscall }, path !== undefined && { path })
}

const absolutePathOf = (path: string): string => require('./path.js').pathModule.resolve(path)

function encodeName(name: string, { encoding }: Options): string | Uint8Array {
  if (!encoding) return name
  return encoding === 'buffer' ? Buffer.from(name) : Buffer.from(name).toString(encoding)
}

const stat: Read = (entry, path, { bigint }) => new Stats(entry, absolutePathOf(path), bigint === true)

const access: Read = (entry, path, { mode = 0 }) =>
  mode & X_OK && entry.kind === 'file' ? throwFileError('EACCES', 'access', path) : undefined

const readFile: Read = (entry, _, { encoding }) => {
  if (entry.kind !== 'file') return throwFileError('EISDIR', 'read')
  const bytes = Buffer.from(entry.bytes, 'latin1')
  return encoding ? bytes.toString(encoding as BufferEncoding) : bytes
}

/** `prefix` is the path from the folder that the program lists. */
function listFolder(entry: Existing, path: string, options: Options, prefix = ''): unknown[] {
  if (entry.kind !== 'folder') return throwFileError('ENOTDIR', 'scandir', path)
  if (entry.names === undefined) return refuseUse(`listing the folder ${path} is not simulated`, 'fs')
  return [...entry.names].flatMap((name) => {
    const child = running.host.readFile(`${path}/${name}`) ?? { kind: 'missing' }
    const own = options.withFileTypes
      ? new Dirent(child.kind, encodeName(name, options), path)
      : encodeName(prefix + name, options)
    const descends = options.recursive && child.kind === 'folder'
    return [own, ...(descends ? listFolder(child, `${path}/${name}`, options, `${prefix}${name}/`) : [])]
  })
}

/** By the name of the function. */
export const FILE_READS: Readonly<Record<string, Read>> = {
  access,
  lstat: stat,
  readdir: listFolder,
  readFile,
  realpath: (_, path, options) => encodeName(absolutePathOf(path), options),
  stat,
}
