/** Queries of the file system that do not throw for a missing or unreachable path. */
import { realpathSync, type Stats, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'

export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false })
  } catch {
    return undefined // for example, a part of the path is a file
  }
}

export const isRegularFile = (path: string): boolean => statOf(path)?.isFile() === true

export const isFolder = (path: string): boolean => statOf(path)?.isDirectory() === true

/** Whether both paths lead to one existing file, through links of either kind. */
export function isSameFile(first: string, second: string): boolean {
  if (statOf(first) === undefined || statOf(second) === undefined) return false
  // Windows has file ids that a number cannot hold.
  const [a, b] = [statSync(first, { bigint: true }), statSync(second, { bigint: true })]
  return a.dev === b.dev && a.ino === b.ino
}

/** Returns the absolute path without links. The file and its folders need not exist. */
export function canonicalPath(path: string): string {
  const absolute = resolve(path)
  const isResolvable = statOf(absolute) !== undefined || dirname(absolute) === absolute
  return isResolvable ? realPathOrSelf(absolute) : join(canonicalPath(dirname(absolute)), basename(absolute))
}

/** Changes on every write to the file. */
export function fileFingerprint(file: string): string {
  const found = statOf(file)
  return found === undefined ? 'missing' : [found.ctimeMs, found.size, found.ino].join(' ')
}

/** Looks for `name` in `folder` and then in its ancestors. */
export function findInAncestors(folder: string, name: string, exists = isRegularFile): string | undefined {
  if (exists(join(folder, name))) return join(folder, name)
  return dirname(folder) === folder ? undefined : findInAncestors(dirname(folder), name, exists)
}

/** A dangling link keeps its path, so that using it fails instead of being overlooked. */
export function realPathOrSelf(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}
