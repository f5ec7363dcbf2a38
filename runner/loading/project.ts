/** Expands the targets that name a folder or a glob pattern to the check files that they stand for. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { shownNames } from '../../kernel/base/index.js'
import { currentEnvironment, warn } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import { isFolder } from '../platform/file-status.js'
import { shellCommand } from '../platform/shell-command.js'
import { isModelFile, isShippedName, parseModelSpecifier } from './model-specifier.js'

/** What the folders and patterns among the targets of a command stand for. Paths are absolute. */
export interface Project {
  /** One of these that cannot be checked is reported, and does not stop the others. */
  readonly files: readonly string[]
  /** Compiled copies of `files`, which are not checked. */
  readonly copies: readonly string[]
}

export interface ExpandedTargets {
  readonly words: readonly string[]
  /** Absent if no target is a folder or a pattern. */
  readonly project?: Project
}

/** Throws `UsageError` if a folder or pattern has no check file. */
export async function expandTargets(words: readonly string[], modelFile?: string): Promise<ExpandedTargets> {
  // With a model file or a suite object, every word is the name of a protocol.
  if (modelFile !== undefined || currentEnvironment().inMemory !== undefined) return { words }
  const found = await Promise.all(words.map(checkFilesOf))
  const all = [...new Set(found.flatMap((files) => files ?? []))]
  if (all.length === 0) return { words }
  const { isCompiledCopy } = await import('./build-output.js')
  const copies = all.filter((file) => isCompiledCopy(file, all))
  const files = all.filter((file) => !copies.includes(file))
  const expanded = words.flatMap((word, i) => {
    const own = found[i] ?? (isModelFile(word) && files.includes(resolve(word)) ? [resolve(word)] : undefined)
    return own?.filter((file) => files.includes(file)).map((file) => relative('.', file)) ?? [word]
  })
  return { words: [...new Set(expanded)], project: { files, copies } }
}

/**
 * The targets of a `check` that names none: the working directory if it has check files, and otherwise none, which stands for
 * the catalogue. The check files in Faultline's own source are examples and test inputs, so it gets the catalogue too.
 */
export async function defaultTargets(): Promise<string[]> {
  if (!existsSync('package.json')) return (await hasCheckFiles('.')) ? ['.'] : []
  if (ownPackageName() === 'faultline') return []
  return (await import('./check-files.js')).checkFilesIn('.').length > 0 ? ['.'] : []
}

/** A manifest that cannot be read is not Faultline's. */
function ownPackageName(): unknown {
  try {
    return JSON.parse(readFileSync('package.json', 'utf8')).name
  } catch {
    return undefined
  }
}

/** Returns the only word. Throws `UsageError` if a folder or a pattern stood for several files. */
export function onlyTarget(words: readonly string[], where: string): string {
  if (words.length === 1) return words[0]!
  throw new UsageError(`expected one target ${where}, got ${words.length}: ${shownNames(words)}`)
}

/** Returns undefined if the word is neither a folder nor a pattern. */
async function checkFilesOf(word: string): Promise<string[] | undefined> {
  const mayBePattern = /[*?[{]/.test(word) && !existsSync(parseModelSpecifier(word)?.file ?? word)
  if (!mayBePattern && !existsSync(word)) return undefined
  const { checkFilesIn, checkFilesMatching, isGlob } = await import('./check-files.js')
  if (isFolder(word)) {
    if (!isShippedName(word)) return expectCheckFiles(checkFilesIn(word), `in the folder ${word}`, word)
    if (await hasCheckFiles(word)) warn(`${word} is the built-in protocol; write ./${word} for the folder`)
    return undefined
  }
  return mayBePattern && isGlob(word) ? expectCheckFiles(checkFilesMatching(word), `that match ${word}`) : undefined
}

function expectCheckFiles(files: string[], where: string, folder?: string): string[] {
  if (files.length > 0) return files
  const likely = folder === undefined ? [] : likelySuiteFiles(folder)
  const example = likely.length === 0 ? '' : `: npx faultline check ${shellCommand(likely)}`
  throw new UsageError(
    `expected files named *.check.ts or *.check.js ${where}, got none (rename the files that export suites, or name them one by one${example})`,
  )
}

/** Deep enough for `packages/x/src/checks/`, and quick in a home folder. */
const HINT_DEPTH = 5

/** For folders that may be no project: the search is shallow, and an unreadable folder counts as empty. */
async function hasCheckFiles(folder: string): Promise<boolean> {
  const { checkFilesIn } = await import('./check-files.js')
  try {
    return checkFilesIn(folder, HINT_DEPTH).length > 0
  } catch {
    return false
  }
}

const NON_TEST_SOURCE = /(?<!\.(test|spec|d))\.[cm]?[jt]s$/

/** Guesses which files directly in `folder` export suites, without loading them. An unreadable folder has none. */
export function likelySuiteFiles(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && NON_TEST_SOURCE.test(entry.name))
      .map(({ name }) => join(folder, name))
      .filter((file) => {
        const source = readFileSync(file, 'utf8')
        return /['"]faultline['"]/.test(source) && /^export .*\bsuite\(/m.test(source)
      })
      .sort()
  } catch {
    return []
  }
}
