/** Applying changes to Cassandra: schema first, then nodes, then drivers. */
import { planEdits } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  findScopeName,
  manualStep,
  mergeIntoResource,
  nestSettings,
  pickChanged,
  quoteQualifiedName,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject } from '../subject.js'

const NEEDS_QUORUM = 'lost availability: requests fail unless a majority of the local replicas is up'

const identifier = (name: string | undefined, placeholder: string): string =>
  name === undefined ? placeholder : quoteQualifiedName(name, '"', /^[a-z][a-z\d_]*$/)

/** Keeps the strategy and every data center: one that is left out of the map would lose its replicas. */
function formatReplication(current: string, count: number): string {
  if (!current.includes(':')) return `{'class': '<current class>', 'replication_factor': ${count}}`
  const centers = current.split(', ').map((center) => center.split(': '))
  return `{'class': 'NetworkTopologyStrategy', ${centers.map(([name, copies]) => `'${name}': ${Math.max(count, Number(copies))}`).join(', ')}}`
}

function changeSchema(subject: AuditSubject, change: Change): AdviceStep[] {
  const path = findScopeName(subject, 'table')?.split('.') ?? []
  const keyspace = identifier(findScopeName(subject, 'keyspace') ?? path.at(-2), '<keyspace>')
  const table = `${keyspace}.${identifier(path.at(-1), '<table>')}`
  const { replication, durable_writes, only_purge_repaired_tombstones } = change.settings
  const steps = stepWithLines('cql', 'In cqlsh, run', [
    ...(durable_writes ? [`ALTER KEYSPACE ${keyspace} WITH durable_writes = true;`] : []),
    ...pickChanged(change, ['gc_grace_seconds', 'read_repair']).map(
      ([name, value]) => `ALTER TABLE ${table} WITH ${name} = ${typeof value === 'string' ? `'${value}'` : value};`,
    ),
  ])
  if (only_purge_repaired_tombstones)
    steps.push(
      ...stepWithLines('cql', 'This replaces all compaction options, so copy the current ones from DESCRIBE TABLE', [
        `ALTER TABLE ${table} WITH compaction = {<current options>, 'only_purge_repaired_tombstones': 'true'};`,
      ]),
      manualStep('Schedule regular incremental repairs.'),
    )
  if (replication !== undefined)
    steps.push(
      ...stepWithLines(
        'cql',
        `With at least ${replication} nodes per data center, add replicas. Reads below ALL can miss data until the next step ends`,
        [
          `ALTER KEYSPACE ${keyspace} WITH replication = ${formatReplication(String(subject.setup.values.replication), Number(replication))};`,
        ],
      ),
      ...stepWithLines('shell', 'On each node in turn, fill the new replicas', ['nodetool repair --full'], {
        on: 'all',
      }),
    )
  return steps
}

function changeNodes(subject: AuditSubject, change: Change): AdviceStep[] {
  const entries = pickChanged(change, ['commitlog_sync'])
  if (entries.length === 0) return []
  if (!isVersionAtLeast(subject.setup.version, '4.0')) entries.push(['commitlog_sync_batch_window_in_ms', 2])
  if (subject.platform === 'cass-operator')
    return mergeIntoResource(
      'CassandraDatacenter',
      nestSettings('config.cassandra-yaml', entries),
      ', without a commitlog_sync_period',
    )
  return [
    ...planEdits(subject, entries, {
      fallbackFile: 'cassandra.yaml',
      files: /cassandra\.yaml$/,
      siblings: ['commitlog_sync'],
      native: (key, value) => `${key}: ${value}`,
    }),
    manualStep(
      'Remove commitlog_sync_period (or commitlog_sync_period_in_ms): in batch mode a node does not start with it.',
    ),
    manualStep('Make the same edits on each node, and restart them one at a time after nodetool drain.'),
  ]
}

/** The driver has one default for reads and writes, so a change of only one of them needs a profile. */
function changeDriver({ setup }: AuditSubject, change: Change): AdviceStep[] {
  const entries = pickChanged(change, ['consistency.write', 'consistency.read'])
  if (entries.length === 0) return []
  const [name, level] = entries[0]!
  const source = setup.spellings[name]
  const current = source === undefined ? '' : ` (now set in ${source.file}:${source.line})`
  const operations = entries.length === 2 ? 'reads and writes' : `${name.split('.')[1]}s`
  const [profile, usage] =
    entries.length === 2 ? ['', 'set'] : [`profiles.${operations}.`, 'execute them with this profile']
  return stepWithLines(
    'edit',
    `Use ${level} for ${operations}${current}. With the Java driver's application.conf, ${usage}`,
    [`datastax-java-driver.${profile}basic.request.consistency = ${level}`],
  )
}

export const cassandraAdviser: Adviser = {
  steps: (subject, change) => [
    ...changeSchema(subject, change),
    ...changeNodes(subject, change),
    ...changeDriver(subject, change),
  ],
  costs: {
    replication: 'every replica takes disk space',
    'consistency.write': NEEDS_QUORUM,
    'consistency.read': NEEDS_QUORUM,
    commitlog_sync: 'every write waits for a disk flush',
    durable_writes: 'every write also goes to the commit log',
    read_repair: 'a read that finds a stale replica waits for its repair',
    gc_grace_seconds: 'tombstones stay longer and slow down reads',
    only_purge_repaired_tombstones: 'without repairs, tombstones accumulate until reads fail',
  },
}
