/** Reads PostgreSQL settings from configuration files, SQL, connection URIs and deployments. */
import { databasePlatform, managedServiceNotes } from '../deploy/managed.js'
import type { DeployedServer } from '../deploy/server.js'
import type { ConfigUnit } from '../deploy/unit.js'
import { type ConfigEntry, deriveEntry, findEffective, noteAt, PRECEDENCE, renameEntry } from '../files/entry.js'
import { type ConfigFileSet, folderOf } from '../files/file-set.js'
import { readAssignmentOptions, readLongOptions, splitCommand } from '../files/shell.js'
import { splitStatements } from '../files/sql.js'
import { type ConfigText, parseText, stripCommentLines } from '../files/text.js'
import { nodeToText } from '../files/tree.js'
import { findConnectionStrings } from '../files/uri.js'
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
import { demoteReplicas } from '../reading/replicas.js'
import { findUnsafeTables } from '../reading/tables.js'
import { isVersionAtLeast } from '../setting.js'
import { parseConf } from './conf.js'
import { readBitnamiPostgresql, readManaged } from './managers.js'
import { postgresqlSettings } from './settings.js'

const TYPICAL_KEYS =
  /^[|│" \t]*(name *\| *)?(shared_buffers|effective_cache_size|(max|min)_wal_\w+|listen_addresses|data_directory|hba_file|datestyle|shared_preload_libraries|archive_mode|log_statement|work_mem|primary_conninfo|(wal|autovacuum)_\w+|fsync|synchronous_(commit|standby_names)|full_page_writes|hot_standby)\b(?!:)|^#wal_level\b/im
const ALTER =
  /\bALTER\s+(SYSTEM|(?:ROLE|USER|DATABASE)\s+\S+(?:\s+IN\s+DATABASE\s+\S+)?)\s+(SET|RESET)\s+"?([\w.]+)"?(?:\s*(?:=|TO\b)\s*('(?:[^']|'')*'|"\w+"|[^\s"]+))?/gi
/** postgresql.auto.conf overrides the other files, and the command line overrides it. */
const ALTER_SYSTEM = PRECEDENCE.flag - 1
const matchKeys = createKeyMatcher(Object.keys(postgresqlSettings), /^postgres(ql)?/)
const isScript = ({ name, text }: ConfigText): boolean =>
  /\.(sql|sh)$/.test(name) || stripCommentLines(text).search(ALTER) >= 0
const normalize = (entry: ConfigEntry): ConfigEntry => renameEntry(entry, entry.name.toLowerCase().replaceAll('-', '_'))

function readConf(source: ConfigText, files: ConfigFileSet): ConfigEntry[] {
  const entries = files.expandIncludes(source, '.conf', (each) => parseText(each, 'conf', parseConf))
  return source.name.endsWith('auto.conf')
    ? entries.map((entry) => ({ ...entry, syntax: 'sql', rank: ALTER_SYSTEM }))
    : entries
}

const createSession = (entry: ConfigEntry, name: string): ConfigPart[] =>
  entry.name === 'synchronous_commit'
    ? [
        createPart(entry, 'client', [{ ...entry, rank: PRECEDENCE.client }], {
          scope: { kind: 'client', name },
          isSpecialCase: true,
        }),
      ]
    : []

/** ALTER SYSTEM changes the server. ALTER ROLE and ALTER DATABASE each define a client. */
function readScript(source: ConfigText): ConfigPart[] {
  let server: ConfigEntry[] = []
  const clients: ConfigPart[] = []
  for (const { text, entryAt } of splitStatements(source))
    for (const { 0: all, 1: target = '', 2: verb = '', 3: name = '', 4: value = '', index } of text.matchAll(ALTER)) {
      const entry = normalize(entryAt(index + all.lastIndexOf(name), name, value.replace(/^(['"])(.*)\1$/s, '$2')))
      const isIgnored = /^reset$/i.test(verb) || /^default$/i.test(value)
      if (/^system$/i.test(target)) {
        if (isIgnored)
          server = server.map((each) =>
            entry.name === 'all' || each.name === entry.name ? { ...each, isIgnored } : each,
          )
        server.push({ ...entry, isIgnored, rank: ALTER_SYSTEM, assumption: 'this statement has been run' })
      } else if (!isIgnored) clients.push(...createSession(entry, target.toLowerCase().replace(/\s+/g, ' ')))
    }
  return [...(server.length > 0 ? [createPart(source, 'overlay', server)] : []), ...clients]
}

function followsPrimary(entries: readonly ConfigEntry[]): boolean {
  const state = findEffective(entries, 'in_hot_standby')
  return state ? state.text === 'on' : Boolean(findEffective(entries, 'primary_conninfo')?.text)
}

function readServer(server: DeployedServer, files: ConfigFileSet): ConfigPart[] {
  const { args, env, product, replicas = 0 } = server
  const patroniTexts = [
    ...server.texts.filter(({ name }) => /\.ya?ml$/.test(name)),
    ...env.filter(({ key }) => /^(SPILO|PATRONI)_CONFIGURATION$/.test(key)).map(nodeToText),
  ]
  const pairs = [...server.pairs, ...patroniTexts.flatMap(flattenYaml)]
  const texts = server.texts.filter((text) => !patroniTexts.includes(text))
  const scripts = texts.filter(isScript).flatMap(readScript)
  const isPatroni = server.container && (patroniTexts.length > 0 || /patroni|spilo/.test(product))
  const platform = isPatroni ? 'patroni' : databasePlatform(server)
  const isManaged = ['patroni', 'zalando', 'crunchy', 'cloudnative-pg'].includes(platform)
  const entries = [
    ...texts.filter((text) => !isScript(text)).flatMap((text) => readConf(text, files)),
    ...scripts.filter(({ role }) => role === 'overlay').flatMap((part) => part.entries),
    ...(isManaged ? readManaged(server, platform, pairs) : matchKeys(pairs)),
    ...[...readAssignmentOptions(args, '-c'), ...readLongOptions(args)].map(normalize),
    ...args
      .filter(({ text }) => text === '-F')
      .map((word) => deriveEntry({ ...word, name: '-F', syntax: 'flag', rank: PRECEDENCE.flag }, 'fsync', 'off')),
    ...readBitnamiPostgresql(server),
    ...(replicas > 1 ? [noteAt(server, { name: 'standbys', text: String(replicas - 1), isDerived: true })] : []),
    ...managedServiceNotes(server, ['survives-failover']),
  ]
  const tag = server.tag && {
    ...server.tag,
    text:
      /(?:pg|postgres|ubi\d-)(\d[\d.]*)/.exec(server.tag.text)?.[1] ??
      /-(\d\d)\b/.exec(product)?.[1] ??
      (/timescale|pgvector|patroni|citus/.test(product) ? '' : server.tag.text),
  }
  const binaries = pairs.find(({ name, text }) => /(bin|data)_dir$/.test(name) && /sql[-/]\d/.test(text))
  const version = parseVersionTag(
    tag ?? (binaries && { ...binaries, text: /sql[-/](\d[\d.]*)/.exec(binaries.text)![1]! }),
    { 9: '9.6' },
  )
  const isReplica =
    followsPrimary(entries) ||
    env.some(({ key, text }) => key.endsWith('REPLICATION_MODE') && text === 'slave') ||
    args.some(({ text }) => text === 'pg_basebackup')
  return [
    createServerPart(server, entries, { version, isReplica, platform }),
    ...scripts.filter(({ role }) => role === 'client'),
  ]
}

function readUnit(unit: ConfigUnit, { files, isForced }: ReadContext): ConfigPart[] {
  if (unit.type === 'container') {
    const words = unit.env.filter(({ key }) => key === 'PGOPTIONS').flatMap((node) => splitCommand(node))
    return readAssignmentOptions(words, '-c').flatMap((entry) => createSession(entry, unit.name))
  }
  if (unit.type !== 'text') return []
  const { source } = unit
  if (isScript(source)) return readScript(source)
  if (
    !isForced &&
    !/^postgresql(\.auto)?\.conf/.test(source.name) &&
    (!TYPICAL_KEYS.test(source.text) || /repmgr|pgpool|\.(toml|ini)$/.test(source.name))
  )
    return []
  const isAuto = /(auto|recovery)\.conf$/.test(source.name)
  if (!isAuto && source.text.trim() === '') return []
  const entries = readConf(source, files)
  const directory = entries.find(({ name, text }) => name === 'data_directory' && /sql\/\d/.test(text))
  const version = parseVersionTag(
    findEffective(entries, 'server_version') ??
      (directory && { ...directory, text: /sql\/(\d[\d.]*)/.exec(directory.text)![1]! }),
  )
  return [createPart(unit, isAuto ? 'overlay' : 'server', entries, { version, isReplica: followsPrimary(entries) })]
}

const JDBC_TARGETS: Readonly<Record<string, string>> = {
  primary: 'primary',
  master: 'primary',
  secondary: 'standby',
  slave: 'standby',
}

const findUnloggedTables = (source: ConfigText): ConfigPart[] =>
  findUnsafeTables(source, /\b(CREATE|SET)\s+UNLOGGED\b/i, /\bSET\s+LOGGED\b/i, {
    hazard: 'an unlogged table is emptied after a crash, and is not replicated',
    promises: ['survives-restart', 'survives-failover'],
  })

function findClients(source: ConfigText): ConfigPart[] {
  // In a server's file a URI is the standby's connection to its primary.
  if (/^[ |]*primary_conninfo/m.test(source.text)) return []
  return findConnectionStrings(source, /postgres(?:ql)?(?:\+\w+)?/, [
    'target_session_attrs',
    'targetServerType',
    'options',
  ]).map((uri) => {
    const entries = uri.options.flatMap((option) => {
      if (option.name === 'targetServerType')
        return [deriveEntry(option, 'target_session_attrs', JDBC_TARGETS[option.text] ?? 'any')]
      if (option.name !== 'options') return [option]
      return [...option.text.matchAll(/synchronous[_-]commit=(\S+)/gi)].map(([, value]) =>
        deriveEntry(option, 'synchronous_commit', value!),
      )
    })
    return createPart(uri, 'client', entries, {
      scope: { kind: 'client', name: `${source.name}:${uri.line}` },
      isIncidental: entries.length === 0,
      // A session that overrides the server says nothing about the other sessions.
      isSpecialCase: entries.some(({ name }) => name === 'synchronous_commit'),
    })
  })
}

/** Among several standbys the least safe value counts: one that does not flush, and one that serves reads. */
function keepStandbySettings(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const [fsync, hot, missing] = ['fsync', 'hot_standby', '*'].map((name) => findEffective(entries, name))
  const rankIf = ({ text }: ConfigEntry, unsafe: string): number =>
    PRECEDENCE.runtime + Number(postgresqlSettings.fsync.kind.read(text) === unsafe)
  return [
    ...(missing ? [renameEntry(missing, 'standby.fsync')] : []),
    ...(fsync ? [{ ...renameEntry(fsync, 'standby.fsync'), rank: rankIf(fsync, 'off') }] : []),
    ...(hot ? [{ ...hot, rank: rankIf(hot, 'on') }] : []),
  ]
}

function link(parts: readonly ConfigPart[], files: ConfigFileSet): ConfigPart[] {
  // `pg_basebackup -R` marks only postgresql.auto.conf or recovery.conf, not the postgresql.conf beside it.
  const standbyFolders = parts
    .filter(({ role, isReplica }) => role === 'overlay' && isReplica)
    .map(({ file }) => folderOf(file))
  const marked = parts.map((part) =>
    part.file.endsWith('postgresql.conf') && standbyFolders.includes(folderOf(part.file))
      ? { ...part, isReplica: true }
      : part,
  )
  const linked = demoteReplicas(marked, files, (part) => [
    noteAt(part, { remark: "read as a standby's file, of which hot_standby and fsync count" }),
    ...keepStandbySettings(part.entries),
  ])
  if (!linked.some(({ isReplica }) => isReplica)) return linked
  return linked.map((part) =>
    part.isReplica
      ? part
      : { ...part, entries: part.entries.filter(({ name, text }) => name !== 'hot_standby' || text === 'on') },
  )
}

function complete(entries: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  const standbys = parts.filter(({ isReplica, file }) => isReplica && !/(auto|recovery)\.conf$/.test(file))
  return standbys.length > 1 && !findEffective(entries, 'standbys')
    ? [noteAt(standbys[0]!, { name: 'standbys', text: String(standbys.length), isDerived: true })]
    : []
}

/** Since version 18, the official image has a directory for each major version. */
function dataFolder({ product }: DeployedServer, version: string): string {
  // These images have another layout, so their directory must be stated.
  if (/spilo|timescaledb-ha/.test(product)) return '$PGDATA'
  if (!isVersionAtLeast(version, '18')) return '/var/lib/postgresql/data'
  return `/var/lib/postgresql/${version.split('.')[0]}/docker`
}

export const postgresqlReader: SystemReader = {
  profile: {
    product:
      /^(postgres(ql)?(-ha|-repmgr|-?\d+.*)?|postgis|timescaledb(-ha|-single)?|pgvector|citus|patroni|spilo(-\d+)?)$/,
    kinds: /\/((PerconaPG|SG|SGSharded)Cluster|Kubegres)$/,
    server: /^(postgres|patroni)$/,
    setupVariable: /^POSTGRES_(PASSWORD|HOST_AUTH_METHOD)/,
    tools: /^(psql|pg_dump(all)?|pg_restore|pg_isready|pgbench|createdb|pg_receivewal|etcd|haproxy)$/,
    configFile: /(?<!hba|ident|repmgr|pgbackrest|pgpool|resolv)\.conf(\.sample)?$|(patroni|postgres)[\w-]*\.ya?ml$/,
    flagVariables: /^POSTGRES(QL)?_EXTRA_FLAGS$/,
    chartKeys: ['readReplicas', 'auth.postgresPassword', 'primary.extendedConfiguration', 'cluster.instances'],
    readsEnv: /bitnami/,
    durablePromises: ['survives-restart'],
    dataFolder,
    replication: {
      promises: ['survives-failover', 'reads-own-writes', 'monotonic-reads', 'no-long-fork'],
      evidence: /^(synchronous_standby_names|primary_conninfo)=./,
    },
  },
  serverFile: /\.conf/,
  readServer,
  readUnit,
  scanFile: (source) => [...findClients(source), ...findUnloggedTables(source)],
  link,
  complete,
  clientSettings: /^(target_session_attrs|standbys|standby\.fsync|failover\.candidates)$/,
  spellings: {
    synchronous_mode: 'synchronous_standby_names',
    num_synchronous_replicas: 'synchronous_standby_names',
    synchronous_commit_mode: 'synchronous_commit',
    eatmydata: 'fsync',
    targetServerType: 'target_session_attrs',
  },
  unrelated: /(incremental|trickle|append|use)\.fsync$|in\.hot\.standby$/,
  hint: 'pass postgresql.conf or the output of SHOW ALL',
}
