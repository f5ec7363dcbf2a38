/** Reads a Flink SQL script: one part per sink, with the SET statements in effect when it is written. */
import { type ConfigEntry, noteAt, PRECEDENCE, withRank } from '../files/entry.js'
import { matchAssignments, type SqlStatement, splitStatements } from '../files/sql.js'
import type { ConfigText } from '../files/text.js'
import { type ConfigPart, createPart } from '../reading/reader.js'

const OPTION = /'([^'\s]+)'\s*=\s*('(?:[^']|'')*')/g
const CREATE = /^CREATE\s+(?:OR\s+REPLACE\s+)?(?:TEMPORARY\s+)?TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?([^\s(]+)/i
const ALTER = /^ALTER\s+TABLE\s+(\S+)\s+SET\b/i
const INSERT = /\bINSERT\s+(?:INTO|OVERWRITE)\s+([^\s(/]+)\s*(\/\*\+.*?\*\/)?/is
const SOURCE = /\b(?:FROM|JOIN|(?<=\(\s?)TABLE)\s+([\w.`]+)/gi

const tableName = (written: string): string => written.replaceAll('`', '').split('.').at(-1)!

function readTable(statement: SqlStatement): ConfigEntry[] {
  const key = /\bPRIMARY\s+KEY\b/i.exec(statement.text)
  return [
    ...matchAssignments(statement, OPTION),
    ...(key ? [{ ...statement.entryAt(key.index, 'sink.primary-key', 'true'), isDerived: true }] : []),
  ]
}

/** Sockets cannot be rewound, and random generators produce other records after a restart. */
function findUnrepeatableSource(options: readonly ConfigEntry[]): ConfigEntry[] {
  const connector = options.findLast(({ name }) => name === 'connector')
  const isSequence = options.some(({ name, text }) => name.endsWith('.kind') && text === 'sequence')
  if (connector === undefined || !/^(socket|faker|datagen)$/.test(connector.text) || isSequence) return []
  return [noteAt(connector, { hazard: `the ${connector.text} source cannot repeat its records after a restart` })]
}

export function readFlinkSql(source: ConfigText): ConfigPart[] {
  const tables = new Map<string, ConfigEntry[]>()
  const sinks: ConfigPart[] = []
  const seen: ConfigEntry[] = []
  let session: ConfigEntry[] = []

  function addSink(name: string, query = '', hints: readonly ConfigEntry[] = []): void {
    const sources = [...query.matchAll(SOURCE)].map((match) => tables.get(tableName(match[1]!)) ?? [])
    const options = [...(tables.get(name) ?? []), ...hints, ...sources.flatMap(findUnrepeatableSource)]
    const unknown = `the connector of table ${name} is not in the script: add the output of SHOW CREATE TABLE`
    if (!options.some((option) => option.name === 'connector'))
      options.push(noteAt(source, { name: 'connector', unknown }))
    sinks.push(
      createPart(source, 'data', withRank([...session, ...options], PRECEDENCE.runtime), {
        scope: { kind: 'sink', name },
      }),
    )
  }

  for (const statement of splitStatements(source)) {
    const { text } = statement
    const [created, altered, inserted] = [CREATE, ALTER, INSERT].map((pattern) => pattern.exec(text))
    const reset = /^RESET\b\s*'?([\w.-]*)/i.exec(text)?.[1]
    const set = matchAssignments(statement, /^SET\s+'?([\w.-]+)'?\s*=\s*'?([^']*)/gi)
    session = [...session.filter(({ name }) => reset !== '' && name !== reset), ...set]
    seen.push(...set, ...matchAssignments(statement, OPTION), ...(reset ? [statement.entryAt(0, reset, '')] : []))
    const name = tableName((created ?? altered ?? inserted)?.[1] ?? '')
    const parent = altered
      ? name
      : tableName(/\)\s*LIKE\s+([^\s(]+)(?![\s\S]*EXCLUDING\s+(ALL|OPTIONS))/i.exec(text)?.[1] ?? '')
    if (created || altered) tables.set(name, [...(tables.get(parent) ?? []), ...readTable(statement)])
    if (created && /\)\s*AS\s+SELECT\b/i.test(text)) addSink(name, text)
    else if (inserted)
      addSink(
        name,
        text,
        matchAssignments({ ...statement, text: text.slice(0, inserted.index + inserted[0].length) }, OPTION),
      )
  }
  if (sinks.length === 0) {
    // Without an INSERT, the tables with sink options are the sinks, or else all that are not evidently sources.
    const having = (pattern: RegExp): string[] =>
      [...tables]
        .filter(([, options]) => options.some(({ name, text }) => pattern.test(`${name}=${text}`)))
        .map(([name]) => name)
    const [marked, sources] = [having(/^sink\./), having(/^scan\.|^connector=(datagen|faker|.*-cdc)$/)]
    for (const name of marked.length > 0 ? marked : having(/^connector=/).filter((each) => !sources.includes(each)))
      addSink(name)
  }
  const rest =
    sinks.length === 0 && session.length > 0
      ? [createPart(source, 'overlay', withRank(session, PRECEDENCE.runtime))]
      : []
  return [
    ...sinks,
    ...rest,
    ...(seen.length > 0
      ? [
          createPart(
            source,
            'ignored',
            seen.map((entry) => ({ ...entry, isIgnored: true })),
          ),
        ]
      : []),
  ]
}
