/**
 * Tells whether a set of paths has changed. Resolvers try several extensions for a path, so a path stands for every entry
 * of its folder that has the same stem. A path need not exist: its appearance is a change.
 */
import { createHash } from 'node:crypto'
import { type Dirent, lstatSync, readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileFingerprint, isFolder, realPathOrSelf, statOf } from '../platform/file-status.js'

/** The watched stems in each folder. */
export type WatchedFolders = ReadonlyMap<string, ReadonlySet<string>>

/** In place of a stem: the names of all entries, without the contents of files. */
const ALL_NAMES = '/'
/** These govern all files below their folder. */
const SETTINGS = ['package', 'tsconfig', 'jsconfig', 'binding.gyp', 'node_modules', '.pnp']
/** No search for sources enters these, and Faultline itself writes to the last. */
const UNLISTED = /^(\..*|node_modules|faultline-traces)$/
/** The precision of the times of a file system that stores whole seconds. */
const COARSE_TIME_MS = 2_000

/** In lower case, since some file systems ignore case. */
const stemOf = (name: string): string => name.toLowerCase().replace(/(\.d)?\.([cm]?[jt]sx?|json|css|node)(\.map)?$/, '')

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
  } catch {
    return []
  }
}

export class WatchedPaths {
  readonly folders = new Map<string, Set<string>>()
  private readonly nonFolders = new Set<string>()

  /** Also watches each folder on the way, any of which may be replaced by a link. */
  addPath(path: string): void {
    if (dirname(path) !== path)
      this.stemsIn(dirname(path))
        ?.add(stemOf(basename(path)))
        .add(basename(path).toLowerCase())
  }

  /** Watches which files exist in a folder and below it. */
  addTree(folder: string): void {
    const stems = this.stemsIn(folder)
    if (stems === undefined || stems.has(ALL_NAMES)) return
    stems.add(ALL_NAMES)
    for (const entry of entriesOf(folder))
      if (entry.isDirectory() && !UNLISTED.test(entry.name)) this.addTree(join(folder, entry.name))
  }

  /** If there is no such folder, only its appearance is watched. */
  private stemsIn(folder: string): Set<string> | undefined {
    if (!this.folders.has(folder) && !this.nonFolders.has(folder)) {
      this.addPath(folder)
      if (isFolder(folder)) this.folders.set(folder, new Set(SETTINGS))
      else this.nonFolders.add(folder)
    }
    return this.folders.get(folder)
  }
}

const latestPossible = (ms = 0): number => (ms % 1_000 === 0 ? ms + COARSE_TIME_MS : ms)

/** Unless its content counts, an entry changes only by being created. */
function changeTimeOf(path: string, isLink: boolean, hasContent: boolean): number {
  const linkMs = isLink ? lstatSync(path, { throwIfNoEntry: false })?.ctimeMs : 0
  return Math.max(latestPossible(linkMs), latestPossible(statOf(path)?.[hasContent ? 'ctimeMs' : 'birthtimeMs']))
}

/** `changedMs` returns the time of the latest change among the entries that exist. */
export function snapshotFolders(folders: WatchedFolders): { readonly digest: string; changedMs(): number } {
  const digest = createHash('sha256')
  const seen: Parameters<typeof changeTimeOf>[] = []
  for (const [folder, stems] of folders)
    for (const entry of entriesOf(folder)) {
      const { name } = entry
      const isNamed = stems.has(stemOf(name)) || stems.has(name.toLowerCase())
      if (!isNamed && (!stems.has(ALL_NAMES) || UNLISTED.test(name))) continue
      const path = join(folder, name)
      const isLink = entry.isSymbolicLink()
      const content = entry.isDirectory() || (isLink && isFolder(path)) ? 'folder' : isNamed && fileFingerprint(path)
      digest.update(`${path}\0${isLink && realPathOrSelf(path)}\0${content}\0`)
      seen.push([path, isLink, isNamed && content !== 'folder'])
    }
  const changedMs = () => seen.reduce((latest, entry) => Math.max(latest, changeTimeOf(...entry)), 0)
  return { digest: digest.digest('hex'), changedMs }
}
