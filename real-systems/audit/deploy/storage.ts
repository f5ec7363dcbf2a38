/** Detects storage that does not survive a restart: data outside a persistent volume, and disabled flushes. */
import { type ConfigEntry, noteAt, sortByRank } from '../files/entry.js'
import type { ShellWord } from '../files/shell.js'
import { applyFallbacks, stripCommentLines } from '../files/text.js'
import { nodeToEntry } from '../files/tree.js'
import type { SettingLocation } from '../subject.js'
import type { DeployedServer, ServerProfile } from './server.js'
import { type ContainerUnit, type ContainerVolume, openMount } from './unit.js'

/** Settings, options and variables that replace the data directory. */
const DATA_KEY = /^(dir|datadir|data_directory|(storage\.)?dbpath|log\.dirs?|PGDATA)$/i
/** Those that move a log out of it. */
const LOG_KEY = /^((commitlog|innodb_undo)_directory|innodb_(data|log_group)_home_dir|POSTGRES_INITDB_(WAL|XLOG)DIR)$/
/** Paths in options and statements that move the WAL, the binary log or a tablespace. */
const MOVED_PATH = /(?<=(?:--(?:wal|xlog)dir|-X|log[-_]bin|\bLOCATION|\blocation)[ =']{1,4})\/[^\s'";]+/g
const NOT_PERSISTENT = 'the data is not on a persistent volume'
const SHARED_MEMORY: ContainerVolume = { path: '/dev/shm', kind: 'volatile' }

const isInside = (path: string, folder: string): boolean => `${path}/`.startsWith(folder.replace(/\/*$/, '/'))

/** Removes the subdirectory in which PostgreSQL's image keeps each major version. */
const layoutOf = (folder: string): string => folder.replace(/\/\d+\/docker$/, '')

export const volatileStorageNote = (
  location: SettingLocation,
  promises: readonly string[],
  folder?: string,
): ConfigEntry =>
  noteAt(location, {
    hazard: `${NOT_PERSISTENT}${folder === undefined ? '' : `: the server writes to ${folder}`}`,
    promises,
  })

function findStatedFolders(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const sorted = sortByRank(entries)
  const logs = new Map(sorted.filter(({ name }) => LOG_KEY.test(name)).map((entry) => [entry.name, entry]))
  return [sorted.findLast(({ name }) => DATA_KEY.test(name)) ?? [], ...logs.values()].flat()
}

/** Checks a server that is not in a container. */
export const findDataInMemory = (entries: readonly ConfigEntry[], promises: readonly string[]): ConfigEntry[] =>
  findStatedFolders(entries)
    .filter(({ text }) => isInside(text, SHARED_MEMORY.path))
    .map((entry) => volatileStorageNote(entry, promises))

/**
 * Checks that each directory with data lies on a persistent volume. `entries` are the server's settings.
 * `versions` must include one for each directory that the image may use.
 */
export function checkVolumes(
  server: DeployedServer,
  entries: readonly ConfigEntry[],
  profile: ServerProfile,
  versions: readonly string[],
): ConfigEntry[] {
  // The image's own directory depends on the version, which is chosen later.
  const folderIn = (version: string): string => profile.dataFolder(server, version)
  const folders = new Map(versions.map(folderIn).map((folder) => [layoutOf(folder), folder]))
  return [...folders.values()].flatMap((folder) =>
    checkFolders(server, entries, profile, folder).map((note) => ({
      ...note,
      ...(folders.size > 1 && note.hazard !== undefined && { hazardInAnyVersion: NOT_PERSISTENT }),
      appliesIn: (version: string) => layoutOf(folderIn(version)) === layoutOf(folder),
    })),
  )
}

function checkFolders(
  server: DeployedServer,
  entries: readonly ConfigEntry[],
  profile: ServerProfile,
  imageFolder: string,
): ConfigEntry[] {
  const { container, product, env, args, platform } = server
  const promises = profile.durablePromises
  if (container === undefined || platform === 'dockerfile') return findDataInMemory(entries, promises)
  const bitnami = /bitnami\w*\/([a-z]+)/.exec(product)?.[1]
  const standard = bitnami ? `/bitnami/${bitnami}/data` : imageFolder
  const isDataArgument = ({ text }: ShellWord, i: number): boolean => /^-D |^-h \//.test(`${args[i - 1]?.text} ${text}`)
  const stated = findStatedFolders([
    ...env.map((node) => ({
      ...nodeToEntry(node, bitnami && node.key.endsWith('_DATA_DIR') ? 'dir' : node.key),
      rank: -1,
    })),
    ...args.filter(isDataArgument).map((word) => ({ ...word, name: 'dir' })),
    ...entries,
  ])
  const scripts = container.mounts.flatMap((mount) => (mount.target.includes('initdb') && openMount(mount)) || [])
  const sources = [...args, ...env, ...server.texts, ...scripts].map(({ text = '' }) => stripCommentLines(text))
  const moved: string[] = sources.join(' ').match(MOVED_PATH) ?? []
  const folders = [
    ...moved,
    ...(stated.some(({ name }) => DATA_KEY.test(name)) ? [] : [standard]),
    ...stated
      .flatMap(({ text }) => applyFallbacks(text).split(/, */))
      .map((path) => (/^[/$]/.test(path) ? path : standard)),
  ]
  // Official images declare a volume, which derived images inherit. It hides one that is mounted above it.
  const isDerived = !bitnami && env.some(({ key }) => profile.setupVariable?.test(key))
  const declared: ContainerVolume[] =
    isDerived || /^(docker\.io\/)?(library\/)?\w+$/.test(product)
      ? [{ path: layoutOf(standard), kind: 'anonymous' }]
      : []
  const volumes = [SHARED_MEMORY, ...declared, ...container.volumes].sort(
    (a, b) => a.path.replace(/\/$/, '').length - b.path.replace(/\/$/, '').length,
  )
  // Docker keeps a container's own files across a restart. A data volume that misses the data is a mistake all the same.
  const keepsFiles =
    platform === 'compose' && !volumes.some(({ kind, isForData }) => kind === 'persistent' && isForData)
  return folders.flatMap((folder) => {
    const kind = volumes.findLast(({ path }) => isInside(folder, path))?.kind ?? 'anonymous'
    const hasVolatilePart = volumes.some(
      (volume) =>
        volume.kind === 'volatile' && isInside(volume.path, folder) && !/(stats?|te?mp|logs)\/?$/.test(volume.path),
    )
    if (kind === 'read-only') return [volatileStorageNote(server, promises, `${folder}, which is read-only`)]
    const isKept = keepsFiles || (platform === 'compose' && moved.includes(folder))
    if (hasVolatilePart || kind === 'volatile' || (kind === 'anonymous' && !isKept))
      return [volatileStorageNote(server, promises, folder)]
    const assumption = 'the container is restarted and never replaced: its data is on no named volume'
    return kind === 'anonymous' ? [noteAt(server, { assumption, promises })] : []
  })
}

/** libeatmydata turns every flush of the process into a no-op. */
export function findDisabledFlushes({ env, args }: ContainerUnit, promises: readonly string[]): ConfigEntry[] {
  const location =
    env.find(({ key, text = '' }) => key === 'LD_PRELOAD' && text.includes('eatmydata')) ??
    args.find(({ text }) => /(^|\/)eatmydata$/.test(text))
  const hazard = 'eatmydata disables flushes, but the model assumes a disk that honours them'
  return location === undefined ? [] : [noteAt(location, { hazard, promises })]
}
