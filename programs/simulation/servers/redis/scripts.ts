/**
 * Makes Lua scripts deterministic. The order of sets and keys depends on a random seed of the server's process, so each
 * script gets a prefix that sorts them. That changes its digest, which is translated in both directions.
 */
import { hash } from 'node:crypto'

/** One line, so that the line numbers of a script stay. */
const PREFIX = `local redis = (function(real)
  local sorted = { keys = true, smembers = true, sinter = true, sunion = true, sdiff = true }
  local function wrap(call)
    return function(...)
      local name = string.lower(tostring((...)))
      if sorted[name] then
        local reply = call(...)
        table.sort(reply)
        return reply
      elseif name == 'scan' or name == 'sscan' then
        local words = { ... }
        table.insert(words, 'COUNT')
        table.insert(words, '1000000000')
        local reply = call(unpack(words))
        if reply[2] then table.sort(reply[2]) end
        return reply
      elseif name == 'spop' or name == 'srandmember' then
        local _, key, count = ...
        local probe = call(name, key, 0)
        if probe.err then return probe end
        local wanted = count == nil and 1 or tonumber(count)
        if wanted == nil or wanted % 1 ~= 0 or (wanted < 0 and name == 'spop') then return call(...) end
        local members, taken = call('smembers', key), {}
        table.sort(members)
        for i = 1, #members == 0 and 0 or wanted < 0 and -wanted or math.min(wanted, #members) do
          taken[i] = members[(i - 1) % #members + 1]
          if name == 'spop' then call('srem', key, taken[i]) end
        end
        return count ~= nil and taken or taken[1] or false
      end
      return call(...)
    end
  end
  math.randomseed(0)
  return setmetatable({ call = wrap(real.call), pcall = wrap(real.pcall) }, { __index = real })
end)(redis); `.replace(/\n */g, ' ')

/** Runs the command in its arguments as a script would. */
export const COMMAND_SCRIPT = `${PREFIX}return redis.pcall(unpack(ARGV))`

export const digestOfScript = (source: string): string => hash('sha1', Buffer.from(source, 'latin1'))

export class ScriptTable {
  /** The digest of each prefixed script, by that of the original. The server knows which of them are in its cache. */
  readonly digests = new Map<string, string>()
  private readonly originals = new Map<string, string>()
  private readonly random = new Set<string>()

  /** Returns the script that the server runs in place of `source`. */
  add(source: string): string {
    const prefixed = source.replace(/^(#!.*\n)?/, (shebang) => shebang + PREFIX)
    const [original, digest] = [digestOfScript(source), digestOfScript(prefixed)]
    this.digests.set(original, digest)
    this.originals.set(digest, original)
    if (source.includes('math.random')) this.random.add(original)
    return prefixed
  }

  toServer(digest: string): string {
    return this.digests.get(digest.toLowerCase()) ?? digest
  }

  /** Replaces the digests in a reply. */
  toClient(reply: string): string {
    return reply.replace(/[\da-f]{40}/g, (digest) => this.originals.get(digest) ?? digest)
  }

  drawsRandom(digest: string): boolean {
    return this.random.has(digest.toLowerCase())
  }
}
