/**
 * Keeps V8's bytecode of the image between processes. Reading bytecode takes time even if it never runs, so there is a file for
 * each command, program and part. No command reads what another has added, nor the file of a part that it does not load.
 */
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import { getEnvironmentData, isMainThread, setEnvironmentData } from 'node:worker_threads'
import { cacheFolder, readCacheFile, writeCacheFile } from '../cache-folder.js'

interface LoadedPart {
  readonly script: Script
  readonly file: string
  /** The activities whose functions the file has. */
  saved: ReadonlySet<string>
}

const COMMAND_KEY = 'faultline.command'

/** Worker threads inherit the command. It is undefined in those of the library, and for `--version`. */
function currentCommand(): unknown {
  if (isMainThread)
    setEnvironmentData(
      COMMAND_KEY,
      process.argv.slice(2).find((word) => /^[a-z]+$/.test(word)),
    )
  return getEnvironmentData(COMMAND_KEY)
}

export class CodeCache {
  readonly #folder = cacheFolder()
  readonly #versionTag = cachedDataVersionTag()
  readonly #prefix: string
  readonly #parts: LoadedPart[] = []
  readonly #activities = new Set<string>()

  constructor(program: string) {
    const runtime = [process.version, process.arch, this.#versionTag, ...process.execArgv, process.env.NODE_OPTIONS]
    this.#prefix = hash('sha256', [currentCommand(), program, ...runtime].join()).slice(0, 8)
  }

  /** V8 compares only the length of a source with that of its cache, so the name of a part must identify the content. */
  compile(url: URL): Script {
    const file = `${this.#prefix}-${basename(url.pathname, '.js')}.bytecode`
    const stored = this.#folder === undefined ? undefined : readCacheFile(this.#folder, file)
    const end = stored?.indexOf('\n') ?? 0
    const script = new Script(readFileSync(url, 'utf8'), { filename: url.href, cachedData: stored?.subarray(end + 1) })
    const isUsed = stored !== undefined && !script.cachedDataRejected
    this.#parts.push({ script, file, saved: new Set(isUsed ? JSON.parse(stored.toString('utf8', 0, end)) : []) })
    return script
  }

  noteActivity(activity: string): boolean {
    this.#activities.add(activity)
    return this.#unsavedParts().length > 0
  }

  save(): void {
    for (const part of this.#unsavedParts()) {
      part.saved = part.saved.union(this.#activities)
      const header = Buffer.from(`${JSON.stringify([...part.saved])}\n`)
      writeCacheFile(this.#folder!, part.file, Buffer.concat([header, part.script.createCachedData()]))
    }
  }

  #unsavedParts(): LoadedPart[] {
    // After a change of V8's flags, the next process would reject the cache.
    if (this.#folder === undefined || cachedDataVersionTag() !== this.#versionTag) return []
    return this.#parts.filter(({ saved }) => !this.#activities.isSubsetOf(saved))
  }
}
