/** A script of Flink SQL: its SET statements, and the options of the table that it inserts into. */
import { SettingsError } from '../setup.js'
import type { SettingLine } from '../system.js'

interface Statement {
  readonly text: string
  readonly line: number
}

const OPTION = /'([^']+)'\s*=\s*'((?:[^']|'')*)'/g
const CREATE = /^\s*CREATE\s+(?:OR\s+REPLACE\s+)?(?:TEMPORARY\s+)?TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?([^\s(]+)/i
const INSERT = /\bINSERT\s+(?:INTO|OVERWRITE)\s+([^\s(/]+)\s*(\/\*\+.*?\*\/)?/gis

export const isSql = (text: string, file: string): boolean =>
  /\.sql$/i.test(file) || /^[ \t]*(CREATE\s+(TEMPORARY\s+)?TABLE\s|SET\s+')/im.test(text)

export function sqlIn(text: string, file: string): SettingLine[] {
  const statements = statementsIn(text)
  return [...statements.flatMap(setBy), ...sinkIn(statements, file)]
}

const lineAt = ({ text, line }: Statement, index: number): number => line + text.slice(0, index).split('\n').length - 1

/** Without comments, except for hints. */
function statementsIn(script: string): Statement[] {
  const blank = (found: string) => (found.startsWith("'") ? found : found.replace(/[^\n]/g, ' '))
  const text = script.replace(/'[^']*'|--[^\n]*|\/\*(?!\+).*?\*\//gs, blank)
  return [...text.matchAll(/(?:'[^']*'|[^;']+)+/g)].map((found) => ({
    text: found[0],
    line: lineAt({ text, line: 1 }, found.index),
  }))
}

const optionsIn = (statement: Statement): SettingLine[] =>
  [...statement.text.matchAll(OPTION)].map((found) => ({
    name: found[1]!,
    text: found[2]!,
    line: lineAt(statement, found.index),
  }))

function setBy(statement: Statement): SettingLine[] {
  const [, space, name, text] = /^(\s*)SET\s+'?([\w.-]+)'?\s*=\s*'?([^']*)/i.exec(statement.text) ?? []
  return name === undefined ? [] : [{ name, text: text!.trim(), line: lineAt(statement, space!.length) }]
}

const tableName = (written = ''): string => written.replaceAll('`', '').split('.').at(-1)!
const createdBy = ({ text }: Statement): string => tableName(CREATE.exec(text)?.[1])

/** The table that is inserted into; without an INSERT, the only one, or the only one that looks like a sink. */
function sinkIn(statements: readonly Statement[], file: string): SettingLine[] {
  const inserts = statements.flatMap((statement) =>
    [...statement.text.matchAll(INSERT)].map((found) => ({
      table: tableName(found[1]),
      text: found[0],
      line: lineAt(statement, found.index),
    })),
  )
  const tables = statements.filter(({ text }) => CREATE.test(text) && /\bWITH\s*\(/i.test(text))
  const candidates = [
    inserts.map(({ table }) => table),
    tables.filter(({ text }) => /'sink\.|\)\s*AS\s+SELECT\b/i.test(text)).map(createdBy),
    tables.filter(({ text }) => !/'scan\./.test(text)).map(createdBy),
  ]
  const names = [...new Set(candidates.find(({ length }) => length > 0))]
  if (names.length === 0) return []
  if (names.length > 1)
    throw new SettingsError(
      `expected one sink in ${file}, got ${names.join(' and ')}: audit a script with a single INSERT INTO`,
    )
  const table = tables.findLast((each) => createdBy(each) === names[0])
  const options = table === undefined ? [] : [table, ...inserts].flatMap(optionsIn)
  if (!options.some(({ name }) => name === 'connector'))
    throw new SettingsError(
      `expected CREATE TABLE ${names[0]} with its 'connector' in ${file}, got none: add what SHOW CREATE TABLE prints`,
    )
  const key = /\bPRIMARY\s+KEY\b/i.exec(table!.text)
  return key === null
    ? options
    : [...options, { name: 'sink.primary-key', text: 'true', line: lineAt(table!, key.index) }]
}
