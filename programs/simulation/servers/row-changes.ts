/** Describes, for traces, the committed rows that a step has changed. */
import type { ServerContents } from './driver.js'

const ROWS_SHOWN_MAX = 6

export const STRING_FIELD = 'string: '

function describeUpdate(before: string, after: string): string {
  const [old, updated] = [before.split('\n'), after.split('\n')]
  if (old.length !== updated.length) return `${old.join(', ')} → ${updated.join(', ')}`
  const changes = updated.flatMap((field, i) => {
    const name = /^[^:]*: /.exec(field)?.[0] ?? ''
    return field === old[i] ? [] : `${old[i]} → ${old[i]!.startsWith(name) ? field.slice(name.length) : field}`
  })
  return changes.join(', ')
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
