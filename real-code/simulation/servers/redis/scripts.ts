/** Gives each Lua script a prefix that makes it deterministic. That changes its digest, which is translated in both directions. */
import { hash } from 'node:crypto'
import { mentionsAbsoluteTime } from './deadline-order.js'
import { SCRIPT_PREFIX } from './script-prefix.js'

/** Runs the command in its arguments as a script would. */
export const COMMAND_SCRIPT = `${SCRIPT_PREFIX}return redis.pcall(unpack(ARGV))`

export const digestOfScript = (source: string): string => hash('sha1', Buffer.from(source, 'latin1'))

export class ScriptTable {
  /** The digest of each prefixed script, by that of the original. The server knows which of them are in its cache. */
  readonly digests = new Map<string, string>()
  private readonly originals = new Map<string, string>()
  private readonly random = new Set<string>()
  private readonly absolute = new Set<string>()

  /** Returns the script that the server runs in place of `source`. */
  add(source: string): string {
    const prefixed = source.replace(/^(#!.*\n)?/, (shebang) => shebang + SCRIPT_PREFIX)
    const [original, digest] = [digestOfScript(source), digestOfScript(prefixed)]
    this.digests.set(original, digest)
    this.originals.set(digest, original)
    if (/[.'"]random\b/.test(source)) this.random.add(original)
    if (mentionsAbsoluteTime(source)) this.absolute.add(original)
    return prefixed
  }

  toServer(digest: string): string {
    return this.digests.get(digest.toLowerCase()) ?? digest
  }

  /** Replaces the digests in a reply. */
  toClient(reply: string): string {
    return reply.replace(/[\da-f]{40}/g, (digest) => this.originals.get(digest) ?? digest)
  }

  /** Whether a call of a script, with these words, may set a deadline that depends on the date. */
  mayUseAbsoluteTime(words: readonly string[]): boolean {
    return words.some(mentionsAbsoluteTime) || this.absolute.has(words[1]?.toLowerCase() ?? '')
  }

  /** `script` is the argument of the client's `command`: a digest or a source. */
  drawsRandom(command: string, script: string): boolean {
    if (this.random.size === 0) return false
    return this.random.has(command.startsWith('EVALSHA') ? script.toLowerCase() : digestOfScript(script))
  }
}
