/** Reads the consistency levels of clients: the Java driver's execution profiles, Akka Persistence and Spring. */

import {
  type ConfigEntry,
  noteAt,
  productDefaults,
  renameEntry,
  type SettingLine,
  toDottedName,
} from '../files/entry.js'
import { INPUT_LIMITS, nestingError } from '../files/limits.js'
import { type ConfigText, createLineIndex, parseText } from '../files/text.js'
import { type ConfigPart, createPart } from '../reading/reader.js'
import { readLocalDataCenter } from './data-center.js'

/** Comments and bare strings are matched first, so that nothing inside them counts. */
const HOCON_TOKEN =
  /(?:#|\/\/).*|"""[\s\S]*?"""|\$\{[^}]*\}|"[^"\n]*"(?!\s*[:={])|(?<opened>"[^"]*"|[\w.-]+)\s*(?:[:=]\s*(?:\$\{[^}]*\}\s*)?)?\{|(?<name>"[^"]*"|[\w.-]+)\s*[:=]\s*(?<value>"""[\s\S]*?"""|"[^"]*"|\$\{[^}]*\}|[^\s,{}]+)|[\w.-]+|[{}]/g

/** Reads HOCON paths and scalar values. Substitutions are left unresolved. */
function parseHocon(text: string, file: string): SettingLine[] {
  const path: string[] = []
  const lineAt = createLineIndex(text)
  return [...text.matchAll(HOCON_TOKEN)].flatMap(({ 0: token, groups, index }): SettingLine[] => {
    const { opened, name, value = '' } = groups!
    if (opened !== undefined || token === '{') path.push(opened ?? '')
    if (token === '}') path.pop()
    if (path.length > INPUT_LIMITS.nesting) throw nestingError(file, lineAt(index))
    return name === undefined
      ? []
      : [
          {
            name: [...path, name].filter(Boolean).join('.').replaceAll('"', ''),
            written: name,
            text: value.replaceAll('"', ''),
            line: lineAt(index),
          },
        ]
  })
}

/** Applies one level to reads and writes, unless the key names one of them. */
export function toConsistencyEntries(entry: ConfigEntry): ConfigEntry[] {
  const key = toDottedName(entry.written ?? entry.name)
  const sides = /\b(read|input)\b/.test(key) ? ['read'] : /\b(write|output)\b/.test(key) ? ['write'] : ['read', 'write']
  const text = entry.text.replace(/^(local|each)-?(?=[qos])/i, '$1_')
  return sides.map((side) => {
    const named = { ...renameEntry(entry, `consistency.${side}`), text }
    if (text.startsWith('${?'))
      return { ...named, remark: 'an environment variable may override the consistency level' }
    return /serial$/i.test(text) || (side === 'read' && /^any$/i.test(text))
      ? { ...named, unknown: 'the model has no requests at this consistency level' }
      : named
  })
}

export const readClientLevels = (entries: readonly ConfigEntry[]): ConfigEntry[] =>
  entries
    .filter(({ name }) => /cassandra.*(?<!serial)\.consistency(\.level)?$/.test(toDottedName(name)))
    .flatMap(toConsistencyEntries)

/** Each execution profile is a client. */
export function readDriverConfig(source: ConfigText): ConfigPart[] {
  const entries = parseText(source, 'hocon', parseHocon)
  const profiles = new Map<string, ConfigEntry[]>()
  const persistence = entries.find(({ name }) => /^(akka|pekko)\.persistence\.cassandra/.test(name))
  if (persistence)
    profiles.set(
      `${persistence.name.split('.')[0]}-persistence-cassandra-profile`,
      productDefaults(persistence, 'the persistence plugin', {
        'consistency.read': 'QUORUM',
        'consistency.write': 'QUORUM',
      }),
    )
  for (const entry of entries) {
    const match =
      /^datastax-java-driver\.(?:profiles\.([^.]+)\.)?basic\.request\.consistency$|^(cassandra-[\w-]+)\.(?:read|write)-consistency$/.exec(
        entry.name,
      )
    const profile = match?.[1] ?? match?.[2] ?? source.name
    if (match) profiles.set(profile, [...(profiles.get(profile) ?? []), ...toConsistencyEntries(entry)])
  }
  if (!profiles.has(source.name) && ![...profiles.keys()].some((name) => name.includes('cassandra')))
    profiles.set(source.name, [])
  const factor = (profile: string): ConfigEntry[] =>
    entries
      .filter(
        ({ name }) =>
          name.endsWith('.replication-factor') && name.includes('snapshot') === profile.includes('snapshot'),
      )
      .map((entry) => ({
        ...renameEntry(entry, 'replication'),
        rank: -1,
        assumption: 'the application creates its keyspace',
      }))
  const center = (profile: string): ConfigEntry[] =>
    ['.basic', `.profiles.${profile}.basic`].flatMap((path) =>
      readLocalDataCenter(
        entries.filter(({ name, text }) => name.startsWith(`datastax-java-driver${path}`) && !text.startsWith('${?')),
      ),
    )
  const includes = /^[ \t]*include\s/m.test(source.text)
    ? [noteAt(source, { assumption: 'the included files set no consistency level' })]
    : []
  return [...profiles].map(([name, levels]) =>
    createPart(source, 'client', [...levels, ...factor(name), ...center(name), ...includes], {
      scope: { kind: 'client', name },
    }),
  )
}
