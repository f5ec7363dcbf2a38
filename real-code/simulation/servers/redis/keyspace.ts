/** Reads all keys of the server, in every database. */
import type { Json } from '../../../../kernel/index.js'
import { type RespValue, wordsOfCommand } from '../../guest/environment/resp.js'
import type { ServerContents, ServerRecords } from '../driver.js'
import { STRING_FIELD } from '../row-changes.js'
import type { RespLink } from './resp-link.js'
import { describeKey, describeReply, describeWord, fromLatin1 } from './text.js'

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
    local groups, pending = {}, {}
    for _, group in ipairs(kind == 'stream' and redis.call('xinfo', 'groups', key) or {}) do
      table.insert(groups, { group[2], group[8] })
      for _, entry in ipairs(redis.call('xpending', key, group[2], '-', '+', 1000000000)) do
        table.insert(pending, { group[2], entry[1], entry[2], entry[3] })
      end
    end
    table.insert(entries, { database, key, kind, redis.call('pttl', key), groups, pending, value, layout })
  end
end
return entries`

/** An entry of a stream that a consumer has read and not acknowledged. */
export interface PendingEntry {
  readonly group: string
  readonly entry: string
  readonly consumer: string
  readonly idleMs: number
}

export interface KeyEntry {
  readonly database: string
  readonly key: string
  readonly type: string
  /** The deadline, in milliseconds since the start of the simulation. */
  readonly expiresAtMs: number | undefined
  readonly value: RespValue
  /** The consumer groups of a stream. */
  readonly groups: readonly (readonly [name: string, lastDelivered: string])[]
  readonly pending: readonly PendingEntry[]
  /** A canonical form of the value, for fingerprints. */
  readonly content: string
}

export async function readKeyspace(control: RespLink, nowMs: number): Promise<KeyEntry[]> {
  const [{ items, bytes }] = (await control.ask(['EVAL', READ_ALL, '0'])) as [RespValue & { bytes: string }]
  return items!.map((entry) => {
    const [database, key, type, ttl, groups, pending, value] = entry.items!
    return {
      database: database!.text!,
      key: key!.text!,
      type: type!.text!,
      expiresAtMs: ttl!.text === '-1' ? undefined : nowMs + Number(ttl!.text),
      value: value!,
      groups: groups!.items!.map((each) => wordsOfCommand(each) as [string, string]),
      pending: pending!.items!.map((each) => {
        const [group, id, consumer, idle] = wordsOfCommand(each)
        return { group: group!, entry: id!, consumer: consumer!, idleMs: Number(idle) }
      }),
      content: bytes.slice(value!.start, entry.end),
    }
  })
}

export const keyspaceText = (entries: readonly KeyEntry[]): string =>
  JSON.stringify(
    entries.map(({ database, key, type, expiresAtMs, content }) => [database, key, type, expiresAtMs, content]),
  )

/** Whether a server with default settings keeps the hash in a table, whose order is random. */
export const isLargeHash = ({ type, value: { items = [] } }: KeyEntry): boolean =>
  type === 'hash' && (items.length > 2 * 128 || items.some(({ text }) => text!.length > 64))

function fieldsOf({ type, value, pending }: KeyEntry): string[] {
  if (type === 'stream') {
    const owners = pending.map(({ entry, consumer }) => `${entry} at ${describeWord(consumer)}`)
    return [`stream: ${describeReply(value)}`, `pending: [${owners.join(', ')}]`]
  }
  if (type !== 'hash' && type !== 'zset')
    return [`${type === 'string' ? STRING_FIELD : `${type}: `}${describeReply(value)}`]
  const words = value.items!.map((item) => describeReply(item))
  return words.flatMap((word, i) => (i % 2 === 0 ? `${word}: ${words[i + 1]}` : []))
}

export function contentsOfKeyspace(entries: readonly KeyEntry[]): ServerContents {
  const rows = entries.map((entry) => {
    const { database, key, expiresAtMs } = entry
    return [
      describeKey(database, key),
      [...fieldsOf(entry), ...(expiresAtMs === undefined ? [] : [`expires: ${expiresAtMs} ms`])].join('\n'),
    ]
  })
  return { key: Object.fromEntries(rows) }
}

/** Bytes that are not UTF-8 stay as they are, so that different values remain different. */
const decode = (bytes: string): string => (fromLatin1(bytes).includes('\uFFFD') ? bytes : fromLatin1(bytes))

const jsonOfReply = ({ items, text }: RespValue): Json => items?.map(jsonOfReply) ?? decode(text ?? '')

function jsonOfKey({ type, value, groups, pending }: KeyEntry): Json {
  const json = jsonOfReply(value)
  if (type === 'stream') {
    const pendingIn = (name: string) => pending.flatMap(({ group, entry }) => (group === name ? entry : []))
    const states = groups.map(([name, delivered]) => [decode(name), { delivered, pending: pendingIn(name) }])
    return { entries: json, groups: Object.fromEntries(states) }
  }
  if (type === 'set') return { $set: json }
  if (type !== 'hash' && type !== 'zset') return json
  return Object.fromEntries(
    (json as string[]).flatMap((word, i, words) => (i % 2 === 0 ? [[word, words[i + 1]!]] : [])),
  )
}

export function recordsOfKeyspace(entries: readonly KeyEntry[]): ServerRecords {
  const nameOf = ({ database, key }: KeyEntry) => `${database === '0' ? '' : `db${database}.`}${decode(key)}`
  return { tables: [], keys: entries.map((entry) => [nameOf(entry), jsonOfKey(entry)]), sequenceCount: 0, leadMs: 0 }
}
