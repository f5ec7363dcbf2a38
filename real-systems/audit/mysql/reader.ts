/** Reads MySQL settings from option files, server output, SQL and deployments. */

import { databasePlatform, managedServiceNotes } from '../deploy/managed.js'
import type { DeployedServer } from '../deploy/server.js'
import type { ConfigUnit } from '../deploy/unit.js'
import {
  type ConfigEntry,
  deriveEntry,
  findEffective,
  isEnabledText,
  noteAt,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  withRank,
} from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import { readLongOptions } from '../files/shell.js'
import { matchAssignments, splitStatements } from '../files/sql.js'
import { type ConfigText, PLACEHOLDER, parseText } from '../files/text.js'
import { type ConfigNode, nodeToEntry, selectNode, selectText, walkNodes } from '../files/tree.js'
import { millisecondsOf } from '../flink/settings.js'
import {
  type ConfigPart,
  createKeyMatcher,
  createPart,
  createServerPart,
  indexSettingNames,
  parseVersionTag,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import { demoteReplicas } from '../reading/replicas.js'
import { findUnsafeTables } from '../reading/tables.js'
import { isVersionAtLeast } from '../setting.js'
import type { SettingLocation } from '../subject.js'
import { applyGroup, parseOptionFile, readMountedOptions } from './option-file.js'
import { checkSemisync, FAILOVER } from './semisync.js'
import { MARIADB_ASSUMPTION, mysqlSettings } from './settings.js'

const KNOWN = indexSettingNames(mysqlSettings)
const TYPICAL_KEYS =
  /^\[(mysqld|mariadb|galera)\b|^!includedir |^[|" \t]*(Variable_name: *)?(loose[-_])?(innodb[-_]|sync[-_]binlog|binlog[-_]|log[-_]bin|gtid[-_]|rpl[-_]|wsrep[-_])/m
const SET = /\bSET\s+(@@)?(GLOBAL|PERSIST)|\bINSTALL\s+PLUGIN\s+rpl_semi_sync/i
const matchKeys = createKeyMatcher([...KNOWN.keys(), 'innodb_doublewrite', 'group_replication_group_name'])

function normalize(entry: ConfigEntry): ConfigEntry {
  const name = entry.name
    .toLowerCase()
    .replaceAll('-', '_')
    .replace(/^loose_/, '')
  const [, modifier, base = ''] = /^(skip|disable|enable)_(.*)/.exec(name) ?? []
  if (KNOWN.has(base))
    return deriveEntry(entry, base, (modifier === 'enable') === isEnabledText(entry.text || '1') ? 'ON' : 'OFF')
  const named = renameEntry(entry, name)
  const completions =
    name.length < 8 || KNOWN.has(name) ? [] : [...KNOWN.keys()].filter((each) => each.startsWith(name))
  if (completions.length === 1)
    return {
      ...renameEntry(entry, completions[0]!),
      unknown: `MariaDB accepts this abbreviation of ${completions[0]}, and MySQL does not: write the full name`,
    }
  if (name === 'log_bin') {
    // As an option its value is a file name, so even log-bin=OFF enables the log.
    const isOption = entry.syntax === 'conf' || entry.syntax === 'flag'
    if (isOption || (!PLACEHOLDER.test(entry.text) && !/^(off|false|0)$/i.test(entry.text)))
      return { ...named, text: 'ON' }
  }
  // MySQL 5.7 prints the default flush method as an empty value.
  if (name === 'innodb_flush_method' && entry.text === '') return { ...named, isIgnored: true }
  if (name.endsWith('_timeout') && /^\d{16,20}$/.test(entry.text))
    return { ...named, text: String(Number.MAX_SAFE_INTEGER) }
  // A switch without a value is on. Other options need one.
  const isSwitch = KNOWN.has(name) ? /_enabled$|_wait_no_/.test(name) : name.includes('_') || name === 'ndbcluster'
  return entry.text === '' && isSwitch && entry.syntax !== 'output' ? { ...named, text: '1' } : named
}

const isScript = ({ text }: ConfigText): boolean => SET.test(text) && !/^\[mysqld/m.test(text)

const readOptions = (source: ConfigText, files: ConfigFileSet): ConfigEntry[] =>
  files.expandIncludes(source, '.cnf', (each) => parseText(each, 'conf', parseOptionFile)).map(normalize)

/** SET GLOBAL does not outlive a restart, so the server is also judged without a script that uses it. */
function readScript(source: ConfigText): ConfigPart[] {
  const assignments = splitStatements(source)
    .filter(({ text }) => SET.test(text))
    .flatMap((statement) => [
      ...matchAssignments(statement, /\b(\w+)\s*:?=\s*('[^']*'|[^\s,"]+)/g),
      ...matchAssignments(statement, /\bINSTALL\s+(PLUGIN)\s+(rpl_semi_sync_\w+)/gi).map((entry) =>
        renameEntry(entry, 'plugin_load_add'),
      ),
    ])
  const entries = assignments
    .map((entry) => ({
      ...normalize(entry),
      rank: PRECEDENCE.runtime,
      assumption: 'this statement is in effect, also after a restart',
    }))
    .filter(({ name }) => KNOWN.has(name) || /^(group_replication|wsrep|rpl_semi_sync|plugin_load)_/.test(name))
  const isSpecialCase = /\bSET\s+(@@)?GLOBAL\b/i.test(source.text)
  return entries.length > 0 ? [createPart(source, 'overlay', entries, { isSpecialCase })] : []
}

const clusterNotes = (location: SettingLocation, topology: string): ConfigEntry[] => [
  noteAt(location, {
    unsupported: `${topology} is not modelled, only asynchronous and semisynchronous replication`,
    promises: FAILOVER,
  }),
  noteAt(location, {
    assumption: `the server recovers from its own disk, without help from ${topology}`,
    promises: ['survives-restart'],
  }),
]

function inferVersions(entries: readonly ConfigEntry[]): Pick<ConfigPart, 'versionRange' | 'effectiveFrom'> {
  const stated = (prefix: string): ConfigEntry[] =>
    entries.filter(({ name, isIgnored }) => name.startsWith(prefix) && !isIgnored)
  const sourceOptions = stated('rpl_semi_sync_source_')
  // An unknown option stops the server, unless it has the prefix `loose`.
  if (sourceOptions.some(({ written = '' }) => !/loose[-_]/i.test(written))) return { versionRange: { from: '8.0.26' } }
  if (sourceOptions.length > 0) return { effectiveFrom: '8.0.26' }
  // Before 8.0 there is no binary log to sync unless it is enabled.
  return stated('sync_binlog').length > 0 && stated('log_bin').length === 0 ? { effectiveFrom: '8.0' } : {}
}

/** MariaDB has the variable names of MySQL 5.7, with different defaults. */
function adaptToProduct(part: ConfigPart, isMariadb: boolean): ConfigPart {
  const release = isMariadb ? (part.version?.text ?? '') : undefined
  const entries = part.entries.map((entry) => applyGroup(entry, release))
  if (!isMariadb) return { ...part, entries, ...inferVersions(entries) }
  const defaults = productDefaults(part, 'MariaDB', {
    sync_binlog: 0,
    log_bin: 'OFF',
    rpl_semi_sync_source_wait_point: 'AFTER_COMMIT',
  })
  return {
    ...part,
    version: { file: part.file, line: part.line, ...part.version, text: '5.7', series: undefined },
    title: `MariaDB ${release}`.trim(),
    entries: [
      ...defaults,
      noteAt(part, { assumption: MARIADB_ASSUMPTION }),
      // MariaDB's level 3 flushes at prepare, and at commit as level 1 does.
      ...entries.map((entry) =>
        entry.name.endsWith('_at_trx_commit') && entry.text === '3' ? { ...entry, text: '1' } : entry,
      ),
    ],
  }
}

const describeRole = (entries: readonly ConfigEntry[]): Partial<ConfigPart> => ({
  id: findEffective(entries, 'server_id')?.text,
  isReplica: ['read_only', 'super_read_only'].some((name) => isEnabledText(findEffective(entries, name)?.text)),
})

/** With replication, mariadb-operator writes these settings to a file that `myCnf` overrides. */
function readOperatorReplication(replication: ConfigNode | undefined): ConfigEntry[] {
  if (selectText(replication, 'enabled') !== 'true') return []
  const derive = (key: string, name: string, convert: (text: string) => string): ConfigEntry[] => {
    const node = selectNode(replication, key)
    return node ? [{ ...deriveEntry(nodeToEntry(node), name, convert(node.text ?? '')), rank: -1 }] : []
  }
  // Releases before these keys existed configured replication at run time, and differently.
  const old = selectNode(replication, 'replica.waitPoint', 'replica.connectionTimeout')
  return [
    ...productDefaults(replication!, 'mariadb-operator', { log_bin: 'ON', rpl_semi_sync_source_enabled: 'ON' }),
    ...derive('syncBinlog', 'sync_binlog', (text) => text),
    ...derive('semiSyncEnabled', 'rpl_semi_sync_master_enabled', (text) => text),
    ...derive('semiSyncWaitPoint', 'rpl_semi_sync_master_wait_point', (text) => text.replace(/^After/, 'After_')),
    ...derive('semiSyncAckTimeout', 'rpl_semi_sync_master_timeout', (text) =>
      String(text.split(/(?<=[a-z])(?=\d)/).reduce((sum, part) => sum + millisecondsOf(part), 0)),
    ),
    ...(old
      ? [noteAt(old, { unsupported: `${old.key} belongs to an older mariadb-operator`, promises: FAILOVER })]
      : []),
  ]
}

function readServer(server: DeployedServer, files: ConfigFileSet): ConfigPart[] {
  const { product, root } = server
  const isMariadb = /mariadb/i.test(product) || server.env.some(({ key }) => key.startsWith('MARIADB_'))
  const texts = server.texts.filter((text) => !isScript(text))
  const scripts = server.texts.filter(isScript).flatMap(readScript)
  const entries = [
    ...(server.platform === 'mariadb-operator' ? readOperatorReplication(selectNode(root, 'replication')) : []),
    ...readMountedOptions({ ...server, texts }, (text) => readOptions(text, files)),
    ...[...matchKeys(server.pairs.filter(({ text }) => text !== '')), ...readLongOptions(server.args)].map(normalize),
    ...scripts.flatMap((script) => (script.isSpecialCase ? [] : script.entries)),
  ]
  if (/galera|xtradb|pxc/i.test(product) || selectText(root, 'galera.enabled') === 'true')
    entries.push(...clusterNotes(server, 'Galera'))
  if (selectText(root, 'multiCluster.enabled') === 'true')
    entries.push(...productDefaults(server, 'mariadb-operator', { log_bin: 'ON' }))
  entries.push(...managedServiceNotes(server, FAILOVER))
  const role = describeRole(entries)
  const isReplica =
    role.isReplica || server.env.some(({ key, text }) => key.endsWith('REPLICATION_MODE') && text === 'slave')
  const part = createServerPart(server, entries, {
    isReplica,
    platform: databasePlatform(server),
    version: parseVersionTag(server.tag, { 5: '5.7', 8: '8.4' }),
  })
  return [
    adaptToProduct(part, isMariadb),
    ...scripts.filter(({ isSpecialCase }) => isSpecialCase).map((script) => ({ ...script, parent: server.name })),
  ]
}

function readUnit(unit: ConfigUnit, { files, isForced }: ReadContext): ConfigPart[] {
  if (unit.type === 'container') return []
  if (unit.type === 'document') {
    const isPersisted =
      selectNode(unit.root, 'Version') &&
      (unit.name.includes('mysqld-auto') || unit.root.children.some(({ key }) => key.startsWith('mysql_')))
    if (!isPersisted) return []
    const entries = walkNodes(unit.root)
      .filter((node) => selectNode(node, 'Value'))
      .map((node) => normalize({ ...nodeToEntry(node), text: selectText(node, 'Value') ?? '', syntax: 'sql' }))
    return [createPart(unit, 'overlay', withRank(entries, PERSISTED))]
  }
  const { text, name } = unit.source
  if (isScript(unit.source)) return readScript(unit.source)
  if (!TYPICAL_KEYS.test(text) && !(isForced && !name.endsWith('.sh'))) return []
  const entries = readOptions(unit.source, files)
  if (text.includes('!include') && entries.every((entry) => entry.name === '' || entry.isIgnored))
    entries.push(
      noteAt(unit, { name: '*', rank: -1, unknown: 'the file only includes others, in which no settings were found' }),
    )
  const version = findEffective(entries, 'version')
  const part = createPart(unit, 'server', entries, { ...describeRole(entries), version: parseVersionTag(version) })
  const isMariadb =
    /^\[(mariadb|galera|client-server|mysqld-1\d)/m.test(text) ||
    entries.some(({ group }) => group?.startsWith('mariadb'))
  return [adaptToProduct(part, isMariadb || /mariadb/i.test(`${name} ${version?.text}`))]
}

/** mysqld-auto.cnf is applied after the command line. */
const PERSISTED = PRECEDENCE.flag + 1

/** `8.0` stands for the latest release of that series. */
const lacksSourceNames = (version: string): boolean =>
  !/^8(\.0)?$/.test(version) && !isVersionAtLeast(version, '8.0.26')

const TORN_PAGES = {
  hazard: 'without the doublewrite buffer, a power loss can corrupt pages unless the storage writes them atomically',
  promises: ['survives-restart'],
}

function complete(all: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  const entries = all.filter(({ isIgnored, text }) => !isIgnored && !/^(off|false|none|0|)$/i.test(text))
  const find = (pattern: RegExp): ConfigEntry | undefined =>
    entries.find(({ name, text }) => pattern.test(`${name}=${text}`))
  const galera = /^(off|0)$/i.test(findEffective(all, 'wsrep_on')?.text ?? '')
    ? undefined
    : find(/^wsrep_(on|provider|cluster_address|new_cluster)=/)
  const group = find(
    /^group_replication_(group_name|group_seeds|local_address|bootstrap_group)=|^plugin_load\w*=.*group_replication/,
  )
  const engine = find(/^(ndbcluster=|default_storage_engine=(?!innodb))/i)
  const doublewrite = findEffective(all, 'innodb_doublewrite')
  const tornPages =
    find(/^(skip|disable)_innodb_doublewrite=/) ??
    (/^(off|false|0|detect_only)$/i.test(doublewrite?.text ?? '') ? doublewrite : undefined)
  const skipsPersisted = /^(off|0|false)$/i.test(findEffective(all, 'persisted_globals_load')?.text ?? '')
  return [
    ...(galera ? clusterNotes(galera, 'Galera') : []),
    ...(group ? clusterNotes(group, 'group replication') : []),
    ...entries
      .filter(({ name, file, defaultOf }) => name.startsWith('rpl_semi_sync_source_') && file !== '' && !defaultOf)
      .map((entry) => ({
        ...entry,
        appliesIn: lacksSourceNames,
        unknown: `${entry.name} exists only since 8.0.26: use the name with master`,
      })),
    ...(engine ? [noteAt(engine, { unsupported: 'only the InnoDB storage engine is modelled' })] : []),
    ...(tornPages ? [noteAt(tornPages, TORN_PAGES)] : []),
    ...checkSemisync(all, parts),
    ...all
      .filter(({ rank }) => skipsPersisted && rank === PERSISTED)
      .map((entry) => ({ ...entry, unknown: 'persisted_globals_load is off, so this value is lost at a restart' })),
  ]
}

export const mysqlReader: SystemReader = {
  profile: {
    product:
      /^(mysql(-?\d+.*|-server|-innodbcluster)?|community-server|mariadb(-galera|-\d+.*)?|percona(-server|-xtradb-cluster)?|pxc(-db)?)$/,
    kinds: /\/(InnoDBCluster|PerconaXtraDB(Cluster)?|PerconaServerMySQL|VitessCluster)$/,
    server: /^(mysqld(_safe)?|mariadbd)$/,
    setupVariable: /^(MYSQL|MARIADB)_(ROOT_PASSWORD|ALLOW_EMPTY)/,
    tools: /^(mysql|mysqladmin|mysqldump|mysqlsh|mariadb(-admin|-dump)?)$/,
    configFile: /\.cnf$|my\.ini$/,
    flagVariables: /^(MYSQL|MARIADB)_EXTRA_FLAGS$/,
    chartKeys: ['mysqlRootPassword', 'serverInstances', 'secondary'],
    readsEnv: /bitnami/,
    durablePromises: ['survives-restart'],
    dataFolder: () => '/var/lib/mysql',
    replication: {
      promises: FAILOVER,
      evidence: /^(rpl_semi_sync_\w+_enabled=(on|1|true)|wsrep_cluster|group_replication)/i,
    },
  },
  serverFile: /\.(co?nf|ini)/,
  readServer,
  readUnit,
  scanFile: (source) =>
    findUnsafeTables(
      source,
      /\bENGINE\s*=?\s*['"`]?(MyISAM|MRG_MyISAM|MEMORY|HEAP|BLACKHOLE|CSV|ARCHIVE)\b(?!\s*\()|DISABLE\s+INNODB\s+REDO_LOG/i,
      /\bENGINE\s*=?\s*InnoDB\b|ENABLE\s+INNODB\s+REDO_LOG/i,
      { hazard: "the table's storage engine is not crash-safe, or its redo log is disabled" },
    ),
  complete,
  link: demoteReplicas,
  unrelated: /sql\.log\.bin$/,
  hint: 'pass my.cnf or the output of SHOW GLOBAL VARIABLES',
}
