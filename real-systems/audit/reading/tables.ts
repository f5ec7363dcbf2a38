/** Finds SQL tables that opt out of their server's durability. */

import { noteAt, type SettingLine } from '../files/entry.js'
import { splitStatements } from '../files/sql.js'
import type { ConfigText } from '../files/text.js'
import { type ConfigPart, createPart } from './reader.js'

const TABLE =
  /^(?:CREATE|ALTER)\s+(?:OR\s+REPLACE\s+)?(?:(?:UNLOGGED|ONLINE|IGNORE)\s+)*TABLE\s+(?:IF\s+(?:NOT\s+)?EXISTS\s+|ONLY\s+)*([\w."`$-]+)/i

/** Returns a part with `note` for each table that a statement makes `unsafe`, and no later one in the file makes `safe`. */
export function findUnsafeTables(
  source: ConfigText,
  unsafe: RegExp,
  safe: RegExp,
  note: Partial<SettingLine>,
): ConfigPart[] {
  if (!/\.sql$/i.test(source.name) || !unsafe.test(source.text)) return []
  const tables = new Map<string, ConfigPart>()
  for (const { text, entryAt } of splitStatements(source)) {
    const name = TABLE.exec(text)?.[1]?.replace(/["`]/g, '') ?? (/^ALTER\s+INSTANCE/i.test(text) ? '*' : undefined)
    if (name === undefined) continue
    const location = entryAt(0, '', '')
    const rest = { scope: { kind: 'table', name }, isSpecialCase: true, isIncidental: true } as const
    if (unsafe.test(text)) tables.set(name, createPart(location, 'data', [noteAt(location, note)], rest))
    else if (/^ALTER/i.test(text) && safe.test(text)) tables.delete(name)
  }
  return [...tables.values()]
}
