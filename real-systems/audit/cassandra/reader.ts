/** Reads Cassandra settings from cassandra.yaml, schemas, clients and deployments. */

import type { DeployedServer } from '../deploy/server.js'
import { readSpringProfiles } from '../deploy/spring.js'
import { type ConfigUnit, flattenUnit } from '../deploy/unit.js'
import { matchAssignments, splitStatements } from '../files/sql.js'
import type { ConfigText } from '../files/text.js'
import { nodeToEntry } from '../files/tree.js'
import { flattenYaml } from '../files/yaml.js'
import {
  type ConfigPart,
  createKeyMatcher,
  createPart,
  createServerPart,
  parseVersionTag,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import { checkDataCenter, readLocalDataCenter } from './data-center.js'
import { readClientLevels, readDriverConfig, toConsistencyEntries } from './driver.js'
import { inheritKeyspaces, readCql, readDescribedCluster } from './schema.js'

const CQL = /\b(CREATE|ALTER)\s+KEYSPACE\b|\bgc_grace_seconds\s*=|\bCLUSTERING\s+ORDER\b|^CONSISTENCY +\w+/im
const NODE_KEY = /^(commitlog_sync|seed_provider|endpoint_snitch):/m
const matchKeys = createKeyMatcher(['commitlog_sync'], /^cassandracfgyaml/)

function readScript(source: ConfigText): ConfigPart[] {
  const levels = splitStatements(source).flatMap((statement) =>
    matchAssignments(statement, /^[ \t]*(CONSISTENCY) +([A-Z_]*(?:ONE|TWO|THREE|QUORUM|ALL|ANY|SERIAL))\b/gim),
  )
  return [
    ...readCql(source),
    ...levels.map((level) =>
      createPart(level, 'client', toConsistencyEntries(level), {
        scope: { kind: 'client', name: `${source.name}:${level.line}` },
      }),
    ),
  ]
}

function readServer(server: DeployedServer): ConfigPart[] {
  const fromFiles = server.texts.filter(({ name }) => !/\.(cql|sh)$/.test(name)).flatMap(flattenYaml)
  const fromKeys = matchKeys([...server.pairs, ...server.env.map((node) => nodeToEntry(node))])
  const version = parseVersionTag(server.tag, { 3: '3.11', 4: '4.1' })
  return [createServerPart(server, [...fromFiles, ...fromKeys], { version })]
}

function readUnit(unit: ConfigUnit, { files, isForced }: ReadContext): ConfigPart[] {
  const { source } = unit
  if (unit.type === 'text') {
    if (source.text.includes('-> Replication class:')) return readDescribedCluster(source)
    if (/^[ \t]*"?(datastax-java-driver|(akka|pekko)\.persistence\.cassandra|cassandra-journal)\b/m.test(source.text))
      return readDriverConfig(source)
    if (source.name.endsWith('.cql') || CQL.test(source.text) || (isForced && /\bTABLE\b/i.test(source.text)))
      return readScript(source)
  }
  const statements = unit.type === 'container' ? unit.args.filter(({ text }) => CQL.test(text)) : []
  if (statements.length > 0)
    return statements.flatMap((word) => readCql({ ...word, name: unit.name, lines: [word.line] }))
  const isNode =
    unit.type !== 'container' &&
    (NODE_KEY.test(source.text) || (/^cassandra/.test(unit.name) && /^(cluster_name|num_tokens):/m.test(source.text)))
  if (isNode || isForced) return [createPart(unit, 'server', flattenUnit(unit))]
  if (!/cassandra/i.test(source.text)) return []
  return (readSpringProfiles(unit, files) ?? [])
    .filter(({ entries }) => entries.some(({ name }) => /^spring.(data.)?cassandra/i.test(name)))
    .map(({ name, entries }) =>
      createPart(unit, 'client', [...readClientLevels(entries), ...readLocalDataCenter(entries)], {
        scope: { kind: 'client', name },
        platform: 'spring',
      }),
    )
}

export const cassandraReader: SystemReader = {
  profile: {
    product: /^(cassandra|k8ssandra|cass-management-api)$/,
    kinds: /\/CassandraDatacenter$/,
    server: /^(cassandra|CASSANDRA_(ENDPOINT_SNITCH|NUM_TOKENS))$/,
    tools: /^(cqlsh|nodetool)$/,
    configFile: /cassandra\.ya?ml$/,
    chartKeys: ['cluster.seedCount'],
    readsEnv: /bitnami/,
    durablePromises: ['survives-one', 'survives-all'],
    dataFolder: () => '/var/lib/cassandra',
  },
  serverFile: /\.ya?ml/,
  readServer,
  readUnit,
  link: inheritKeyspaces,
  complete: checkDataCenter,
  clientSettings: /^(?!commitlog_sync)/,
  spellings: {
    consistency_level: 'consistency.write',
    request_consistency: 'consistency.write',
    write_consistency: 'consistency.write',
    read_consistency: 'consistency.read',
  },
  unrelated:
    /(serial|ideal|denylist|auth\.(read|write))\.consistency(\.level)?$|\.replication$|(local|topic|log|default|storage|system|minimum)\.replication\.factor$/,
  hint: 'pass cassandra.yaml, or the output of DESCRIBE KEYSPACE',
}
