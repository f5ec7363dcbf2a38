/** Describes, for traces, the committed rows that a step has changed. */
import type { ServerContents } from './driver.js'

const ROWS_SHOWN_MAX = 6

function describeUpdate(before: string, after: string): string {
  const [old, updated] = [before.split('\n'), after.split('\n')]
  if (old.length !== updated.length) return `${old.join(', ')} → ${updated.join(', ')}`
  const changes = updated.flatMap((field, i) => {
    const name = /^[^:]*: /.exec(field)?.[0] ?? ''
    return field === old[i] ? [] : `${old[i]} → ${old[i]!.startsWith(name) ? field.slice(name.length) : field}`
  })
  return changes.join(', ')
}

/** A table that only one side could read is left out. */
export function describeRowChanges(before: ServerContents, after: ServerContents): string[] {
  const lines = Object.entries(after).flatMap(([table, rows]) => {
    const old = before[table]
    if (old === undefined) return []
    return [...new Set([...Object.keys(old), ...Object.keys(rows)])].flatMap((key) => {
      const [from, to] = [old[key], rows[key]]
      if (from === to) return []
      const row = `${table} (${key.trim()})`
      if (to === undefined) return `${row} is deleted`
      if (from === undefined) return `${row} is inserted${to && `: ${to.replaceAll('\n', ', ')}`}`
      return `${row} ${describeUpdate(from, to)}`
    })
  })
  const hiddenCount = lines.length - ROWS_SHOWN_MAX
  return hiddenCount > 1 ? [...lines.slice(0, ROWS_SHOWN_MAX), `and ${hiddenCount} more rows`] : lines
}
