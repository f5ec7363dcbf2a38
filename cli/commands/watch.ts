/** `faultline check --watch`: repeats a check whenever the model or one of its imports changes. */
import { statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { CheckFlags } from '../../runner/check/index.js'
import { expandTargets, modelFiles, parseModelSpecifier } from '../../runner/loading/index.js'
import { type OutputFlags, RANDOM_SEED } from '../../runner/options/index.js'
import { EXIT, UsageError, withEnvironment } from '../../runner/platform/index.js'
import { count } from '../../traces/render/index.js'
import { print, printError } from '../print.js'
import { WatchedProcess } from './watched-process.js'

/** Polling works on every file system, and with editors that save by replacing the file. */
const POLL_MS = 150
/** Looking for new check files reads whole folders, so it happens less often. */
const POLLS_PER_SCAN = 10
const SIGNALS = ['SIGINT', 'SIGTERM'] as const

/**
 * Runs the checks in a child process, which can be killed if a model hangs. Results go to standard output, and change
 * notices to standard error.
 */
export async function watch(words: readonly string[], flags: CheckFlags & OutputFlags): Promise<number> {
  let named = watchedFiles((await expandTargets(words, flags.modelFile)).words, flags)
  const findAgain = async (): Promise<string[]> => {
    try {
      const { words: expanded, project } = await withEnvironment({}, () => expandTargets(words, flags.modelFile))
      return project === undefined ? named : watchedFiles(expanded, flags)
    } catch (error) {
      // The removal of the last check file is noticed as a change of that file.
      if (error instanceof UsageError) return named
      throw error
    }
  }
  const child = new WatchedProcess(argsOfChild(flags))
  const controller = new AbortController()
  const end = () => controller.abort()
  for (const signal of SIGNALS) process.on(signal, end)
  try {
    for (let isFirst = true; !controller.signal.aborted; isFirst = false) {
      if (!isFirst) print('\n', flags)
      named = await findAgain()
      const files = await modelFiles(named)
      const before = fingerprintFiles(files)
      await child.check(() => controller.signal.aborted || printError(waitingText(named, before)))
      const changed = await nextChange(before, findAgain, controller.signal)
      if (changed.length === 0) break
      await child.cancel()
      printError(`\nchanged: ${changed.map(relativePath).join(', ')}`)
    }
  } finally {
    await child.kill()
    for (const signal of SIGNALS) process.off(signal, end)
  }
  return EXIT.valid
}

/** Every check gets the same seed, so that a violation disappears only if it was fixed. */
const argsOfChild = ({ seed }: CheckFlags): string[] =>
  process.argv.slice(2).flatMap((word, i, all) => {
    if (word === `--seed=${RANDOM_SEED}`) return [`--seed=${seed}`]
    if (word === RANDOM_SEED && all[i - 1] === '--seed') return [String(seed)]
    return [word]
  })

/** Returns the model files named on the command line. Throws `UsageError` if there is nothing to watch. */
function watchedFiles(words: readonly string[], { modelFile, against }: CheckFlags): string[] {
  const namedFiles = [...words, against ?? ''].flatMap((word) => parseModelSpecifier(word)?.file ?? [])
  const files = [...new Set([...namedFiles, ...(modelFile === undefined ? [] : [resolve(modelFile)])])]
  if (files.length === 0) {
    const got = words.length === 0 ? 'no target' : `${words.join(', ')}, which comes with Faultline and does not change`
    throw new UsageError(`expected a model file with --watch, got ${got} (write: faultline check model.ts --watch)`)
  }
  const missing = files.find((file) => stampOf(file) === MISSING)
  if (missing !== undefined)
    throw new UsageError(`expected a model file, got ${relativePath(missing)}: there is no such file`)
  return files
}

/** A fingerprint per file that changes on every write. */
type FileFingerprints = ReadonlyMap<string, string>
const MISSING = 'missing'

const fingerprintFiles = (files: readonly string[]): FileFingerprints =>
  new Map(files.map((file) => [file, stampOf(file)]))

function stampOf(file: string): string {
  const found = statSync(file, { throwIfNoEntry: false })
  return found === undefined ? MISSING : [found.mtimeMs, found.size, found.ino].join(' ')
}

/** Resolves with the changed files once they are stable for one poll, or with none if aborted. */
async function nextChange(
  before: FileFingerprints,
  findAgain: () => Promise<string[]>,
  signal: AbortSignal,
): Promise<string[]> {
  let files = [...before.keys()]
  for (let last = before, polls = 1; ; polls++) {
    await setTimeout(POLL_MS, undefined, { signal }).catch(() => {})
    if (signal.aborted) return []
    if (polls % POLLS_PER_SCAN === 0) files = [...new Set([...files, ...(await findAgain())])]
    const now = fingerprintFiles(files)
    const isStable = files.every((file) => now.get(file) === last.get(file))
    const changed = files.filter((file) => now.get(file) !== before.get(file))
    if (isStable && changed.length > 0) return changed
    last = now
  }
}

const NAMES_MAX = 3

function waitingText(named: readonly string[], stamps: FileFingerprints): string {
  const imported = [...stamps].filter(([file, stamp]) => stamp !== MISSING && !named.includes(file)).length
  const others =
    imported === 0 ? '' : ` and ${count(imported, 'file')} that ${named.length === 1 ? 'it imports' : 'they import'}`
  const models = named.length > NAMES_MAX ? count(named.length, 'model file') : named.map(relativePath).join(', ')
  return `\nwaiting for changes to ${models}${others}; press Ctrl-C to stop`
}

const relativePath = (file: string): string => relative('.', file)
