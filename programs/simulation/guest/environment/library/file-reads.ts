/** The reads of `node:fs`, for a file or folder that exists. */

import type { FileEntry } from '../boundary.js'
import { refuseUse, running } from '../core.js'

type Existing = Exclude<FileEntry, { kind: 'missing' }>
type Options = { encoding?: BufferEncoding | null; withFileTypes?: boolean; recursive?: boolean }
type Read = (entry: Existing, path: string, options: Options) => unknown

const EPOCH_MS = Date.UTC(2024, 0, 1)

function fail(code: string, description: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${description} '${path}'`), { code, path })
}

const typeTests = (kind: string | undefined) => ({
  isFile: () => kind === 'file',
  isDirectory: () => kind === 'folder',
  isSymbolicLink: () => false,
  isFIFO: () => false,
  isSocket: () => false,
  isBlockDevice: () => false,
  isCharacterDevice: () => false,
})

const stat: Read = (entry) => ({
  ...typeTests(entry.kind),
  size: entry.kind === 'file' ? entry.bytes.length : 0,
  mode: entry.kind === 'file' ? 0o100444 : 0o40555,
  mtime: new Date(EPOCH_MS),
  mtimeMs: EPOCH_MS,
})

const readFile: Read = (entry, path, { encoding }) => {
  if (entry.kind !== 'file') return fail('EISDIR', 'illegal operation on a directory, read', path)
  const bytes = Buffer.from(entry.bytes, 'latin1')
  return encoding ? bytes.toString(encoding) : bytes
}

const readdir: Read = (entry, path, options) => {
  if (entry.kind !== 'folder') return fail('ENOTDIR', 'not a directory, scandir', path)
  if (entry.names === undefined) return refuseUse(`listing the folder ${path} is not simulated`, 'fs')
  return [...entry.names].flatMap((name) => {
    const child = running.host.readFile(`${path}/${name}`) ?? { kind: 'missing' }
    const own = options.withFileTypes ? { name, path, parentPath: path, ...typeTests(child.kind) } : name
    const below = options.recursive && child.kind === 'folder' ? (readdir(child, `${path}/${name}`, options) as []) : []
    return [own, ...below.map((each) => (options.withFileTypes ? each : `${name}/${each}`))]
  })
}

/** By the name of the function. */
export const FILE_READS: Readonly<Record<string, Read>> = {
  access: () => undefined,
  lstat: stat,
  readdir,
  readFile,
  realpath: (_, path) => require('./path.js').pathModule.resolve(path),
  stat,
}
