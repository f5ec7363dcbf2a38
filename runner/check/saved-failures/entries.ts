/**
 * Reads and writes the saved failures: the folder `.faultline/`, also called the database, holds one trace file (an
 * *entry*) for each unexpected failure. The next check replays them first, so that a bug which was found once is not
 * lost again.
 *
 * Several checks may use the folder at once. So a file may vanish at any time, and an entry is removed only if it still
 * has the text that was read.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { decodeFile } from '../../../checkers/history/bytes/index.js'
import { HistoryError } from '../../../checkers/history/index.js'
import { holdsSecret } from '../../../kernel/base/secrets/index.js'
import { canonicalText } from '../../../kernel/index.js'
import {
  formatTrace,
  parseTraceOfAny,
  rememberSecretsInTrace,
  type Trace,
  TraceFileError,
} from '../../../traces/index.js'
import { warn } from '../../platform/environment.js'
import { UsageError } from '../../platform/errors.js'
import { firstUnusedName } from '../../platform/file-names.js'
import { createText, DATABASE_FOLDER, hideDatabaseFromGit, type WriteOptions, writeText } from '../../platform/files.js'

/** Unusable entries are moved here rather than deleted. */
const SET_ASIDE_FOLDER = join(DATABASE_FOLDER, 'set-aside')

export interface DatabaseEntry {
  readonly file: string
  readonly text: string
  readonly trace: Trace
}

/** Returns all entries, sorted by name. Malformed files are set aside; unreadable ones cause a warning and stay. */
export function readEntries(): DatabaseEntry[] {
  hideDatabaseFromGit()
  return entryNames(DATABASE_FOLDER).flatMap((name) => {
    const file = join(DATABASE_FOLDER, name)
    const text = textOf(file)
    if (text === undefined) return []
    try {
      return [{ file, text, trace: parseTraceOfAny(text, file) }]
    } catch (error) {
      if (!(error instanceof TraceFileError)) throw error
      setAside(file, error.message)
      return []
    }
  })
}

function entryNames(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true })
    return entries.flatMap((entry) => (!entry.isDirectory() && entry.name.endsWith('.json') ? [entry.name] : [])).sort()
  } catch (error) {
    if (!isMissing(error)) warn(`cannot read ${folder}: ${(error as Error).message}`)
    return []
  }
}

/** A file that is not text is set aside. A missing one causes no warning: a concurrent check may have removed it since it was listed. */
function textOf(file: string): string | undefined {
  try {
    return decodeFile(readFileSync(file), file)
  } catch (error) {
    if (error instanceof HistoryError) setAside(file, error.message)
    else if (!isMissing(error)) warn(`cannot read ${file}: ${(error as Error).message}`)
    return undefined
  }
}

/** Returns the new path. */
function moveAside(file: string): string {
  const pathOf = (name: string): string => join(SET_ASIDE_FOLDER, `${name}.json`)
  mkdirSync(SET_ASIDE_FOLDER, { recursive: true })
  const target = pathOf(firstUnusedName(basename(file, '.json'), (free) => !existsSync(pathOf(free))))
  renameSync(file, target)
  return target
}

/** Sets aside an entry that is no longer needed, unless a concurrent check has rewritten it. Returns its new path. */
export function retireEntry({ file, text }: DatabaseEntry): string | undefined {
  try {
    return textOf(file) === text ? moveAside(file) : undefined
  } catch (error) {
    if (!isMissing(error)) warn(`cannot move ${file}: ${(error as Error).message}`)
    return undefined
  }
}

export function setAside(file: string, problem: string): void {
  try {
    const target = moveAside(file)
    warn(`a saved failure is unusable, and was moved to ${target}: ${problem}`)
  } catch (error) {
    // Either a concurrent check moved it first, or the folder is read-only.
    if (!isMissing(error)) warn(`${problem} (and it cannot be moved: ${(error as Error).message})`)
  }
}

/** Removes an entry, unless a concurrent check has rewritten it. */
export function removeEntry({ file, text }: DatabaseEntry): void {
  if (textOf(file) !== text) return
  try {
    rmSync(file, { force: true })
  } catch (error) {
    warn(`cannot remove ${file}: ${(error as Error).message}`)
  }
}

/**
 * Replaces the trace of an entry. A failure to write is only a warning, so that the check still reports its
 * counterexample.
 */
export function updateEntry({ file, text }: DatabaseEntry, trace: Trace): void {
  const now = formatTrace(trace)
  const privacy = privacyOf(trace)
  try {
    // An unchanged file may still be readable by others.
    if (now !== text || privacy.isPrivate) writeText(file, now, privacy)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    warn(`${error.message}; it still holds the run of an earlier check (--out <dir> saves the new one)`)
  }
}

/**
 * Saves a failure and returns its path. Overwrites the entry for the same property, target and configuration. A
 * different failure with the same name gets a numeric suffix.
 */
export function saveEntry(trace: Trace, name: string): string {
  const text = formatTrace(trace)
  const fileOf = (free: string) => join(DATABASE_FOLDER, `${free}.json`)
  const tryWrite = (file: string) => {
    if (createText(file, text, privacyOf(trace))) return true
    const isSame = isSameFailure(file, trace)
    if (isSame) writeText(file, text, privacyOf(trace))
    return isSame
  }
  return fileOf(firstUnusedName(name, (free) => tryWrite(fileOf(free))))
}

/** A trace that holds a secret is readable only by its owner. */
export function privacyOf(trace: Trace): WriteOptions {
  rememberSecretsInTrace(trace)
  return { isPrivate: holdsSecret(trace) }
}

function isSameFailure(file: string, trace: Trace): boolean {
  try {
    return failureIdentity(parseTraceOfAny(decodeFile(readFileSync(file), file), file)) === failureIdentity(trace)
  } catch {
    return false // never overwrite a file that cannot be parsed
  }
}

/** Traces with equal identities record the same failure. `modelFile` must be relative to the database. */
function failureIdentity({ modelFile, protocol, variant, config, property }: Trace): string {
  return canonicalText([
    modelFile,
    protocol,
    variant,
    config.name,
    config.name === null ? config.value : null,
    property.name,
  ])
}

const isMissing = (error: unknown): boolean => (error as { code?: string }).code === 'ENOENT'

/** Resolves the path of an entry's model, which is stored relative to the entry's folder. */
export const modelFileOf = ({ file, trace }: DatabaseEntry): string | null =>
  trace.modelFile === null ? null : join(dirname(file), trace.modelFile)
