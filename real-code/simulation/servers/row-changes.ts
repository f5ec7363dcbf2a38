/** Describes, for traces, the committed rows that a step has changed. */
import type { ServerContents } from './driver.js'

const ROWS_SHOWN_MAX = 6

export const STRING_FIELD = 'string: '

const nameOf = (field: string): string => /^("(?:[^"\\]|\\.)*"|.*?): /.exec(field)?.[0] ?? field

/** Fields are matched by name, because those of a hash or a sorted set change their order. */
function describeUpdate(before: string, after: string): string {
  const [old, updated] = [before.split('\n'), after.split('\n')]
  const whole = `${old.join(', ')} → ${updated.join(', ')}`
  const [from, to] = [old, updated].map((fields) => new Map(fields.map((field) => [nameOf(field), field])))
  // Long names may be abbreviated alike.
  if (old.length !== updated.length || from!.size < old.length || to!.size < old.length) return whole
  const changes = [...to!].flatMap(([name, field]) =>
    (from!.get(name) ?? field) === field ? [] : `${from!.get(name)} → ${field.slice(name.length)}`,
  )
  const removed = old.filter((field) => !to!.has(nameOf(field)))
  const added = updated.filter((field) => !from!.has(nameOf(field)))
  if (removed.length > 0) changes.push(`${removed.join(', ')} → ${added.join(', ')}`)
  return changes.join(', ') || whole
}

/** Describes one changed row, or returns `undefined` to leave it out. An absent side means that there is no row. */
type RowWording = (table: string, key: string, from: string | undefined, to: string | undefined) => string | undefined

export const ROW_WORDING: RowWording = (table, key, from, to) => {
  const row = `${table} (${key.trim()})`
  if (to === undefined) return `${row} is deleted`
  if (from === undefined) return `${row} is inserted${to && `: ${to.replaceAll('\n', ', ')}`}`
  return `${row} ${describeUpdate(from, to)}`
}

/** The keys of Redis. A string's only field is `STRING_FIELD`, which needs no name. */
export const keyWording =
  (expired: readonly string[]): RowWording =>
  (_, key, from, to) => {
    if (to === undefined) return expired.includes(key) ? undefined : `key ${key} is deleted`
    const text = from === undefined ? to.replaceAll('\n', ', ') : describeUpdate(from, to)
    const brief = text.replace(new RegExp(`(?<=^| → )${STRING_FIELD}`, 'g'), '')
    return `${from === undefined ? 'new key' : 'key'} ${key}: ${brief}`
  }

/** A table that only one side could read is left out. */
export function describeRowChanges(before: ServerContents, after: ServerContents, wording: RowWording): string[] {
  const lines = Object.entries(after).flatMap(([table, rows]) => {
    const old = before[table]
    if (old === undefined) return []
    const [from, to] = [new Map(Object.entries(old)), new Map(Object.entries(rows))]
    const changed = [...new Set([...from.keys(), ...to.keys()])].filter((key) => from.get(key) !== to.get(key))
    // In a table without a key, all fields identify a row, so an update removes one row and adds another.
    const [removed = '', added = ''] = changed
    if (changed.length === 2 && from.get(removed) === '' && to.get(added) === '')
      return `${table} (${removed.trim()}) → (${added.trim()})`
    return changed.flatMap((key) => wording(table, key, from.get(key), to.get(key)) ?? [])
  })
  const hiddenCount = lines.length - ROWS_SHOWN_MAX
  return hiddenCount > 1 ? [...lines.slice(0, ROWS_SHOWN_MAX), `and ${hiddenCount} more rows`] : lines
}
