/** `postgresql.conf`, and what psql prints for `SHOW ALL`: aligned, unaligned, expanded or as CSV. */

import type { SettingLine } from '../files/entry.js'
import { SettingsError } from '../files/limits.js'

const ASSIGNMENT = /^([a-z_][\w.$-]*)(?:\s*=\s*|\s+|$)(?:'((?:[^'\\]|''|\\.)*)'\s*|([^'#]*))(?:#.*)?$/i
/** ` fsync | on | Forces synchronization of updates to disk.` */
const TABLE_ROW = /^[|│]?\s*([a-z_][\w.]*)\s*[|│]([^|│]*)/i
const CSV_ROW = /^"?([a-z_][\w.]*)"?([,;])(?:"((?:[^"]|"")*)"|(.*?))(?:\2|$)/i

export function parseConf(text: string, file: string): readonly SettingLine[] {
  const lines = text.split('\n').map((line) => line.trim())
  const rows = lines.flatMap((line, i) => parseRow(line, i + 1))
  // Around a table there are prompts, rules and a count of rows. In a configuration file every line counts.
  const isTable = rows.length > lines.filter((line) => /^[\w.]+\s*=(?![#>])/.test(line)).length
  if (!isTable) return lines.flatMap((line, i) => parseAssignment(line, file, i + 1))
  const expanded = rows.flatMap((row, i) =>
    row.name === 'setting' && rows[i - 1]?.name === 'name' ? [{ ...row, name: rows[i - 1]!.text.toLowerCase() }] : [],
  )
  const settings = expanded.length > 0 ? expanded : rows.filter(({ name }) => name !== 'name')
  return settings.map((row) => ({ ...row, syntax: 'output' }))
}

function parseRow(text: string, line: number): SettingLine[] {
  const [table, csv] = [TABLE_ROW.exec(text), CSV_ROW.exec(text)]
  if (table !== null) return [{ name: table[1]!.toLowerCase(), text: table[2]!.trim(), line }]
  return csv === null ? [] : [{ name: csv[1]!.toLowerCase(), text: csv[3]?.replaceAll('""', '"') ?? csv[4]!, line }]
}

function parseAssignment(text: string, file: string, line: number): SettingLine[] {
  if (text === '' || text.startsWith('#')) return []
  const [, name, quoted, bare] = ASSIGNMENT.exec(text) ?? []
  // The line is not repeated: it may hold a password.
  if (name === undefined)
    throw new SettingsError(
      `expected name = value as in postgresql.conf, got ${text.includes("'") ? 'a quote that is not closed, or text beside it' : 'another kind of line'} (${file}:${line})`,
    )
  return [{ name: name.toLowerCase(), text: quoted?.replace(/'(')|\\(.)/g, '$1$2') ?? bare!.trim(), line }]
}
