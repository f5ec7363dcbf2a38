/** Starts a program from the image, with V8's code cache. The build makes this the only other file that it loads. */
import { closeSync, fsyncSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import { cacheFolder } from '../cache-folder.js'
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
  const file = cacheFileOf(url, program)
  const cache = file === undefined ? undefined : readCache(file, digest)
  // The build escapes other characters, and Latin-1 needs no decoding.
  const script = new Script(readFileSync(url, 'latin1'), { filename: url.href, cachedData: cache?.data })
  const activities = cache === undefined || script.cachedDataRejected ? [] : [...cache.activities]
  const versionTag = cachedDataVersionTag()
  const image: Image = {
    digest,
    modules: {},
    saveCode(activity) {
      if (file === undefined || activities.includes(activity)) return
      // After a change of V8's flags, the next process would reject the cache.
      if (cachedDataVersionTag() !== versionTag) return
      activities.push(activity)
      writeCache(file, { digest, activities, data: script.createCachedData() })
    },
  }
  // A script has no `import()` of its own.
  script.runInThisContext()(image, createRequire(url), url.href, (specifier: string) => import(specifier))
  return image
}

/** One file per installation, runtime and program, so that a new build replaces the cache of the previous one. */
function cacheFileOf(url: URL, program: string): string | undefined {
  const folder = cacheFolder()
  const identity = [url.href, process.version, process.arch, ...process.execArgv, process.env.NODE_OPTIONS].join()
  let hash = 0
  for (const character of identity) hash = (Math.imul(hash, 31) + character.charCodeAt(0)) >>> 0
  return folder && join(folder, `${program.replace(/\W/g, '-')}-${hash.toString(16)}.bytecode`)
}

function readCache(file: string, digest: string): CodeCache | undefined {
  try {
    const content = readFileSync(file)
    const end = content.indexOf('\n')
    const header = JSON.parse(content.toString('utf8', 0, end)) as CacheHeader
    return header.digest === digest ? { ...header, data: content.subarray(end + 1) } : undefined
  } catch {
    return undefined
  }
}

/** V8 does not validate bytecode, so the file must be complete before it gets its name. */
function writeCache(file: string, { data, ...header }: CodeCache): void {
  const temporary = `${file}.${process.pid}-${process.hrtime.bigint()}`
  try {
    const descriptor = openSync(temporary, 'wx')
    try {
      writeFileSync(descriptor, Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), data]))
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
    renameSync(temporary, file)
  } catch {
    // A full or read-only disk only costs time.
    try {
      rmSync(temporary, { force: true })
    } catch {}
  }
}
