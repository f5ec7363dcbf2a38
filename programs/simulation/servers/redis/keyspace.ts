/** Reads all keys of the server, in every database. */
import type { RespValue } from '../../guest/environment/resp.js'
import type { ServerContents } from '../driver.js'
import type { RespLink } from './resp-link.js'
import { describeReply, describeWord } from './text.js'

/** The serialised form of a stream also has its groups, and the layout on which approximate trimming depends. */
const READ_ALL = `local reads = {
  string = { 'get' }, hash = { 'hgetall' }, list = { 'lrange', 0, -1 }, set = { 'smembers' },
  zset = { 'zrange', 0, -1, 'withscores' }, stream = { 'xrange', '-', '+' },
}
local entries = {}
for database in string.gmatch(redis.call('info', 'keyspace'), 'db(%d+):') do
  redis.call('select', database)
  local keys = redis.call('keys', '*')
  table.sort(keys)
  for _, key in ipairs(keys) do
    local kind = redis.call('type', key).ok
    local read = reads[kind] or { 'dump' }
    local value = redis.call(read[1], key, unpack(read, 2))
    if kind == 'set' then table.sort(value) end
    local layout = kind == 'stream' and redis.call('dump', key) or ''
    table.insert(entries, { database, key, kind, redis.call('pttl', key), value, layout })
  end
end
return entries`

export interface KeyEntry {
  readonly database: string
  readonly key: string
  readonly type: string
  /** From the start of the simulation. */
  readonly expiresAtMs: number | undefined
  readonly value: RespValue
  /** Equal only for equal values. */
  readonly content: string
}

export async function readKeyspace(control: RespLink, nowMs: number): Promise<KeyEntry[]> {
  const [{ items, bytes }] = (await control.ask(['EVAL', READ_ALL, '0'])) as [RespValue & { bytes: string }]
  return items!.map((entry) => {
    const [database, key, type, ttl, value] = entry.items!
    return {
      database: database!.text!,
      key: key!.text!,
      type: type!.text!,
      expiresAtMs: ttl!.text === '-1' ? undefined : nowMs + Number(ttl!.text),
      value: value!,
      content: bytes.slice(value!.start, entry.end),
    }
  })
}

export const keyspaceText = (entries: readonly KeyEntry[]): string =>
  JSON.stringify(
    entries.map(({ database, key, type, expiresAtMs, content }) => [database, key, type, expiresAtMs, content]),
  )

function fieldsOf({ type, value }: KeyEntry): string[] {
  if (type !== 'hash' && type !== 'zset') return [`${type === 'string' ? 'value' : type}: ${describeReply(value)}`]
  const words = value.items!.map((item) => describeReply(item))
  return words.flatMap((word, i) => (i % 2 === 0 ? `${word}: ${words[i + 1]}` : []))
}

export function contentsOfKeyspace(entries: readonly KeyEntry[]): ServerContents {
  const rows = entries.map((entry) => {
    const { database, key, expiresAtMs } = entry
    const name = `${describeWord(key, Infinity)}${database === '0' ? '' : ` in database ${database}`}`
    return [name, [...fieldsOf(entry), ...(expiresAtMs === undefined ? [] : [`expires: ${expiresAtMs} ms`])].join('\n')]
  })
  return { key: Object.fromEntries(rows) }
}
