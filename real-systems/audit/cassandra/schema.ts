/** Reads keyspaces and tables from CQL and from `nodetool describecluster`. */
import { type ConfigEntry, ignoreEntry, noteAt } from '../files/entry.js'
import { type ConfigFileSet, filterNearest } from '../files/file-set.js'
import { matchAssignments, type SqlStatement, splitStatements } from '../files/sql.js'
import { type ConfigText, parseText } from '../files/text.js'
import { applyAmendments } from '../reading/combine.js'
import { type ConfigPart, createPart } from '../reading/reader.js'

const DEFINITION =
  /\b(CREATE|ALTER)\s+(KEYSPACE|TABLE|COLUMNFAMILY|MATERIALIZED\s+VIEW)\s+(?:IF\s+(?:NOT\s+)?EXISTS\s+)?([^\s(]+)/i
const OPTION = /\b(?:WITH|AND)\s+(\w+)\s*=\s*(\{(?:\$\{[^}]*\}|\{\{[^}]*\}\}|[^}])*\}|'(?:[^']|'')*'|[^\s;"]+)/gi
const PURGE = 'only_purge_repaired_tombstones'
const INTERNAL = /^system(_(auth|schema|distributed|traces|views|virtual_schema))?(\.|$)/

const normalizeName = (name: string): string =>
  name.replace(/"([^"]*)"|[^"]+/g, (all, quoted) => quoted ?? all.toLowerCase())

function readOptions(statement: SqlStatement, isAlter: boolean): ConfigEntry[] {
  const inner = (name: string): ConfigEntry[] =>
    matchAssignments(statement, new RegExp(`'(${name})'\\s*:\\s*'?([^',}\\s]*)`, 'gi'))
  return matchAssignments(statement, OPTION).flatMap((written) => {
    const entry = { ...written, name: written.name.toLowerCase() }
    // ALTER replaces all compaction options.
    if (entry.name === 'compaction')
      return isAlter && inner(PURGE).length === 0 ? [{ ...entry, name: PURGE, text: 'false' }] : inner(PURGE)
    if (entry.name !== 'replication') return [entry]
    if (/EverywhereStrategy|\d\/\d/.test(entry.text))
      return [{ ...entry, unknown: 'this replication strategy is not modelled' }]
    return [
      entry.text.includes('LocalStrategy') ? { ...entry, text: '1' } : entry,
      ...inner('replication_factor').map(ignoreEntry),
    ]
  })
}

export function readCql(source: ConfigText): ConfigPart[] {
  let current: string | undefined
  return splitStatements(source).flatMap((statement): ConfigPart[] => {
    current = /^USE\s+(\S+)/i.exec(statement.text)?.[1] ?? current
    const [, verb, object = '', written = ''] = DEFINITION.exec(statement.text) ?? []
    if (verb === undefined) return []
    const kind = /keyspace/i.test(object) ? 'keyspace' : 'table'
    const name = normalizeName(
      kind === 'table' && current && !written.includes('.') ? `${current}.${written}` : written,
    )
    const isAmendment = /alter/i.test(verb)
    return [
      createPart(
        statement.entryAt(0, '', ''),
        INTERNAL.test(name) ? 'ignored' : 'data',
        readOptions(statement, isAmendment),
        { scope: { kind, name }, isAmendment },
      ),
    ]
  })
}

export const readDescribedCluster = (source: ConfigText): ConfigPart[] =>
  parseText(source, 'output', (text) =>
    text.split('\n').flatMap((row, i) => {
      const [, name, strategy, copies] = /^\s*(\w+) -> Replication class: (\w+) (\{.*\})/.exec(row) ?? []
      return name === undefined
        ? []
        : [{ name, text: strategy === 'LocalStrategy' ? '1' : copies!.replaceAll('=', ':'), line: i + 1 }]
    }),
  ).map((entry) =>
    createPart(entry, INTERNAL.test(entry.name) ? 'ignored' : 'data', [{ ...entry, name: 'replication' }], {
      scope: { kind: 'keyspace', name: entry.name },
      isAmendment: true,
    }),
  )

/** Gives each table the settings of its keyspace. A keyspace is a subject only if it has no tables. */
export function inheritKeyspaces(all: readonly ConfigPart[], files: ConfigFileSet): ConfigPart[] {
  const parts = applyAmendments(all, files).filter(({ role }) => role !== 'ignored')
  const keyspaces = parts.filter(({ scope }) => scope?.kind === 'keyspace')
  const inherited = new Set<ConfigPart>()
  const linked = parts.flatMap((part): ConfigPart[] => {
    if (part.scope?.kind !== 'table') return [part]
    const { name } = part.scope
    const owners = filterNearest(
      part.file,
      keyspaces.filter(({ scope }) => !name.includes('.') || name.startsWith(`${scope!.name}.`)),
    )
    for (const owner of owners) inherited.add(owner)
    const guess = (owner: ConfigPart): ConfigEntry[] =>
      name.includes('.') ? [] : [noteAt(part, { assumption: `the table is in keyspace ${owner.scope!.name}` })]
    return owners.length === 0
      ? [part]
      : owners.map((owner) => ({ ...part, entries: [...owner.entries, ...guess(owner), ...part.entries] }))
  })
  return linked.filter((part) => !inherited.has(part))
}
