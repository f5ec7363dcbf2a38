/** Starts a program from the image, with V8's code cache. The build makes this the only other file that it loads. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import { cacheFolder, readCacheFile, writeCacheFile } from '../cache-folder.js'
import type { Image } from './index.js'

interface CacheHeader {
  /** V8 compares only the length of the source, so this must identify it. */
  readonly digest: string
  /** The activities whose functions the cache has. */
  readonly activities: readonly string[]
}

interface CodeCache extends CacheHeader {
  readonly data: Buffer
}

/** Evaluates the image at `url`, whose content has the given digest, and returns its modules. */
export function loadImage(url: URL, digest: string, program: string): Image {
  const folder = cacheFolder()
  const name = cacheNameOf(url, program)
  const cache = folder === undefined ? undefined : decodeCache(readCacheFile(folder, name), digest)
  // The build escapes other characters, and Latin-1 needs no decoding.
  const script = new Script(readFileSync(url, 'latin1'), { filename: url.href, cachedData: cache?.data })
  const activities = cache === undefined || script.cachedDataRejected ? [] : [...cache.activities]
  let savedActivities = activities.length
  const versionTag = cachedDataVersionTag()
  const image: Image = {
    digest,
    modules: {},
    noteActivity(activity) {
      if (!activities.includes(activity)) activities.push(activity)
      return folder !== undefined && activities.length > savedActivities
    },
    saveCode() {
      if (folder === undefined || activities.length === savedActivities) return
      // After a change of V8's flags, the next process would reject the cache.
      if (cachedDataVersionTag() !== versionTag) return
      savedActivities = activities.length
      writeCacheFile(folder, name, encodeCache({ digest, activities, data: script.createCachedData() }))
    },
  }
  // A script has no `import()` of its own.
  script.runInThisContext()(image, createRequire(url), url.href, (specifier: string) => import(specifier))
  return image
}

/** One file per installation, runtime, set of V8's flags and program, so that a new build replaces the cache of the previous one. */
function cacheNameOf(url: URL, program: string): string {
  const flags = [cachedDataVersionTag(), ...process.execArgv, process.env.NODE_OPTIONS]
  const identity = [url.href, process.version, process.arch, ...flags].join()
  let hash = 0
  for (const character of identity) hash = (Math.imul(hash, 31) + character.charCodeAt(0)) >>> 0
  return `${program.replace(/\W/g, '-')}-${hash.toString(16)}.bytecode`
}

const encodeCache = ({ data, ...header }: CodeCache): Buffer =>
  Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), data])

function decodeCache(content: Buffer | undefined, digest: string): CodeCache | undefined {
  if (content === undefined) return undefined
  const end = content.indexOf('\n')
  const header = JSON.parse(content.toString('utf8', 0, end)) as CacheHeader
  return header.digest === digest ? { ...header, data: content.subarray(end + 1) } : undefined
}
