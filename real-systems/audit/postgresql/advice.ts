/** Applying changes to PostgreSQL, directly or through the product that manages it. */
import { type ConfigDialect, planEdits } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  applyToRds,
  manualStep,
  mergeIntoResource,
  nestSettings,
  nestYaml,
  pickChanged,
  type SettingEntry,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import type { SettingValue } from '../setting.js'
import type { AuditSubject } from '../subject.js'

const STANDBYS = 'synchronous_standby_names'
const SERVER = ['fsync', 'full_page_writes', 'synchronous_commit', STANDBYS]

const literal = (value: SettingValue): string => (/^\w+$/.test(String(value)) ? String(value) : `'${value}'`)

const CONF: ConfigDialect = {
  fallbackFile: 'postgresql.conf',
  files: /^(?!.*(?:standby|replica|recovery|pg_hba|\.auto\.)).*\.conf$/,
  siblings: [...SERVER, 'wal_level', 'max_wal_senders'],
  native: (key, value) => `${key} = ${literal(value)}`,
  flag: (key, value) => ['-c', `${key}=${value}`],
}
const CONNECTION = { fallbackFile: 'the connection string of each reading client (JDBC: targetServerType=primary)' }
const RELOAD = 'SELECT pg_reload_conf();'

function changeDirectly(subject: AuditSubject, entries: readonly SettingEntry[]): AdviceStep[] {
  const { platform, setup } = subject
  // ALTER SYSTEM overrides postgresql.conf, so a value that it has set can only be changed the same way.
  const needsSql = (entry: SettingEntry): boolean =>
    ['sql', 'output'].includes(setup.spellings[entry[0]]?.syntax ?? '') ||
    (platform === undefined && planEdits(subject, [entry], CONF)[0]!.file === undefined)
  const edits = planEdits(
    subject,
    entries.filter((entry) => !needsSql(entry)),
    CONF,
  )
  const statements = entries.filter(needsSql).map(([name, value]) => `ALTER SYSTEM SET ${name} = '${value}';`)
  const needsRestart =
    edits.length > 0 && (platform !== undefined || edits.some(({ lines }) => lines[0]!.startsWith('-c ')))
  return [
    ...edits,
    ...stepWithLines(
      'sql',
      'On the primary, as a superuser and outside a transaction, run',
      needsRestart && statements.length === 0 ? [] : [...statements, RELOAD],
    ),
    ...(needsRestart ? [manualStep('Redeploy the server, keeping its data volume.')] : []),
    manualStep('Make the same change on each standby, so that it still applies after a failover.'),
  ]
}

/** Cluster managers own `synchronous_standby_names`, and overwrite or reject a value that is set by hand. */
function changeServer(subject: AuditSubject, entries: readonly SettingEntry[], needsQuorum: boolean): AdviceStep[] {
  const parameters = entries.filter(([name]) => name !== STANDBYS)
  const addsStandby = parameters.length < entries.length
  // In its synchronous mode, Patroni promotes only a standby that has every commit.
  const mode = addsStandby || needsQuorum ? ['synchronous_mode: true', 'synchronous_mode_strict: true'] : []
  if (entries.length === 0 && !needsQuorum) return []
  switch (subject.platform) {
    case 'zalando':
      return mergeIntoResource('postgresql', [
        ...nestYaml('patroni', mode),
        ...nestSettings('postgresql.parameters', parameters),
      ])
    case 'crunchy':
      return mergeIntoResource('PostgresCluster', [
        ...nestYaml('patroni.dynamicConfiguration', mode),
        ...nestSettings('config.parameters', parameters),
      ])
    case 'patroni': {
      const options = [
        ...parameters.map(([name, value]) => `--pg ${name}=${value}`),
        ...mode.map((line) => `--set ${line.replace(': ', '=')}`),
      ]
      return [
        ...stepWithLines('shell', 'A running cluster no longer reads bootstrap.dcs, so run', [
          `patronictl edit-config ${options.join(' ')}`,
        ]),
        ...planEdits(subject, parameters, CONF).filter(({ line }) => line !== undefined),
        ...stepWithLines('edit', "For new clusters, merge into Patroni's file", nestYaml('bootstrap.dcs', mode)),
        manualStep('If you edited a file, reload Patroni on each member.'),
      ]
    }
    case 'cloudnative-pg': {
      const synchronous = [
        ...(addsStandby ? ['method: any', 'number: 1', 'dataDurability: required'] : []),
        ...(needsQuorum ? ['failoverQuorum: true'] : []),
      ]
      const remark =
        ' (CloudNativePG 1.28 or later), remove minSyncReplicas, maxSyncReplicas and the annotation alpha.cnpg.io/failoverQuorum'
      const lines = [...nestSettings('parameters', parameters), ...nestYaml('synchronous', synchronous)]
      return mergeIntoResource('Cluster', nestYaml('postgresql', lines), synchronous.length > 0 ? remark : '')
    }
    case 'rds':
      return applyToRds(planEdits(subject, parameters, CONF), addsStandby)
    default:
      return [
        ...(entries.length > 0 ? changeDirectly(subject, entries) : []),
        ...(needsQuorum
          ? [manualStep('Configure the cluster manager to promote only a standby that has every acknowledged commit.')]
          : []),
      ]
  }
}

function planSteps(subject: AuditSubject, change: Change): AdviceStep[] {
  const { settings } = change
  const { values, spellings } = subject.setup
  const waitsForStandby = STANDBYS in settings || ('synchronous_commit' in settings && values[STANDBYS] !== '')
  const server = pickChanged(change, SERVER)
  const isPerSession = ([name]: SettingEntry): boolean => spellings[name]?.syntax === 'uri'
  return [
    ...stepWithLines(
      'sql',
      'Check on the primary that a standby is connected, or every commit will hang',
      waitsForStandby && subject.platform !== 'rds' ? ['SELECT application_name, state FROM pg_stat_replication;'] : [],
      { until: ['streaming'] },
    ),
    ...changeServer(
      subject,
      server.filter((entry) => !isPerSession(entry)),
      'failover.candidates' in settings,
    ),
    ...server
      .filter(isPerSession)
      .map(([name, value]) =>
        manualStep(
          `In the options of the connection string in ${spellings[name]!.file}:${spellings[name]!.line}, set ${name} to ${value}, then reconnect.`,
        ),
      ),
    ...('standby.fsync' in settings
      ? [
          ...planEdits(subject, pickChanged(change, ['standby.fsync']), CONF).filter(({ line }) => line !== undefined),
          ...stepWithLines('sql', 'On each standby, run', ["ALTER SYSTEM SET fsync = 'on';", RELOAD], {
            on: 'replicas',
          }),
        ]
      : []),
    ...stepWithLines(
      'shell',
      'On each machine that ran without fsync, flush the earlier writes',
      'fsync' in settings || 'standby.fsync' in settings ? ['sync'] : [],
    ),
    ...planEdits(subject, pickChanged(change, ['target_session_attrs']), CONNECTION),
  ]
}

export const postgresqlAdviser: Adviser = {
  format: (name, value) => `${name}=${name === STANDBYS ? literal(value) : value}`,
  steps: planSteps,
  costs: {
    [STANDBYS]: 'lost availability: commits hang while no standby is connected, so run at least two standbys',
    synchronous_commit:
      'commits wait for the disk and any synchronous standby, and block while a required standby is down',
    fsync: 'commits wait for a disk flush',
    'standby.fsync': "synchronous commits wait for the standby's disk",
    full_page_writes: 'the WAL grows faster',
    target_session_attrs: 'lost availability: the primary serves all reads, which fail while it is down',
    'failover.candidates': 'lost availability: there is no automatic failover while a standby is unreachable too',
  },
}
