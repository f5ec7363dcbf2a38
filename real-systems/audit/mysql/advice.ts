/** Applying changes to MySQL. Semisynchronous variables exist only once their plugin is loaded, and replicas must go first. */
import { planEdits } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  applyToRds,
  manualStep,
  mergeIntoResource,
  nestYaml,
  pickChanged,
  type SettingEntry,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import { isVersionAtLeast, type SettingValue } from '../setting.js'
import type { AuditSubject } from '../subject.js'
import { MARIADB_ASSUMPTION } from './settings.js'

const ENABLED = 'rpl_semi_sync_source_enabled'
const SEMISYNC = [
  'rpl_semi_sync_source_timeout',
  'rpl_semi_sync_source_wait_no_replica',
  'rpl_semi_sync_source_wait_point',
  ENABLED,
]
const FLUSHING = ['sync_binlog', 'innodb_flush_log_at_trx_commit']
const BLOCKS =
  'lost availability: commits block for up to the timeout while no replica acknowledges, so run at least two replicas'
const FLUSHES = 'commits wait for a disk flush'

const isMariadb = ({ assumptions }: AuditSubject): boolean =>
  Object.values(assumptions).some((texts) => texts.some((text) => text.startsWith(MARIADB_ASSUMPTION)))

/** The plugins were renamed in 8.0.26, and the old and new ones cannot be loaded together. */
function rename(text: string, subject: AuditSubject): string {
  const { version, spellings } = subject.setup
  const usesOldNames =
    isMariadb(subject) ||
    (version !== '8.0' && version !== '8' && !isVersionAtLeast(version, '8.0.26')) ||
    SEMISYNC.some((name) => /master/i.test(spellings[name]?.written ?? ''))
  return usesOldNames ? text.replaceAll('_source', '_master').replaceAll('_replica', '_slave') : text
}

const libraryOf = (role: string, { files }: AuditSubject): string =>
  `semisync_${role}.${files.some((file) => file.endsWith('.ini')) ? 'dll' : 'so'}`

function editOptions(subject: AuditSubject, entries: readonly SettingEntry[]): AdviceStep[] {
  return planEdits(subject, entries, {
    fallbackFile: 'my.cnf',
    files: /(?<!auto)\.(cnf|ini)$/,
    siblings: [...SEMISYNC, ...FLUSHING, 'innodb_flush_method'],
    // An image initializes its data directory without plugins, and would reject their variables.
    key: (name) => (subject.platform !== undefined && SEMISYNC.includes(name) ? 'loose-' : '') + rename(name, subject),
    flag: (key, value) => [`--${key}=${value}`],
    sectionOf: (line) => (/^\w[\w-]*=/.test(line) ? '[mysqld]' : undefined),
  })
}

/** MariaDB has had semisynchronous replication built in since 10.3, and rejects INSTALL PLUGIN for it. */
function enableReplicas(subject: AuditSubject, needsPlugin: boolean): AdviceStep[] {
  const { version } = subject.setup
  const thread = `${needsPlugin && (version === '8.0' || isVersionAtLeast(version, '8.0.22')) ? 'REPLICA' : 'SLAVE'} IO_THREAD;`
  const install = (role: string): string[] =>
    needsPlugin ? [`INSTALL PLUGIN rpl_semi_sync_${role} SONAME '${libraryOf(role, subject)}';`] : []
  const load = needsPlugin ? [`plugin-load-add=${libraryOf('replica', subject)}`] : []
  return [
    ...stepWithLines('sql', 'On the source, install the plugin, unless SHOW PLUGINS lists it', install('source')),
    ...stepWithLines(
      'sql',
      `On each replica, ${needsPlugin ? 'install the plugin (unless SHOW PLUGINS lists it)' : 'enable acknowledgements'} and reconnect`,
      [...install('replica'), 'SET GLOBAL rpl_semi_sync_replica_enabled = ON;', `STOP ${thread}`, `START ${thread}`],
      { on: 'replicas' },
    ),
    ...stepWithLines(
      'edit',
      "In each replica's option file, add under [mysqld]",
      [...load, 'rpl_semi_sync_replica_enabled=ON'],
      { on: 'replicas' },
    ),
  ]
}

function changeStatic(subject: AuditSubject, change: Change): AdviceStep[] {
  const steps = editOptions(subject, pickChanged(change, ['innodb_flush_method']))
  const text =
    "In the source's options, remove any skip-log-bin or disable-log-bin, make sure that server_id is set, and add"
  if ('log_bin' in change.settings) steps.push({ kind: 'edit', text, lines: ['log-bin=binlog'] })
  const replicas = 'log_bin' in change.settings ? ', then set up its replicas from a fresh backup' : ''
  return steps.length === 0 ? [] : [...steps, manualStep(`Restart the server${replicas}.`)]
}

/** Settings that mariadb-operator writes itself, each with its key below `replication`. */
const OPERATOR_KEYS: Readonly<Record<string, (value: SettingValue) => string>> = {
  [ENABLED]: () => 'semiSyncEnabled: true',
  rpl_semi_sync_source_timeout: (value) => `semiSyncAckTimeout: ${value}ms`,
  rpl_semi_sync_source_wait_point: () => 'semiSyncWaitPoint: AfterSync',
  sync_binlog: (value) => `syncBinlog: ${value}`,
}

/** `myCnf` overrides the operator's own file, so a value that is set there must be changed there. */
function changeResource(subject: AuditSubject, { settings }: Change): AdviceStep[] {
  const hasKey = ([name]: SettingEntry): boolean =>
    name in OPERATOR_KEYS && subject.setup.spellings[name]?.syntax !== 'conf'
  const entries = Object.entries(settings).filter(([name]) => name !== 'log_bin')
  const keys = entries.filter(hasKey).map(([name, value]) => OPERATOR_KEYS[name]!(value))
  const options = entries
    .filter((entry) => !hasKey(entry))
    .map(([name, value]) => `  ${rename(name, subject)}=${value}`)
  return mergeIntoResource('MariaDB', [
    ...nestYaml('replication', keys.length > 0 || 'log_bin' in settings ? ['enabled: true', ...keys] : []),
    ...(options.length > 0 ? ['myCnf: |', '  [mariadb]', '  # Keep your other options.', ...options] : []),
  ])
}

function planSteps(subject: AuditSubject, change: Change): AdviceStep[] {
  const { version, spellings } = subject.setup
  const isSemisync = pickChanged(change, SEMISYNC).length > 0
  if (subject.platform === 'mariadb-operator') return changeResource(subject, change)
  if (subject.platform === 'rds')
    return applyToRds(
      editOptions(subject, pickChanged(change, [...FLUSHING, 'innodb_flush_method'])),
      isSemisync || 'log_bin' in change.settings,
    )
  const dynamic = pickChanged(change, [...FLUSHING, ...SEMISYNC])
  // mysqld-auto.cnf is read last, so editing an option file would not override it.
  const isPersisted = ([name]: SettingEntry): boolean =>
    isVersionAtLeast(version, '8.0') && ['sql', 'output'].includes(spellings[name]?.syntax ?? '')
  const needsPlugin = ENABLED in change.settings && !isMariadb(subject)
  const schema = isMariadb(subject) ? 'information_schema' : 'performance_schema'
  const plugin: SettingEntry[] = needsPlugin ? [['plugin-load-add', rename(libraryOf('source', subject), subject)]] : []
  const online = [
    ...(ENABLED in change.settings ? enableReplicas(subject, needsPlugin) : []),
    ...stepWithLines(
      'sql',
      'Check on the source that a semisynchronous replica is connected, or commits will block',
      isSemisync
        ? [
            `SELECT IF(VARIABLE_VALUE > 0, 'ready', 'waiting') AS replicas FROM ${schema}.global_status`,
            "  WHERE VARIABLE_NAME = 'Rpl_semi_sync_source_clients';",
          ]
        : [],
      { until: ['ready'] },
    ),
    ...stepWithLines(
      'sql',
      'On the source, run',
      dynamic.map((entry) => `SET ${isPersisted(entry) ? 'PERSIST' : 'GLOBAL'} ${entry[0]} = ${entry[1]};`),
    ),
  ]
  return [
    ...changeStatic(subject, change),
    ...online.map((step) => ({ ...step, lines: step.lines.map((line) => rename(line, subject)) })),
    ...editOptions(subject, [...plugin, ...dynamic.filter((entry) => !isPersisted(entry))]),
  ]
}

export const mysqlAdviser: Adviser = {
  format: (name, value, subject) =>
    name === 'log_bin' && value === 'ON' ? 'log-bin' : `${rename(name, subject)}=${value}`,
  steps: planSteps,
  costs: {
    [ENABLED]: BLOCKS,
    rpl_semi_sync_source_timeout: BLOCKS,
    rpl_semi_sync_source_wait_no_replica: BLOCKS,
    sync_binlog: FLUSHES,
    innodb_flush_log_at_trx_commit: FLUSHES,
    innodb_flush_method: 'the server is unavailable during one restart, and commits wait for a disk flush',
    log_bin: 'the server is unavailable during one restart, and the binary log needs disk space',
  },
}
