/** Finds the files of a report of etcd's robustness tests. */
import { readdirSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { ETCD_CLIENT_FILE } from '../../checkers/history/formats/index.js'
import type { HistorySource } from './source.js'

const CLIENT_FOLDER = /^client-\d+$/

const stat = (path: string) => statSync(path, { throwIfNoEntry: false })

/** Returns the report that a client's file or folder belongs to. One client's operations alone are no history. */
export function enclosingEtcdReport(path: string): string | undefined {
  if (ETCD_CLIENT_FILE.test(resolve(path))) return stat(path) && join(path, '..', '..')
  if (!CLIENT_FOLDER.test(basename(resolve(path))) || !stat(path)?.isDirectory()) return undefined
  return clientFiles(join(path, '..'), 'operations.json').length > 0 ? join(path, '..') : undefined
}

export function etcdSourceOf(path: string): HistorySource | undefined {
  const folder = enclosingEtcdReport(path) ?? path
  const logs = clientFiles(folder, 'operations.json')
  if (logs.length === 0) return undefined
  const hasWatches = clientFiles(folder, 'watch.json').length > 0
  return {
    name: folder,
    file: folder,
    logs,
    notes: folder === path ? [] : [`${path} is part of a report, so all clients in ${folder} were read`],
    ...(hasWatches ? { unchecked: 'the watch responses (watch.json) are not checked' } : {}),
  }
}

function clientFiles(folder: string, name: string): readonly string[] {
  if (!stat(folder)?.isDirectory()) return []
  return readdirSync(folder)
    .filter((client) => CLIENT_FOLDER.test(client) && stat(join(folder, client))?.isDirectory())
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .flatMap(
      (client) => [name, `${name}.gz`].map((file) => join(folder, client, file)).find((file) => stat(file)?.size) ?? [],
    )
}
