/** Reads MongoDB settings from mongod.conf, replica set configurations, connection strings and deployments. */
import type { DeployedServer } from '../deploy/server.js'
import { type ConfigUnit, type ContainerMount, flattenUnit, openMount } from '../deploy/unit.js'
import {
  type ConfigEntry,
  deriveEntry,
  findEffective,
  isEnabledText,
  noteAt,
  productDefaults,
  renameEntry,
} from '../files/entry.js'
import { readFlatSettings } from '../files/properties.js'
import { readLongOptions } from '../files/shell.js'
import { type ConfigText, createLineIndex, stripCommentLines } from '../files/text.js'
import { nodeToEntry, selectNode, selectText } from '../files/tree.js'
import { findConnectionStrings } from '../files/uri.js'
import { flattenYaml, isYamlOrJson } from '../files/yaml.js'
import {
  addEntries,
  type ConfigPart,
  createPart,
  createServerPart,
  parseVersionTag,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import type { SettingLocation } from '../subject.js'

const JOURNAL = 'storage.journal.enabled'
const REPLICA_SET = /^(replication\.replSet(Name)?|replSet|replicaSet|configdb|sharding\.configDB)$/
const TYPICAL_KEYS =
  /^(storage\.(dbPath|wiredTiger|journal)|systemLog\.|net\.(port|bindIp)|replication\.replSet|replSet$|dbpath$)/
const URI_OPTIONS = [
  'w',
  'j',
  'journal',
  'readConcernLevel',
  'readPreference',
  'replicaSet',
  'retryWrites',
  'wtimeoutMS',
]

const markReplicaSet = (location: SettingLocation): ConfigEntry => noteAt(location, { name: 'replSet' })
const unsupportedTopology = (location: SettingLocation, topology: string): ConfigEntry =>
  noteAt(location, {
    unsupported: `${topology} is not modelled, only a replica set of three or more members that all hold data`,
  })
const arbiterNotes = (location: SettingLocation): ConfigEntry[] => [
  unsupportedTopology(location, 'a replica set with an arbiter, whose default write concern can be w=1,'),
]
const checkMemberCount = (location: SettingLocation, count: number): ConfigEntry[] =>
  count > 0 && count < 3 ? [unsupportedTopology(location, `a replica set of ${count}`)] : []

function normalize(entry: ConfigEntry): ConfigEntry {
  const { name, text } = entry
  if (name === 'nojournal') return deriveEntry(entry, JOURNAL, String(!isEnabledText(text || 'true')))
  if (/^(journal|enableJournal|MONGODB_ENABLE_JOURNAL)$/.test(name) || name.endsWith(JOURNAL))
    return { ...renameEntry(entry, JOURNAL), text: text.replace(/^(yes)?$/, 'true').replace(/^no$/, 'false') }
  if (/(storage\.engine|storageEngine)$/.test(name) && /inMemory|ephemeral/.test(text))
    return noteAt(entry, { unsupported: 'in-memory storage is not modelled' })
  return entry
}

function readServer(server: DeployedServer): ConfigPart[] {
  const { root, env } = server
  const fromTexts = server.texts
    .filter(({ name }) => !name.endsWith('.sh'))
    .flatMap((text) => (isYamlOrJson(text) ? flattenYaml(text) : readFlatSettings(text)))
  const fromKeys = [...server.pairs, ...env.map((node) => nodeToEntry(node))]
    .map(normalize)
    .filter(({ name }) => name === JOURNAL || name === '')
  const entries = [...fromTexts.map(normalize), ...fromKeys, ...readLongOptions(server.args).map(normalize)]
  entries.push(
    ...scanMountedScripts(server.container?.mounts ?? []),
    ...server.pairs
      .filter(({ name }) => name.startsWith('additionalConnectionStringConfig.'))
      .map((pair) => renameEntry(pair, pair.written!)),
  )
  const mode = env.find(({ key }) => key === 'MONGODB_REPLICA_SET_MODE')
  if (mode?.text === 'arbiter') return [createPart(server, 'overlay', arbiterNotes(mode))]
  if (mode || server.platform === 'mongodb-operator') entries.push(markReplicaSet(server))
  if (Number(selectText(root, 'arbiters')) > 0) entries.push(...arbiterNotes(server))
  const custom = selectNode(root, 'memberConfig', 'automationConfig')
  if (custom) entries.push(unsupportedTopology(custom, `a replica set with its own ${custom.key}`))
  return [createServerPart(server, entries, { version: parseVersionTag(server.tag, { 4: '4.4' }) })]
}

function readUnit(unit: ConfigUnit, { isForced }: ReadContext): ConfigPart[] {
  const setup =
    unit.type === 'container' && /(^|\/)mongo(db)?(:|$)/.test(unit.image?.text ?? '')
      ? scanMountedScripts(unit.mounts)
      : []
  if (setup.length > 0) return [createPart(unit, 'overlay', setup)]
  if (
    unit.type === 'container' ||
    (unit.type === 'text' && !/^(dbpath|replSet|storage\.\S+) *[=:]/m.test(unit.source.text))
  )
    return []
  const entries = flattenUnit(unit)
  if (entries.some(({ name }) => TYPICAL_KEYS.test(name))) return [createPart(unit, 'server', entries.map(normalize))]
  return isForced ? [createPart(unit, 'client', entries)] : []
}

/** Reads `rs.initiate`, `rs.conf()` and default concerns. They appear as JSON, as JavaScript and inside shell commands. */
function scanReplicaSet({ file, text: written }: ConfigText): ConfigEntry[] {
  if (!/\brs\.|members|WriteConcern|ReadConcern|arbiterOnly/.test(written)) return []
  const text = stripCommentLines(written).replace(/["'\\]/g, '')
  const lineAt = createLineIndex(text)
  const scan = (pattern: RegExp, convert: (location: SettingLocation, value: string) => ConfigEntry[]): ConfigEntry[] =>
    [...text.matchAll(pattern)].flatMap(({ 0: all, 1: value = '', index }) =>
      convert({ file, line: lineAt(index + all.length) }, value),
    )
  const set =
    (name: string) =>
    (location: SettingLocation, value: string): ConfigEntry[] => [
      noteAt(location, { name, text: value, syntax: 'output', isDerived: true }),
    ]
  const grows = /\brs\.add\(/.test(text)
  return [
    ...scan(/\bmembers ?:\s*\[(\s*\{\s*(?:_id|host)\b[^\]]*)/g, (location, list) => [
      markReplicaSet(location),
      ...checkMemberCount(location, grows ? 0 : (list.match(/\b_id\b/g)?.length ?? 0)),
    ]),
    ...scan(/\brs\.initiate\(\)/g, (location) => [
      markReplicaSet(location),
      ...checkMemberCount(location, grows ? 0 : 1),
    ]),
    ...scan(
      /\barbiterOnly ?:\s*(?:true|1)|\brs\.addArb\(|stateStr ?: ARBITER|\brs\.add\([^(){]*, ?true\)/g,
      arbiterNotes,
    ),
    ...scan(/\bvotes ?:\s*0/g, (location) => [unsupportedTopology(location, 'a replica set with a non-voting member')]),
    ...scan(/\bwriteConcernMajorityJournalDefault ?[:=]\s*(true|false)/g, set('journal')),
    ...scan(/\bdefaultWriteConcern ?:\s*\{[^}]{0,200}?\bw ?:\s*(\w+)/g, set('w')),
    ...scan(/\bdefaultReadConcern ?:\s*\{\s*level ?:\s*(\w+)/g, set('readConcernLevel')),
  ]
}

/** Containers get their roles, including that of arbiter, from a mounted script. */
const scanMountedScripts = (mounts: readonly ContainerMount[]): ConfigEntry[] =>
  mounts
    .filter(({ target }) => /script|init|setup|\.(js|sh)$/.test(target))
    .flatMap(
      (mount) =>
        openMount(mount)
          ?.flatMap(scanReplicaSet)
          .filter(({ name }) => name !== 'replSet') ?? [
          noteAt(mount, {
            unsupported: `the scripts mounted at ${mount.target}, which may define the replica set, were not found`,
          }),
        ],
    )

function scanFile(source: ConfigText): ConfigPart[] {
  const topology = scanReplicaSet(source)
  const clients = findConnectionStrings(source, /mongodb(?:\+srv)?/, URI_OPTIONS).map((uri) =>
    createPart(uri, 'client', uri.options, {
      scope: { kind: 'client', name: `${source.name}:${uri.line}` },
      isIncidental: uri.options.length === 0,
    }),
  )
  return [...(topology.length > 0 ? [createPart(source, 'overlay', topology)] : []), ...clients]
}

/** Adds the number of members that a Compose file or a StatefulSet starts, and arbiters that only their name reveals. */
function link(parts: readonly ConfigPart[]): ConfigPart[] {
  const setNameOf = ({ entries }: ConfigPart): string | undefined =>
    entries.findLast(({ name }) => REPLICA_SET.test(name))?.text
  const members = parts.filter(
    ({ role, replicas, entries }) =>
      role === 'server' && replicas && entries.some(({ name }) => REPLICA_SET.test(name)),
  )
  return parts.map((part) => {
    if (!members.includes(part)) return part
    const peers = members.filter(
      (other) =>
        other.file === part.file &&
        (other === part || part.platform !== 'mongodb-operator') &&
        setNameOf(other) === setNameOf(part),
    )
    const arbiter = peers.find(({ scope }) => /arb(iter|\d|$)/i.test(scope?.name ?? ''))
    const count = peers.reduce((sum, { replicas }) => sum + replicas!, 0)
    return addEntries(part, [
      ...peers.flatMap(({ entries }) => entries.filter(({ unsupported }) => unsupported)),
      ...(arbiter ? arbiterNotes(arbiter) : checkMemberCount(part, count)),
    ])
  })
}

function complete(entries: readonly ConfigEntry[], [server]: readonly ConfigPart[]): ConfigEntry[] {
  if (server?.role !== 'server') return []
  const missing = findEffective(entries, '*')
  // A deployment shows the whole command. A plain file may be completed by --replSet, as its clients then reveal.
  if ((server.platform && !missing ? server.entries : entries).some(({ name }) => REPLICA_SET.test(name))) return []
  if (missing) return [noteAt(missing, { unsupported: missing.unknown! })]
  return [
    ...productDefaults(server, 'a standalone server', { w: 1, journal: false }),
    unsupportedTopology(server, 'a standalone server (no replSetName), whose default write concern is w=1,'),
  ]
}

export const mongodbReader: SystemReader = {
  profile: {
    product:
      /^(mongo(db)?(-sharded|-replicaset|-(community|enterprise)-server|-\d+.*)?|percona-server-mongodb|psmdb-db)$/,
    kinds: /\/(MongoDBCommunity|PerconaServerMongoDB)$/,
    server: /^mongod$/,
    setupVariable: /^MONGO_INITDB_/,
    tools: /^(mongo|mongosh|mongos|mongoimport|mongorestore|mongodump)$/,
    configFile: /\.conf$|mongo[\w-]*\.(ya?ml|cfg)$/,
    flagVariables: /^MONGODB_EXTRA_FLAGS$/,
    chartKeys: ['replicaSetName', 'replsets', 'arbiter'],
    readsEnv: /bitnami/,
    durablePromises: ['no-loss'],
    dataFolder: ({ args, texts }) =>
      [...args, ...texts].some(({ text }) => /^[^#\n]*(--|clusterRole\W+|^)configsvr\b/m.test(text))
        ? '/data/configdb'
        : '/data/db',
    replication: { promises: ['reads-own-writes', 'reads-survive'], evidence: /^configdb=/ },
  },
  serverFile: /^(?!mongos\b).*(mongo|\.conf)/,
  readServer,
  readUnit,
  scanFile,
  link,
  complete,
  clientSettings: /^(?!storage\.)/,
  spellings: {
    write_concern: 'w',
    read_concern: 'readConcernLevel',
    nojournal: JOURNAL,
    writeConcernMajorityJournalDefault: 'journal',
  },
  unrelated: /default\.(write|read)\.concern$|majority\.read\.concern$/,
  hint: 'pass mongod.conf, the output of rs.conf(), or a file with the connection string',
}
