/** Applying changes to Redis. The running server is changed first: a restart with `appendonly yes` and no AOF starts empty. */
import { planEdits } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  findScopeName,
  manualStep,
  mergeIntoResource,
  nestYaml,
  pickChanged,
  type SettingEntry,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import { isVersionAtLeast } from '../setting.js'
import type { AuditSubject } from '../subject.js'

const SERVER = [
  'appendonly',
  'appendfsync',
  'no-appendfsync-on-rewrite',
  'min-replicas-max-lag',
  'min-replicas-to-write',
]
const AOF_WRITTEN = [
  'aof_enabled:1',
  'aof_rewrite_in_progress:0',
  'aof_rewrite_scheduled:0',
  'aof_last_bgrewrite_status:ok',
]
const REFUSES_WRITES = 'lost availability: the master refuses writes (NOREPLICAS) while too few replicas are connected'

const directive = (name: string, { setup }: AuditSubject): string =>
  isVersionAtLeast(setup.version, '5.0') ? name : name.replace('replicas', 'slaves')

function persist(subject: AuditSubject, entries: readonly SettingEntry[]): AdviceStep[] {
  if (subject.platform === 'redis-operator')
    return mergeIntoResource(
      'RedisFailover',
      nestYaml(
        'redis.customConfig',
        entries.map(([name, value]) => `- "${name} ${value}"`),
      ),
    )
  if (Object.values(subject.setup.spellings).some(({ syntax }) => syntax === 'output'))
    return stepWithLines('redis', 'Save the change to the configuration file of each server', ['CONFIG REWRITE'], {
      on: 'all',
    })
  return [
    ...planEdits(subject, entries, {
      fallbackFile: 'redis.conf',
      files: /(^|\/)(?![^/]*sentinel)[^/]*\.conf$/,
      siblings: [...SERVER, 'save'],
      key: (name) => directive(name, subject),
      native: (key, value) => `${key} ${value}`,
      flag: (key, value) => [`--${key}`, String(value)],
    }),
    manualStep('Make the same edit for each replica. No restart is needed.'),
  ]
}

function changeServers(subject: AuditSubject, change: Change): AdviceStep[] {
  const entries = pickChanged(change, SERVER)
  if (entries.length === 0) return []
  const enablesAof = 'appendonly' in change.settings
  const check = entries.some(([name]) => name.startsWith('min-replicas')) ? ['INFO replication'] : []
  const warning = enablesAof ? 'Do not start by editing the file: a restart would then erase the data. ' : ''
  return [
    ...stepWithLines('redis', 'Check on the master that a replica is connected', check, { until: ['state=online'] }),
    ...stepWithLines(
      'redis',
      `${warning}On the running master and each replica, run`,
      entries.map(([name, value]) => `CONFIG SET ${directive(name, subject)} ${value}`),
      { on: 'all' },
    ),
    ...stepWithLines(
      'redis',
      'Wait until each server has written its append-only file',
      enablesAof ? ['INFO persistence'] : [],
      { on: 'all', until: AOF_WRITTEN },
    ),
    ...persist(subject, entries),
  ]
}

function changeSentinels(subject: AuditSubject, { settings: { sentinels, quorum } }: Change): AdviceStep[] {
  const name = findScopeName(subject, 'master')
  const master = name === undefined ? '<master>' : /^[\w.-]+$/.test(name) ? name : JSON.stringify(name)
  return [
    ...(sentinels === undefined
      ? []
      : [manualStep(`Run ${sentinels} sentinels on separate machines. Add them one at a time.`)]),
    ...stepWithLines(
      'redis',
      'On each sentinel, which rewrites its own file (update any template of that file too), run',
      quorum === undefined ? [] : [`SENTINEL SET ${master} quorum ${quorum}`],
      { on: 'sentinels' },
    ),
  ]
}

export const redisAdviser: Adviser = {
  format: (name, value, subject) => `${directive(name, subject)} ${value}`,
  steps: (subject, change) => [...changeServers(subject, change), ...changeSentinels(subject, change)],
  costs: {
    appendonly: 'the append-only file needs disk space, and writes fail while that disk is full',
    appendfsync: 'every write waits for a disk flush',
    'no-appendfsync-on-rewrite': 'writes can stall during a snapshot or rewrite',
    'min-replicas-to-write': REFUSES_WRITES,
    'min-replicas-max-lag': REFUSES_WRITES,
    quorum: 'fewer sentinels suffice to declare the master down, so needless failovers are more likely',
  },
}
