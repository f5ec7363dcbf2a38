/** Reads Iceberg catalogs and tables from the configuration of Spark, Flink, Trino, Kafka Connect and PyIceberg. */

import type { ConfigUnit } from '../deploy/unit.js'
import {
  type ConfigEntry,
  findEffective,
  ignoreEntry,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  withRank,
} from '../files/entry.js'
import { markDisagreements } from '../reading/hazards.js'
import {
  type ConfigPart,
  createPart,
  indexSettingNames,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import { findArtifactVersion, readSparkSettings } from '../reading/spark.js'
import { icebergSettings } from './settings.js'

const KNOWN = indexSettingNames(icebergSettings)
const TABLE_KEY =
  /^(write\.(delete|update|merge|format|parquet|metadata)\.|commit\.(retry|manifest)|format-version$|engine\.hive\.)/
/** Catalog types of Trino and PyIceberg. */
const TYPE_NAMES: Readonly<Record<string, string>> = { hive_metastore: 'hive', sql: 'jdbc' }
const URI_TYPES: Readonly<Record<string, string>> = {
  http: 'rest',
  https: 'rest',
  thrift: 'hive',
  sqlite: 'jdbc',
  postgresql: 'jdbc',
}

/** Returns the catalog that a key belongs to (empty if unnamed) and the property. */
function splitKey(key: string): [catalog: string, property: string] {
  const named = /^(?:spark\.sql\.)?catalog\.([^.]+)\.(.+)$|^spark\.sql\.catalog\.([^.]+)$/.exec(key)
  if (named) return [named[1] ?? named[3]!, named[2] ?? 'implementation']
  if (key.startsWith('CATALOG_'))
    return ['', key.slice('CATALOG_'.length).toLowerCase().replaceAll('__', '-').replaceAll('_', '.')]
  return ['', key.replace(/^(.*\.)?iceberg\.catalog\.|^debezium\.sink\.iceberg\./, '')]
}

function normalize(written: ConfigEntry): ConfigEntry {
  const [, level, name = ''] = /^(?:table-(default|override)\.)?(.*)$/s.exec(splitKey(written.name)[1])!
  const entry = renameEntry(written, name)
  if (level === 'override')
    return { ...entry, rank: PRECEDENCE.runtime + 1, assumption: 'the table was created through this catalog' }
  if (name !== 'type') return entry
  return entry.text === 'iceberg'
    ? ignoreEntry(entry)
    : { ...entry, text: TYPE_NAMES[entry.text.toLowerCase()] ?? entry.text }
}

/** PyIceberg infers the type from the URI, and the REST server image defaults to a JDBC catalog. */
function inferType(entry: ConfigEntry): ConfigEntry[] {
  if (entry.name === 'CATALOG_WAREHOUSE') return productDefaults(entry, 'the REST server image', { type: 'jdbc' })
  const type = /^catalog\.[^.]+\.uri$/.test(entry.name) ? URI_TYPES[/^[a-z]*/.exec(entry.text)![0]] : undefined
  return type === undefined ? [] : productDefaults(entry, 'PyIceberg', { type })
}

const isCatalogKey = ({ name }: ConfigEntry): boolean =>
  KNOWN.get(name) === 'type' || name === 'warehouse' || name === 'lock-impl'
const hasValidType = (entries: readonly ConfigEntry[]): boolean =>
  entries.some(
    ({ name, text }) => KNOWN.get(name) === 'type' && /^[a-z]+$/.test(icebergSettings.type.kind.read(text) ?? ''),
  )
const namesIceberg = ({ name, text }: ConfigEntry): boolean =>
  (/^(implementation|(catalog|io|lock)-impl)$/.test(name) && text.includes('iceberg')) ||
  (/^(type|connector\.name)$/.test(name) && text === 'iceberg')

function readUnit(unit: ConfigUnit, { isForced }: ReadContext): ConfigPart[] {
  const { source } = unit
  const isMentioned = /iceberg/i.test(source.name + source.text)
  if (
    !isForced &&
    !isMentioned &&
    !/warehouse|isolation-level|num-retries|format-version|spark\.sql\.catalog/.test(source.text)
  )
    return []
  const { session, objects } = readSparkSettings(unit, 'iceberg')
  const version = findArtifactVersion(source, /iceberg-(?:spark|flink)-runtime-[\d._]+[:-](\d+\.\d+(?:\.\d+)?)/)
  const groups = new Map(
    [...Map.groupBy(session, ({ name }) => splitKey(name)[0])].map(([name, entries]) => [
      name,
      [...entries.flatMap(inferType), ...entries.map(normalize)],
    ]),
  )
  const shared = groups.get('') ?? []
  const isCatalog = (entries: readonly ConfigEntry[]): boolean =>
    entries.some(namesIceberg) ||
    (hasValidType(entries) && (isMentioned || isForced || entries.some(({ name }) => name === 'warehouse')))
  const named = [...groups].filter(
    ([name, entries]) =>
      name !== '' &&
      (isCatalog(entries) ||
        (!entries.some((entry) => entry.name === 'implementation') &&
          (isForced || isMentioned) &&
          entries.some((entry) => KNOWN.has(entry.name) && entry.name !== 'type'))),
  )
  const parts = [
    ...named.map(([name, entries]) =>
      createPart(
        entries[0]!,
        'server',
        [
          ...shared.filter((entry) => !isCatalogKey(entry) && (unit.type === 'text' || KNOWN.has(entry.name))),
          ...entries,
        ],
        { scope: { kind: 'catalog', name }, id: name, version },
      ),
    ),
    ...objects
      .filter(({ role, entries }) => role === 'server' && entries.some(namesIceberg))
      .map((part) => ({ ...part, entries: part.entries.map(normalize) })),
  ]
  if (named.length === 0) {
    // Beside table properties, a catalog key counts even if its value is invalid.
    const hasTableKeys = shared.some(({ name }) => TABLE_KEY.test(name))
    if (
      isCatalog(shared) ||
      (hasTableKeys && shared.some(isCatalogKey)) ||
      (isForced && shared.some((entry) => isCatalogKey(entry) && entry.name !== 'type'))
    )
      parts.push(createPart(unit, 'server', shared, { version, id: hasValidType(shared) ? source.file : undefined }))
    else if (hasTableKeys)
      parts.push(
        createPart(unit, 'data', withRank(shared, PRECEDENCE.runtime), { scope: { kind: 'table', name: unit.name } }),
      )
    else if (shared.some(({ name }) => name.endsWith('hive.lock-enabled')))
      parts.push(createPart(unit, 'overlay', shared))
  }
  const tables = objects.filter(({ role }) => role === 'data')
  const hasTables =
    parts.length > 0 ||
    /\bUSING\s+iceberg|'connector'\s*=\s*'iceberg/i.test(source.text) ||
    tables.some(({ entries }) => entries.some(({ name }) => TABLE_KEY.test(name)))
  // table-override applies when a table is created, so a later ALTER TABLE wins over it.
  return [
    ...parts,
    ...(hasTables ? tables : []).map((table) =>
      table.isAmendment ? { ...table, entries: withRank(table.entries, PRECEDENCE.runtime + 2) } : table,
    ),
  ]
}

/** Writers of a hadoop catalog exclude each other only through the same lock manager and lock table. */
const link = (parts: readonly ConfigPart[]): ConfigPart[] =>
  markDisagreements(parts, {
    keyOf: ({ entries }) =>
      entries.some(({ name, text }) => KNOWN.get(name) === 'type' && /^hadoop$|\.HadoopCatalog$/i.test(text))
        ? findEffective(entries, 'warehouse')?.text
        : undefined,
    names: ['lock-impl', 'lock.table'],
    countsAbsent: true,
    groupDescription: 'catalogs with this warehouse',
    promises: ['no-loss'],
  })

export const icebergReader: SystemReader = {
  readUnit,
  link,
  unrelated:
    /^spark\.sql\.catalog\.warehouse$|^(?!.*catalog).*(type|warehouse)$|catalog\..*\.(auth\w*|security|sse|metrics|credentials?)\.type$/,
  hint: "pass the catalog's properties, spark-defaults.conf, or the output of SHOW TBLPROPERTIES",
}
