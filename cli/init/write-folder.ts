/** Creates a folder of files atomically. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expectWritableFolder, makeFolder, UsageError } from '../../runner/platform/index.js'

const NAMES_SHOWN = 8

/** Throws `UsageError` if the folder is a file, is not empty, or is not writable. Writes nothing. */
export function expectEmptyFolder(folder: string): void {
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new UsageError(`expected a new or an empty folder, got ${folder}: it is a file`)
  const exists = existsSync(folder)
  expectWritableFolder(exists ? folder : dirname(resolve(folder)))
  if (!exists) return
  const entries = readdirSync(folder).sort()
  if (entries.length === 0) return
  const names = entries.slice(0, NAMES_SHOWN).join(', ')
  const more = entries.length > NAMES_SHOWN ? ` and ${entries.length - NAMES_SHOWN} more` : ''
  throw new UsageError(
    `expected a new or an empty folder, got ${folder}, which has ${names}${more} (nothing was written)`,
  )
}

/** Omits the files that `folder` already has with the same text. Throws `UsageError` if it has one with another text. */
export function filesToAdd(folder: string, files: ReadonlyMap<string, string>): Map<string, string> {
  expectWritableFolder(folder)
  const missing = [...files].filter(([name]) => !existsSync(join(folder, name)))
  for (const [name, text] of files) {
    const path = join(folder, name)
    if (!existsSync(path) || (statSync(path).isFile() && readFileSync(path, 'utf8') === text)) continue
    throw new UsageError(`${path} exists and differs from the copy: name a new folder instead (nothing was written)`)
  }
  if (missing.length === 0) throw new UsageError(`${folder} already has this copy (nothing was written)`)
  return new Map(missing)
}

/** Writes the files to a temporary folder, then moves them into place. None of them may exist. */
export function writeProjectFiles(folder: string, files: ReadonlyMap<string, string>): void {
  const target = resolve(folder)
  // Never replace an existing folder: it may be a shell's working directory, or a link.
  const exists = existsSync(target)
  let temporary: string | undefined
  try {
    const parent = dirname(target)
    makeFolder(parent)
    temporary = mkdtempSync(join(exists ? target : parent, '.faultline-init-'))
    // Stage one level down, because `mkdtemp` makes a folder that only its owner can access.
    const staging = join(temporary, 'whole')
    mkdirSync(staging)
    for (const [name, text] of files) {
      makeFolder(dirname(join(staging, name)))
      writeFileSync(join(staging, name), text)
    }
    if (exists) moveInto(target, staging)
    else renameSync(staging, target)
  } catch (error) {
    throw new UsageError(`cannot write to ${folder}: ${(error as Error).message} (nothing was written)`)
  } finally {
    if (temporary !== undefined) rmSync(temporary, { recursive: true, force: true })
  }
}

/** Merges folders, and never replaces a file. On an error, removes what it has moved. */
function moveInto(target: string, source: string): void {
  const moved: string[] = []
  const isFolder = (path: string): boolean => statSync(path).isDirectory()
  const move = (name: string): void => {
    const [from, to] = [join(source, name), join(target, name)]
    if (!existsSync(to)) {
      renameSync(from, to)
      moved.push(to)
    } else if (isFolder(from) && isFolder(to)) for (const entry of readdirSync(from)) move(join(name, entry))
    else throw new Error(`${name} has appeared there`)
  }
  try {
    move('.')
  } catch (error) {
    for (const path of moved) rmSync(path, { recursive: true, force: true })
    throw error
  }
}
