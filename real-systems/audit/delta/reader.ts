/** Reads Delta Lake settings from Spark properties and table definitions. */

import type { ConfigUnit } from '../deploy/unit.js'
import { type ConfigEntry, deriveEntry, findEffective, ignoreEntry, PRECEDENCE, renameEntry } from '../files/entry.js'
import { markDisagreements } from '../reading/hazards.js'
import { type ConfigPart, createPart, type ReadContext, type SystemReader } from '../reading/reader.js'
import { findArtifactVersion, readSparkSettings } from '../reading/spark.js'
import { schemeOf } from '../setting.js'
import { LOG_STORE } from './settings.js'

const WAREHOUSE = 'spark.sql.warehouse.dir'
const BY_SCHEME = /^spark\.delta\.logStore\.s3[an]?\.impl$/

const isDelta = ({ name, text }: ConfigEntry): boolean =>
  /^(spark\.(databricks\.)?)?delta\.[a-z]/.test(name) || (name.startsWith('spark.') && /\.delta[.:]/.test(text))

function normalize(written: ConfigEntry): ConfigEntry {
  const entry = renameEntry(written, written.name.replace(/^(spark\.hadoop\.)?(?=delta\.logStore)/, 'spark.'))
  // The log store for the table's scheme is chosen in `complete`.
  return BY_SCHEME.test(entry.name) ? ignoreEntry(entry) : entry
}

function readUnit(unit: ConfigUnit, { isForced }: ReadContext): ConfigPart[] {
  const { source } = unit
  if (!isForced && !/\bdelta\b/i.test(source.text)) return []
  const { session, objects } = readSparkSettings(unit, 'delta')
  const hasTables = /\bUSING\s+delta\b/i.test(source.text) || objects.some(({ entries }) => entries.some(isDelta))
  if (!isForced && !hasTables && !session.some(isDelta)) return []
  const tables = objects
    .filter(({ role }) => role === 'data')
    .map((table) => ({
      ...table,
      entries: table.entries.map((entry) =>
        entry.name === 'location' ? deriveEntry(entry, WAREHOUSE, entry.text) : entry,
      ),
    }))
  const entries = session.map(normalize)
  if (!entries.some(({ name }) => name.startsWith('spark.')))
    return entries.some(isDelta)
      ? [...tables, createPart(unit, 'data', entries, { scope: { kind: 'table', name: unit.name } })]
      : tables
  return [
    createPart(unit, 'server', entries, {
      version: findArtifactVersion(source, /delta-(?:spark|core)_2\.1\d[:-](\d+\.\d+(?:\.\d+)?)/),
    }),
    ...tables,
  ]
}

function complete(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const stores = entries
    .filter(({ name, rank }) => BY_SCHEME.test(name) && rank !== PRECEDENCE.assumed && rank !== PRECEDENCE.unread)
    .map((entry) => ({ ...entry, isIgnored: false }))
  const scheme = schemeOf(findEffective(entries, WAREHOUSE)?.text ?? '')
  if (scheme !== undefined)
    return stores.map((entry) =>
      entry.name.includes(`.${scheme}.`)
        ? entry
        : { ...entry, remark: `${entry.name} has no effect on ${scheme}:// paths` },
    )
  if (new Set(stores.map(({ text }) => text)).size > 1)
    return [
      { ...stores[0]!, unknown: `the log store depends on the tables' scheme: use --assume ${WAREHOUSE}=s3a://…` },
    ]
  const assumption = `all writers address the tables as ${[...new Set(stores.map(({ name }) => `${name.split('.')[3]}://`))].join(' or ')}`
  return stores.map((entry) => ({ ...entry, assumption }))
}

/** Writers exclude each other only through the same log store and the same DynamoDB table. */
const link = (parts: readonly ConfigPart[]): ConfigPart[] =>
  markDisagreements(parts, {
    keyOf: ({ role, entries }) => (role === 'server' ? findEffective(entries, WAREHOUSE)?.text : undefined),
    names: [LOG_STORE, ...['tableName', 'region'].map((key) => `spark.io.delta.storage.S3DynamoDBLogStore.ddb.${key}`)],
    countsAbsent: true,
    groupDescription: 'clusters with this warehouse',
    promises: ['no-loss'],
  })

export const deltaReader: SystemReader = {
  readUnit,
  link,
  complete,
  hint: 'pass spark-defaults.conf, or the output of SET and SHOW TBLPROPERTIES',
}
