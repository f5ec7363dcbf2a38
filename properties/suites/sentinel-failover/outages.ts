/**
 * Redis's guarantees when a master restarts, loses its replicas, or has too few sentinels left. Source: Redis
 * documentation, "Redis replication", "Redis persistence" and "High availability with Redis Sentinel".
 */

import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { replicasNeeded } from '../../../models/sentinel-failover/configs.js'
import type { sentinelFailover } from '../../../models/sentinel-failover/index.js'
import { OLD_DATA, persistenceOf } from '../../../models/sentinel-failover/persistence.js'
import { always, sometimes } from '../../kinds/property.js'
import { causePhrase } from '../../oracles/phrases.js'

export type SentinelView = ViewOf<typeof sentinelFailover>
export type SentinelConfig = SentinelView['config']

const restarts = ({ faults: { crash = 0, restart = 0 } }: SentinelConfig): boolean => crash > 0 && restart > 0
export const liveSentinels = ({ sentinels, sentinelsDown = 0 }: SentinelConfig): number => sentinels - sentinelsDown
const votesNeeded = ({ sentinels, quorum }: SentinelConfig): number => Math.max(quorum, Math.floor(sentinels / 2) + 1)
export const canElect = (config: SentinelConfig): boolean => liveSentinels(config) >= votesNeeded(config)
/** Whether clients write directly to this instance. */
export const writesToInstance = ({ clients }: SentinelConfig, instance: string): boolean =>
  clients.some((requests) => requests.some(({ f, at }) => f === 'write' && at === instance))

const LOST_IN_RESTART = {
  off: 'without persistence a master restarts empty, and its replicas copy it (Redis documentation, "Safety of replication when master has persistence turned off")',
  snapshots:
    'a master restarts from its last snapshot, and loses all later writes (Redis documentation, "Redis persistence")',
  'buffered-aof':
    'a write is on disk before it is acknowledged only with appendfsync always (Redis documentation, "Redis persistence")',
  'synced-aof': undefined,
}

/** Explains why a restart may lose writes, if it can. */
export const lostInRestart = (config: SentinelConfig): string | undefined =>
  restarts(config) ? LOST_IN_RESTART[persistenceOf(config) ?? 'synced-aof'] : undefined

const hasOldData = ({ nodes }: SentinelView, i: number): boolean => nodes.redis[i]!.data.includes(OLD_DATA)

const dataSetSurvives = always<SentinelView>(
  'a restart does not wipe the data set',
  (view) => view.ids.redis.some((_, i) => hasOldData(view, i)),
  {
    only: ({ oldData }) => oldData === true,
    remedies: [{ appendonly: 'yes' }],
    refuted: (config) => (persistenceOf(config) === 'off' ? lostInRestart(config) : undefined),
    explain: ({ ids }, past) => [
      ...ids.redis.map((id, i) => {
        const step = past.since((view) => !hasOldData(view, i))
        return past.view(step - 1).isUp(id)
          ? `${id} replaced its data with a full copy of its empty master ${past.at(step)}.`
          : `${id} ${causePhrase(past, 'no-persistence', 'has neither snapshots nor an append-only file')}, and restarted empty ${past.at(step)}.`
      }),
      'No instance has the data set any more.',
    ],
  },
)

const refusesWritesAlone = always<SentinelView>(
  'a master without replicas refuses writes',
  ({ observers }) => observers.wroteAlone?.isEmpty() ?? true,
  {
    only: ({ maxLag }) => maxLag !== undefined,
    remedies: ({ maxLag }) => [{ minReplicas: 1, ...(maxLag === 0 ? { maxLag: 10 } : {}) }],
    refuted: (config) => {
      if (replicasNeeded(config) > 0) return undefined
      return writesToInstance(config, 'redis1') && config.timeouts > 0
        ? 'a master counts its replicas only if min-replicas-to-write and min-replicas-max-lag are both above 0'
        : null
    },
    explain: ({ observers }, past) =>
      `${observers.wroteAlone!.sort().join(' and ')} was in contact with no replica, and still accepted a write ` +
      `${past.at(past.since((view) => !view.observers.wroteAlone!.isEmpty()))}. ` +
      'If a replica is promoted meanwhile, all such writes are lost, however long the partition lasts.',
  },
)

/** A sentinel that cannot proceed even with the votes of all remaining sentinels. */
function findBlockedSentinel({ nodes, ids }: SentinelView): NodeId | undefined {
  const live = ids.sentinel.length
  return ids.sentinel.find((_, i) => {
    const { isDown, phase, agree, votes } = nodes.sentinel[i]!
    return isDown && (phase === 'watching' ? agree.size + 1 === live : phase === 'electing' && votes.size === live)
  })
}

const enoughSentinels = always<SentinelView>(
  'the remaining sentinels can authorize a failover',
  (view) => !findBlockedSentinel(view),
  {
    only: ({ sentinelsDown, noticesOutage = true }) => sentinelsDown !== undefined && noticesOutage,
    remedies: ({ sentinels }) => [{ quorum: Math.floor(sentinels / 2) + 1 }],
    limitation: 'a failover needs a majority of all sentinels, whatever the quorum',
    refuted: (config) => {
      if (canElect(config)) return undefined
      return config.timeouts >= liveSentinels(config)
        ? 'a failover needs the quorum and a majority of all sentinels, including those that are down'
        : null
    },
    explain: (view) =>
      `${findBlockedSentinel(view)} considers the master down and has the support of every live sentinel, ` +
      `${liveSentinels(view.config)} of ${view.config.sentinels}. A failover needs ${votesNeeded(view.config)}: ` +
      `the quorum of ${view.config.quorum}, and a majority of all.`,
  },
)

const resynchronises = sometimes<SentinelView>(
  'a replica copies a master that has restarted',
  ({ nodes: { redis } }) =>
    redis[0]!.role === 'master' && redis[0]!.lineage.id !== 'first' && redis[0]!.lineage.equals(redis[1]!.lineage),
  {
    title: 'a replica resynchronises from a restarted master',
    only: (config) => persistenceOf(config) !== undefined && restarts(config) && config.instances > 1,
  },
)

export const outages = [dataSetSurvives, refusesWritesAlone, enoughSentinels, resynchronises]
