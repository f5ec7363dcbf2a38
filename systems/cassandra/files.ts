/** Files in which a cluster of Cassandra has its settings: `cassandra.yaml`, what DESCRIBE prints, `application.conf` of a driver. */
import { yamlIn } from '../files/yaml.js'
import type { SettingLine } from '../system.js'

export function readCassandraSettings(text: string, file: string): readonly SettingLine[] {
  if (/^\s*((CREATE|ALTER)\s+(KEYSPACE|TABLE)|CONSISTENCY +\w+)\b/im.test(text))
    return [optionsIn, levelsIn].flatMap((read) => read(withoutComments(text)))
  if (text.includes('-> Replication class:')) return keyspacesIn(text)
  return /^\s*"?datastax-java-driver\b/m.test(text) ? driverOptionsIn(text) : yamlIn(text, file)
}

const lineAt = (text: string, at: number): number => text.slice(0, at).split('\n').length
const unquoted = (text: string): string => text.replace(/^(['"])(.*)\1$/s, '$2')

/** `… WITH gc_grace_seconds = 864000 AND compaction = {'class': '…', 'enabled': 'true'}`; options inside braces with a dot. */
const OPTION = /\b(?:WITH|AND)\s+(\w+)\s*=\s*(\{[^}]*\}|'(?:[^']|'')*'|[^\s;]+)/gi
const INNER = /'([^']+)'\s*:\s*'?([^',}]*)/g

const withoutComments = (text: string): string =>
  text.replace(/'(?:[^']|'')*'|(?:--|\/\/).*|\/\*[\s\S]*?\*\//g, (part) =>
    part.startsWith("'") ? part : part.replace(/./g, ' '),
  )

/** One level for reads and writes, as drivers and cqlsh have it. */
const consistency = (text: string, line: number): SettingLine[] =>
  ['consistency.read', 'consistency.write'].map((name) => ({ name, text, line }))

/** `shop -> Replication class: SimpleStrategy {replication_factor=3}` of `nodetool describecluster`, but for Cassandra's own. */
const keyspacesIn = (text: string): SettingLine[] =>
  [...text.matchAll(/^[ \t]*(?!system(?:_\w+)? )\w+ -> Replication class: \w+ (\{.*\})/gm)].map(
    ({ 1: copies, index }) => ({
      name: 'replication',
      text: copies!.replaceAll('=', ':'),
      line: lineAt(text, index),
    }),
  )

const levelsIn = (text: string): SettingLine[] =>
  [...text.matchAll(/^[ \t]*CONSISTENCY +(\w+)/gim)].flatMap(({ 1: level, index }) =>
    consistency(level!, lineAt(text, index)),
  )

function optionsIn(text: string): SettingLine[] {
  return [...text.matchAll(OPTION)].flatMap(({ 1: name, 2: value, index }): SettingLine[] => {
    const line = lineAt(text, index)
    if (name!.toLowerCase() === 'replication' || !value!.startsWith('{'))
      return [{ name: name!.toLowerCase(), text: unquoted(value!), line }]
    return [...value!.matchAll(INNER)].map(([, option, inner]) => ({
      name: `${name!.toLowerCase()}.${option}`,
      text: inner!,
      line,
    }))
  })
}

/** Comments and texts that name nothing are taken first, so that nothing inside them counts. */
const PART =
  /(?:#|\/\/).*|"[^"\n]*"(?!\s*[:={])|(?<opened>"[^"]*"|[\w.-]+)\s*[:=]?\s*\{|(?<name>"[^"]*"|[\w.-]+)\s*[:=]\s*(?<value>"[^"]*"|[^\s,}]+)|(?<closed>\})/g

/** HOCON, as far as the driver's options need it: names inside braces, with dots, or both. */
function driverOptionsIn(text: string): SettingLine[] {
  const path: string[] = []
  return [...text.matchAll(PART)].flatMap(({ groups, index }): SettingLine[] => {
    const { opened, name, value, closed } = groups!
    if (opened !== undefined) path.push(opened)
    if (closed !== undefined) path.pop()
    if (name === undefined) return []
    const full = [...path, name].map(unquoted).join('.')
    const [line, read] = [lineAt(text, index), unquoted(value!)]
    return full === 'datastax-java-driver.basic.request.consistency'
      ? consistency(read, line)
      : [{ name: full, text: read, line }]
  })
}
