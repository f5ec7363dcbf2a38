/** File reads with user-facing errors, and atomic writes. */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { decodeFile } from '../../checkers/history/bytes/index.js'
import { HistoryError } from '../../checkers/history/index.js'
import { UsageError } from './errors.js'
import { isRegularFile, realPathOrSelf, statOf } from './file-status.js'
import { removeAbandonedFiles, temporaryFileOf, tryRemove } from './temporary-files.js'

/** The folder of the saved failures, in the working directory. */
export const DATABASE_FOLDER = '.faultline'

export interface WriteOptions {
  /** Only the owner may read the file, from its first byte on. */
  readonly isPrivate?: boolean
}

const modeOf = ({ isPrivate }: WriteOptions): number => (isPrivate ? 0o600 : 0o666)

/** Reads UTF-8 or UTF-16 text. Throws `UsageError` if the file is unreadable or has another encoding. */
export function readText(file: string): string {
  try {
    return decodeFile(readFileSync(file), file)
  } catch (error) {
    if (error instanceof HistoryError) throw new UsageError(error.message)
    const { code } = error as { code?: string }
    const problem =
      code === 'ENOENT' ? 'there is no such file' : code === 'EISDIR' ? 'it is a folder' : (error as Error).message
    throw new UsageError(`expected a readable file, got ${file}: ${problem}`)
  }
}

/** Writes a file atomically and creates its folder. Throws `UsageError` on failure. */
export const writeText = (file: string, text: string, options: WriteOptions = {}): void =>
  writeAtomically(file, options, (descriptor) => writeFileSync(descriptor, text))

/** Like `writeText`, but streams its input, which may exceed the maximum string length. */
export function writePieces(file: string, pieces: Iterable<string>, options: WriteOptions = {}): void {
  writeAtomically(file, options, (descriptor) => {
    // Unlike `writeSync`, this goes on after a short write, and so gets the error.
    for (const piece of inBatches(pieces)) writeFileSync(descriptor, piece)
  })
}

/** Like `writeText`, but for bytes and with an fsync: after a crash, either the old or the new file exists. */
export function writeBytes(file: string, parts: Iterable<Uint8Array>, options: WriteOptions = {}): void {
  writeAtomically(file, options, (descriptor) => {
    for (const part of parts)
      for (let written = 0; written < part.length;)
        written += writeSync(descriptor, part, written, Math.min(part.length - written, 2 ** 26))
    fsyncSync(descriptor)
  })
}

/** Whether `file` is a pipe or a device, or a link such as /dev/stdout, which stands for an open descriptor. */
export function isStream(file: string): boolean {
  const status = statOf(file)
  if (status === undefined || status.isDirectory()) return false
  return !status.isFile() || (/^\/(dev\/(std|fd\/)|proc\/)/.test(resolve(file)) && lstatSync(file).isSymbolicLink())
}

/** Returns the path to rename a new file to, which for a link is its target. A stream or a dangling link has none. */
function replacedPath(file: string): string | undefined {
  const entry = lstatSync(file, { throwIfNoEntry: false })
  if (entry === undefined || entry.isDirectory()) return file
  return isRegularFile(file) && !isStream(file) ? realPathOrSelf(file) : undefined
}

/** Writes to a temporary file and renames it over `file`. On failure, `file` is unchanged, unless it is a stream. */
function writeAtomically(file: string, options: WriteOptions, write: (descriptor: number) => void): void {
  let temporary = temporaryFileOf(file)
  let descriptor: number | undefined
  try {
    makeFolder(dirname(resolve(file)))
    const replaced = replacedPath(file)
    if (replaced === undefined) {
      // Standard output may be redirected to a log, which must not be truncated.
      descriptor = openSync(file, 'a', modeOf(options))
    } else {
      temporary = temporaryFileOf(replaced)
      clearTemporary(temporary)
      descriptor = openSync(temporary, 'wx', modeOf(options))
    }
    write(descriptor)
    closeSync(descriptor)
    descriptor = undefined
    if (replaced !== undefined) renameOver(temporary, replaced)
  } catch (error) {
    if (descriptor !== undefined) closeSync(descriptor)
    tryRemove(temporary)
    if ((error as { code?: unknown }).code === undefined) throw error
    throw new UsageError(`cannot write ${file}: ${(error as Error).message}`)
  }
}

/** A report writes thousands of files to a folder, which is listed only for the first. */
const clearedFolders = new Set<string>()

/** Removes what killed processes left in the folder. One of them may have had our id, and its file would keep its permissions. */
function clearTemporary(temporary: string): void {
  const folder = dirname(resolve(temporary))
  if (!clearedFolders.has(folder)) removeAbandonedFiles(folder)
  clearedFolders.add(folder)
  tryRemove(temporary)
}

const RENAME_RETRIES = 10
const RENAME_PAUSE_MS = 50

/** On Windows a rename fails while another process, such as a virus scanner, has either file open. */
function renameOver(source: string, target: string): void {
  for (let retries = process.platform === 'win32' ? RENAME_RETRIES : 0; ; retries--) {
    try {
      renameSync(source, target)
      return
    } catch (error) {
      const isLocked = ['EPERM', 'EACCES', 'EBUSY'].includes((error as { code?: string }).code ?? '')
      if (!isLocked || retries === 0) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME_PAUSE_MS)
    }
  }
}

/** Joins pieces into chunks of about 1 MB, to save system calls. */
export function* inBatches(pieces: Iterable<string>): Generator<string> {
  let batch: string[] = []
  let length = 0
  for (const piece of pieces) {
    batch.push(piece)
    length += piece.length
    if (length < 2 ** 20) continue
    yield batch.join('')
    batch = []
    length = 0
  }
  if (batch.length > 0) yield batch.join('')
}

/** Like `writeText`, but returns `false` instead of overwriting an existing file. */
export function createText(file: string, text: string, options: WriteOptions = {}): boolean {
  const temporary = temporaryFileOf(file)
  try {
    makeFolder(dirname(resolve(file)))
    clearTemporary(temporary)
    writeFileSync(temporary, text, { flag: 'wx', mode: modeOf(options) })
    // Unlike a rename, a hard link fails if another process created the file first.
    linkSync(temporary, file)
    return true
  } catch (error) {
    const { code } = error as { code?: string }
    if (code === 'EEXIST') return false
    // Some file systems do not support hard links.
    if (!['EPERM', 'ENOTSUP', 'ENOSYS', 'EMLINK'].includes(code ?? '') || existsSync(file))
      throw new UsageError(`cannot write ${file}: ${(error as Error).message}`)
    writeText(file, text, options)
    return true
  } finally {
    tryRemove(temporary)
  }
}

/** Throws `UsageError` unless the folder is writable or could be created. Writes nothing. */
export function expectWritableFolder(folder: string): void {
  const existing = nearestExisting(resolve(folder))
  try {
    if (!statSync(existing).isDirectory()) throw new Error(`${existing} is not a folder`)
    accessSync(existing, constants.W_OK | constants.X_OK)
  } catch (error) {
    throw new UsageError(`expected a folder to write to, got ${folder}: ${(error as Error).message}`)
  }
}

/** Creates a folder and its parents. Whatever is written below `.faultline/`, git ignores it. */
export function makeFolder(folder: string): void {
  createFolders(folder)
  if ((resolve(folder) + sep).startsWith(resolve(DATABASE_FOLDER) + sep)) hideDatabaseFromGit()
}

const GIT_IGNORE = '# Saved failures may hold secrets. To commit them, empty this file.\n*\n'

/** Adds a `.gitignore` to `.faultline/`, unless it has one, or is a link to a folder of the user. */
export function hideDatabaseFromGit(): void {
  try {
    if (lstatSync(DATABASE_FOLDER).isDirectory())
      writeFileSync(join(DATABASE_FOLDER, '.gitignore'), GIT_IGNORE, { flag: 'wx' })
  } catch {
    // The folder is missing or read-only, or the file exists.
  }
}

/** Avoids `recursive: true`, which hangs if the file system returns ENOENT (/proc). */
function createFolders(folder: string): void {
  if (existsSync(folder)) return
  createFolders(dirname(folder))
  try {
    mkdirSync(folder)
  } catch (error) {
    // Another process may have created it in the meantime.
    if ((error as { code?: string }).code !== 'EEXIST') throw error
  }
}

function nearestExisting(path: string): string {
  return existsSync(path) || dirname(path) === path ? path : nearestExisting(dirname(path))
}
