/** Writes the core of each invalid history to a history file of its own. */

import { existsSync, readFileSync } from 'node:fs'
import { basename, join, relative, resolve } from 'node:path'
import { holdsSecret } from '../../kernel/base/secrets/index.js'
import { warn } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { firstUnusedName } from '../platform/file-names.js'
import { isSameFile } from '../platform/file-status.js'
import { writeText } from '../platform/files.js'
import { isReplaceable } from '../platform/output-kinds.js'
import { warnAboutSecretIn } from '../platform/secrets.js'
import type { FileOutcome } from './outcome.js'

/** The default folder, the same as for counterexamples. */
const FOLDER = 'faultline-traces'

/**
 * Returns the paths that were written. Without `out`, a write error is only a warning, so that the verdict is still
 * reported.
 */
export function saveCores(outcomes: readonly FileOutcome[], out: string | undefined): Map<FileOutcome, string> {
  const files = new Map<FileOutcome, string>()
  const taken = new Set<string>()
  const inputs = outcomes.map(({ file }) => file)
  for (const outcome of outcomes) {
    const part = outcome.core?.text ?? outcome.isolation?.parts[0]?.text
    if (part === undefined) continue
    const text = withOrigin(part, originOf(outcome.file))
    const file = unusedCorePath(out ?? FOLDER, outcome.file, text, taken, inputs)
    try {
      const isPrivate = holdsSecret(text)
      writeText(file, text, { isPrivate })
      files.set(outcome, relative('.', file))
      if (isPrivate) warnAboutSecretIn(relative('.', file))
    } catch (error) {
      if (out !== undefined || !(error instanceof UsageError)) throw error
      warn(`${error.message} (--out <dir> names another folder)`)
    }
  }
  return files
}

/**
 * Derives a file name from the history's. Different histories with the same name get numeric suffixes, even across
 * commands.
 */
function unusedCorePath(
  folder: string,
  history: string,
  text: string,
  taken: Set<string>,
  inputs: readonly string[],
): string {
  const name = `${nameOf(history) || 'history'}-core`
  const fileOf = (free: string) => join(folder, `${free}.jsonl`)
  const isFree = (free: string) => !taken.has(free.toLowerCase()) && !mustBeKept(fileOf(free), history, text, inputs)
  const found = firstUnusedName(name, isFree)
  taken.add(found.toLowerCase())
  return fileOf(found)
}

const nameOf = (history: string): string =>
  basename(resolve(history))
    .replace(/\.gz$/i, '')
    .replace(/\.[A-Za-z]+$/, '')
    .replace(/-core(-\d+)?$/, '')

/** Whether writing `text` to `file` would change an input, a file that is no core, or the core of a different history. */
function mustBeKept(file: string, history: string, text: string, inputs: readonly string[]): boolean {
  if (!existsSync(file)) return false
  if (!isReplaceable(file, 'core')) return true
  try {
    const existing = readFileSync(file, 'utf8')
    return inputs.some((input) => isSameFile(input, file))
      ? existing !== text
      : originIn(existing) !== originOf(history)
  } catch {
    return true
  }
}

/** Returns the history's path. A core that is rechecked keeps its original history. */
function originOf(history: string): string {
  // A merge may run where the histories are not.
  const isCore = /-core(-\d+)?\.jsonl$/.test(history) && existsSync(history)
  return (isCore && originIn(readFileSync(history, 'utf8'))) || relative('.', resolve(history))
}

/** Adds `partOf` to the header line, which marks the file as a core. Readers ignore header fields that they do not know. */
function withOrigin(text: string, origin: string): string {
  return text.replace('}\n', () => `,"partOf":${JSON.stringify(origin)}}\n`)
}

function originIn(text: string): string | undefined {
  try {
    return (JSON.parse(text.slice(0, text.indexOf('\n'))) as { partOf?: string }).partOf
  } catch {
    return undefined
  }
}
