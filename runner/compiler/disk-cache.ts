/** Keeps the results of compilers between threads and processes. Starting a compiler takes longer than most checks. */

import { createHash } from 'node:crypto'
import { cacheFolder, readCacheFile, writeCacheFile } from '../platform/cache-folder.js'
import { fileFingerprint, statOf } from '../platform/file-status.js'
import { ownImage } from '../platform/image/index.js'

export interface Computed<T> {
  readonly value: T
  /** Files that were read to compute the value, and that the key does not cover. */
  readonly dependencies?: readonly string[]
}

interface Entry<T> {
  readonly value: T
  readonly stamps: readonly (readonly [file: string, stamp: string])[]
}

/** Increase it when the same key comes to stand for another value. */
const FORMAT = 2

/** The dependencies of all values that this thread has computed or reused. */
export const usedDependencies = new Set<string>()

/** `key` and the value must survive JSON. Without a usable cache folder, the value is computed each time. */
export function cachedOnDisk<T>(key: unknown, compute: () => Computed<T>): T {
  const { value, dependencies = [] } = readOrCompute(key, compute)
  for (const file of dependencies) usedDependencies.add(file)
  return value
}

function readOrCompute<T>(key: unknown, compute: () => Computed<T>): Computed<T> {
  const folder = cacheFolder()
  if (folder === undefined) return compute()
  const name = createHash('sha256')
    .update(JSON.stringify([FORMAT, key]))
    .digest('hex')
  const stored = readCacheFile(folder, name)
  const known = stored && (JSON.parse(stored.toString()) as Entry<T>)
  if (known?.stamps.every(([dependency, stamp]) => fileFingerprint(dependency) === stamp))
    return { value: known.value, dependencies: known.stamps.map(([file]) => file) }
  const start = Date.now()
  const { value, dependencies = [] } = compute()
  // A file that was edited meanwhile may have been read in either state.
  if (dependencies.every((dependency) => (statOf(dependency)?.ctimeMs ?? 0) < start)) {
    const entry: Entry<T> = { value, stamps: dependencies.map((file) => [file, fileFingerprint(file)]) }
    writeCacheFile(folder, name, Buffer.from(JSON.stringify(entry)))
  }
  return { value, dependencies }
}

/** For a value that Faultline's own code computes. Only a build with a digest can tell whether that code has changed. */
export const cachedPerBuild = <T>(key: unknown, compute: () => T): T =>
  ownImage ? cachedOnDisk([ownImage.digest, key], () => ({ value: compute() })) : compute()
