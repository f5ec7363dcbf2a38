/** The safety net: finds relevant settings in the inputs of one server or client that its reader did not account for. */
import {
  type ConfigEntry,
  formatSettingLocation,
  noteAt,
  PRECEDENCE,
  squashName,
  toDottedName,
} from '../files/entry.js'
import { type ConfigText, lineInFile, PLACEHOLDER, stripCommentLines } from '../files/text.js'
import { readerOf } from '../registry.js'
import type { AnySystem } from '../system.js'
import { type ConfigPart, indexSettingNames } from './reader.js'

const MAX_WORDS = 10
/** A key, and the first word of its value. */
const TOKEN = /(?<![\w.-]|\$\{)([A-Za-z][\w.-]*)(?=[\s=:"'\\]{0,20}([^\s"',;/|&)]{0,80}))/g

export const listKeys = (source: ConfigText): ConfigEntry[] =>
  stripCommentLines(source.text)
    .split('\n')
    .flatMap((row, i) => {
      const location = { file: source.file, line: lineInFile(source, i + 1) }
      return [...row.replaceAll('\\n', ' ').matchAll(TOKEN)].map(([, name = '', text = '']) => ({
        ...location,
        name,
        text,
      }))
    })

/** Returns an entry with an unknown value for each setting that is among `keys`, but not in the `parts` that were read. */
export function findUnread(
  system: AnySystem,
  keys: readonly ConfigEntry[],
  parts: readonly ConfigPart[],
): ConfigEntry[] {
  const { spellings = {}, unrelated, hint } = readerOf(system)
  const known = indexSettingNames(system.settings)
  const bySquashed = new Map([...known, ...Object.entries(spellings)].map(([key, name]) => [squashName(key), name]))
  const read = parts.flatMap(({ entries }) => entries).filter(({ defaultOf }) => defaultOf === undefined)
  const readByLine = Map.groupBy(read, formatSettingLocation)
  const found = new Map<string, ConfigEntry>()

  function accountsFor(entry: ConfigEntry, spelling: string, name: string): boolean {
    if (entry.syntax === 'output' || known.get(entry.name) === name) return true
    const isUnderstood = entry.isIgnored || entry.remark !== undefined || known.has(entry.name)
    return isUnderstood && [entry.name, entry.written ?? ''].some((key) => squashName(key).endsWith(spelling))
  }

  for (const key of [...keys, ...read.filter(({ name, unknown }) => !known.has(name) && !unknown)]) {
    const dotted = toDottedName(key.name.slice(-200)).replace(/\.config$/, '')
    const words = dotted.split('.').slice(-MAX_WORDS)
    // The longest name with which the key ends.
    const spelling = words.map((_, i) => words.slice(i).join('')).find((each) => bySquashed.has(each))
    if (spelling === undefined || unrelated?.test(dotted)) continue
    const name = bySquashed.get(spelling)!
    const value = key.text
    // A one-word name, such as `save`, also needs a plausible value.
    const isDistinctive = spelling !== words.at(-1) || /^(append|nojournal|eatmydata)/.test(spelling)
    const isPlausible =
      PLACEHOLDER.test(value) ||
      /^(-?\d+|true|false)$/i.test(value) ||
      (value !== '' && system.settings[name]?.kind.read(value) !== undefined)
    const isRead = readByLine.get(formatSettingLocation(key))?.some((entry) => accountsFor(entry, spelling, name))
    if (isRead || found.has(name) || !(isDistinctive || isPlausible)) continue
    const unknown = `${name} appears in a form that was not read: give its value with --assume ${name}=…, or ${hint}`
    found.set(name, noteAt(key, { name, written: spelling, unknown, rank: PRECEDENCE.unread }))
  }
  return [...found.values()]
}
