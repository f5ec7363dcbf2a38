/**
 * Refuses the destinations at which a command would destroy a file. The command line and the library call it before any work, for every
 * option whose type has a `destination`.
 */
import { dirname, join, sep } from 'node:path'
import { UsageError } from '../platform/errors.js'
import { canonicalPath, isFolder, isSameFile, statOf } from '../platform/file-status.js'
import { expectWritableFolder, isStream } from '../platform/files.js'
import { isReplaceable, nounOfOutput, type OutputKind } from '../platform/output-kinds.js'
import { flagOf, type OptionTable } from './declare.js'

interface Output {
  readonly flag: string
  readonly path: string
  /** Absent for a folder. */
  readonly kind?: OutputKind
  readonly isJudgedByCommand?: boolean | undefined
}

/** Throws `UsageError`. `findInputs` lists the files that the command reads, and is called only if one could be replaced. */
export async function guardDestinations(
  table: OptionTable,
  flags: object,
  findInputs: () => Promise<readonly string[]> = async () => [],
): Promise<void> {
  const outputs = outputsOf(table, flags)
  for (const output of outputs) expectWritable(output)
  const files = outputs.filter(({ kind }) => kind !== undefined)
  for (const file of files) for (const other of outputs) if (other !== file) expectApart(file, other)
  const existing = files.filter(({ path }) => statOf(path) !== undefined && !isStream(path))
  const inputs = existing.length === 0 ? [] : await findInputs()
  for (const { flag, path, kind, isJudgedByCommand } of existing) {
    if (inputs.some((input) => isSameFile(input, path)))
      throw new UsageError(
        `expected a file to write with ${flag}, got ${path}, which the command reads: give ${flag} another name`,
      )
    if (!isJudgedByCommand) expectReplaceable(flag, path, kind!)
  }
}

export function expectReplaceable(flag: string, path: string, kind: OutputKind): void {
  if (isReplaceable(path, kind)) return
  const problem =
    kind === 'recording' ? 'a recording replaces nothing' : `is not ${nounOfOutput(kind)} that Faultline wrote`
  throw new UsageError(
    `expected ${flag} not to replace a file of yours, got ${path}, which already exists, and ${problem}: give ${flag} another name, or move that file away`,
  )
}

function outputsOf(table: OptionTable, flags: object): Output[] {
  return Object.entries(table).flatMap(([name, declared]): Output[] => {
    const { destination } = declared.type
    const path = (flags as Readonly<Record<string, string | undefined>>)[name]
    if (destination === undefined || path === undefined) return []
    const flag = flagOf(name, declared)
    if ('kind' in destination) return [{ flag, path, ...destination }]
    const files = Object.entries(destination.files).map(([file, kind]) => ({ flag, path: join(path, file), kind }))
    return [{ flag, path }, ...files]
  })
}

function expectWritable({ flag, path, kind }: Output): void {
  if (kind !== undefined && isFolder(path)) throw new UsageError(`expected a file with ${flag}, got the folder ${path}`)
  if (kind === undefined) expectWritableFolder(path)
  // A stream is written in place, so its folder may be read-only, as /dev is.
  else if (!isStream(path)) expectWritableFolder(dirname(path))
}

/** Two options may share a folder, because the files that they add to it differ in kind. */
function expectApart(file: Output, other: Output): void {
  // Standard output and standard error often lead to one terminal.
  const isShared = isStream(file.path)
    ? file.path === other.path
    : isSameFile(file.path, other.path) || (canonicalPath(other.path) + sep).startsWith(canonicalPath(file.path) + sep)
  if (isShared)
    throw new UsageError(`expected different files for ${file.flag} and ${other.flag}, got ${file.path} twice`)
}
