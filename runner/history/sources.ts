/** Resolves paths to histories: a file, a folder that Jepsen stored, an etcd report, or the logs of Cobra's sessions. */

import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { recogniseFormat } from '../../checkers/history/index.js'
import { listText } from '../../kernel/base/index.js'
import { UsageError } from '../platform/errors.js'
import { readFileHead } from './bytes.js'
import { enclosingEtcdReport, etcdSourceOf } from './etcd-source.js'
import type { HistorySource } from './source.js'

/** Jepsen's history files, most informative first. */
const JEPSEN_HISTORIES = ['history.edn', 'history.txt', 'jepsen.log'].flatMap((name) => [name, `${name}.gz`])
/** Other Jepsen output that users mistake for the history. */
const JEPSEN_ARTEFACTS = /^(results\.edn|test\.(jepsen|fressian)|timeline\.html|.*\.(png|svg))$/
const LOG = /^T\d+\.log$/
const NAMES_MAX = 5

/** Groups the session logs of each folder into one history, at the position of the first. */
export function groupedPaths(paths: readonly string[]): readonly (readonly string[])[] {
  const groups: string[][] = []
  const ofFolder = new Map<string, string[]>()
  for (const path of paths) {
    const parent = isSession(path) ? dirname(path) : enclosingEtcdReport(path)
    const folder = parent === undefined ? undefined : resolve(parent)
    const group = folder === undefined ? undefined : ofFolder.get(folder)
    if (group !== undefined) {
      if (!group.some((other) => resolve(other) === resolve(path))) group.push(path)
      continue
    }
    const fresh = [path]
    groups.push(fresh)
    if (folder !== undefined) ofFolder.set(folder, fresh)
  }
  return groups
}

/** Throws `UsageError` for a folder without a history. */
export function historySourceOf(path: string, ...more: readonly string[]): HistorySource {
  const report = etcdSourceOf(path)
  if (report !== undefined) return report
  if (more.length > 0) return sessionsOf([path, ...more])
  if (isFolder(path)) return folderOf(path)
  return {
    name: path,
    file: path,
    resultsFile: textLogBeside(path),
    notes: isSession(path) ? loneSessionNotes(path) : expectHistory(path),
  }
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true

const isSession = (path: string): boolean => LOG.test(basename(path)) && formatOf(path) === 'cobra'

/** Returns `undefined` for an unreadable file. */
function formatOf(path: string): string | undefined {
  try {
    return recogniseFormat(readFileHead(path))
  } catch {
    return undefined
  }
}

function sessionsOf(logs: readonly string[]): HistorySource {
  const folder = dirname(logs[0]!)
  const others = logsIn(folder).length - logs.length
  const rest = others > 0 ? `; ${others} more of its sessions are in the folder, and were not read` : ''
  return {
    name: folder,
    file: folder,
    logs: sortByNumber(logs),
    notes: [`${listNames(logs.map((log) => basename(log)))} are the sessions of one history${rest}`],
  }
}

function loneSessionNotes(path: string): readonly string[] {
  const count = logsIn(dirname(path)).length
  if (count < 2) return []
  return [`this is one of ${count} sessions of a history: name the folder, ${dirname(path)}, to judge it as a whole`]
}

/** Throws `UsageError`, with the path of the history, if `path` is another Jepsen artefact of the same run. */
function expectHistory(path: string): readonly string[] {
  const stored = JEPSEN_ARTEFACTS.test(basename(path)) ? jepsenHistoriesIn(dirname(path))[0] : undefined
  if (stored === undefined) return []
  throw new UsageError(`expected a history, got ${path}, which Jepsen writes beside it: the history is ${stored}`)
}

function folderOf(folder: string): HistorySource {
  const logs = logsIn(folder)
  if (logs.length > 0) return { name: folder, file: folder, logs: sortByNumber(logs), notes: [] }
  const [file, ...others] = jepsenHistoriesIn(folder)
  if (file === undefined) throw noHistoryError(folder)
  const rest = others.length === 0 ? '' : `, not ${listNames(others.map((other) => basename(other)))}`
  return { name: folder, file, resultsFile: textLogBeside(file), notes: [`read from ${file}${rest}`] }
}

/** Maelstrom leaves the results of final polls out of `history.edn`, and the marks of operations out of `history.txt`. */
function textLogBeside(file: string): string | undefined {
  if (!/^history\.edn(\.gz)?$/.test(basename(file))) return undefined
  return jepsenHistoriesIn(dirname(file)).find((other) => basename(other).startsWith('history.txt'))
}

/** Skips files that are missing or empty. */
function jepsenHistoriesIn(folder: string): readonly string[] {
  return JEPSEN_HISTORIES.map((name) => join(folder, name)).filter((file) => {
    const found = statSync(file, { throwIfNoEntry: false })
    return found?.isFile() && found.size > 0
  })
}

function noHistoryError(folder: string): UsageError {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
  const below = ['latest', ...entries.map(({ name }) => name)]
    .map((name) => join(folder, name))
    .find(
      (path) =>
        isFolder(path) &&
        (jepsenHistoriesIn(path).length > 0 || logsIn(path).length > 0 || etcdSourceOf(path) !== undefined),
    )
  const file = entries
    .filter((entry) => entry.isFile())
    .map(({ name }) => join(folder, name))
    .find((path) => formatOf(path) !== undefined)
  const hint =
    below !== undefined
      ? `; name a folder in it, such as ${below}`
      : file === undefined
        ? ''
        : `; name the files in it, such as ${file}`
  return new UsageError(
    `expected a file, or a folder with a history of Jepsen (history.edn), Cobra (T*.log) or etcd (client-N/operations.json), got ${folder}: the folder contains none of these${hint}`,
  )
}

function logsIn(folder: string): readonly string[] {
  if (!isFolder(folder)) return []
  return readdirSync(folder)
    .filter((name) => LOG.test(name))
    .map((name) => join(folder, name))
}

function sortByNumber(logs: readonly string[]): readonly string[] {
  const number = (log: string) => Number(/\d+/.exec(basename(log))![0])
  return [...logs].sort((a, b) => number(a) - number(b) || (a < b ? -1 : 1))
}

function listNames(names: readonly string[]): string {
  const shown =
    names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX - 1), `${names.length - NAMES_MAX + 1} more`] : names
  return listText(shown)
}
