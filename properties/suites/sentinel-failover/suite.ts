/**
 * Sentinel failover: the guarantees of elections and epochs, and the limits of asynchronous replication. Source: Redis
 * documentation, "High availability with Redis Sentinel", sections "Consistency properties of Sentinel under
 * partitions" and "Sentinel states persistence".
 */
import type { ConsistencyLevel } from '../../../checkers/index.js'
import type { NodeId } from '../../../kernel/index.js'
import { replicasNeeded } from '../../../models/sentinel-failover/configs.js'
import * as model from '../../../models/sentinel-failover/index.js'
import { type Redis, sentinelFailover, write } from '../../../models/sentinel-failover/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import type { Pinned } from '../../oracles/lattices/pinned.js'
import { sessionsUntested, violatedByLag } from '../../oracles/sessions-tested.js'
import {
  canElect,
  lostInRestart,
  outages,
  type SentinelConfig,
  type SentinelView,
  writesToInstance,
} from './outages.js'

const ASYNCHRONOUS =
  'replication is asynchronous; a master would have to wait for a majority before it responds, as in raft'

/** Whether enough sentinels may suspect the master, correctly or not, to promote a replica. */
const failsOver = (config: SentinelConfig): boolean =>
  config.instances > 1 && config.noticesOutage !== false && canElect(config) && config.quorum <= config.timeouts
const writes = ({ clients }: SentinelConfig): boolean =>
  clients.some((requests) => requests.some(({ f }) => f === 'write'))
const asksSentinels = ({ clients }: SentinelConfig): boolean =>
  clients.some((requests) => requests.length > 0 && requests.every(({ at }) => at === undefined))
const hasStorage = ({ storage }: SentinelConfig): boolean => storage !== 'none'
/** Whether clients write to both the old and the new master. */
const bothWrite = (config: SentinelConfig): boolean =>
  writesToInstance(config, 'redis1') && writesToInstance(config, 'redis2')

const electionSafety = always<SentinelView>(
  'one sentinel is elected per epoch',
  ({ observers }) => observers.leaders.every((elected) => elected.size === 1),
  {
    title: 'at most one sentinel is elected per epoch',
    explain: ({ observers }) =>
      [...observers.leaders]
        .filter(([, elected]) => elected.size > 1)
        .map(([epoch, elected]) => `${[...elected].sort().join(' and ')} were both elected in epoch ${epoch}.`),
  },
)

const mastersByEpoch = (view: SentinelView): Map<number, Set<NodeId>> => {
  const masters = new Map<number, Set<NodeId>>()
  for (const { configuration } of view.nodes.sentinel)
    masters.set(configuration.epoch, (masters.get(configuration.epoch) ?? new Set()).add(configuration.master))
  return masters
}

const oneMaster = always<SentinelView>(
  'a configuration epoch names one master',
  (view) => [...mastersByEpoch(view).values()].every((masters) => masters.size === 1),
  {
    title: 'sentinels in one configuration epoch agree on the master',
    explain: (view) =>
      [...mastersByEpoch(view)]
        .filter(([, masters]) => masters.size > 1)
        .map(
          ([epoch, masters]) => `Sentinels name both ${[...masters].sort().join(' and ')} as master of epoch ${epoch}.`,
        ),
  },
)

const forbidTransition = (name: string, what: string, title: string) => {
  const found = ({ observers }: SentinelView) =>
    [...observers.misdeeds].filter((description) => description.startsWith(what)).sort()
  return always<SentinelView>(name, none(found), {
    title,
    explain: (view) => found(view).map((description) => description.slice(what.length + 2)),
  })
}
const epochMonotonic = forbidTransition(
  "a sentinel's configuration never goes back to an older epoch",
  'epoch',
  "a sentinel's configuration epoch never decreases",
)
const bestOffset = forbidTransition(
  'the replica that has processed most is promoted',
  'choice',
  'the replica with the highest replication offset is promoted',
)

/** The master of the newest epoch, even if it is down. */
function newestMaster({ nodes, ids }: SentinelView): { id: NodeId; master: Redis } | undefined {
  let newest: { id: NodeId; master: Redis } | undefined
  for (const [i, master] of nodes.redis.entries())
    if (master.role === 'master' && master.epoch >= (newest?.master.epoch ?? 0)) newest = { id: ids.redis[i]!, master }
  return newest
}

const lostWrites = (view: SentinelView) => {
  if (view.observers.acknowledged.isEmpty()) return []
  const newest = newestMaster(view)
  if (newest === undefined) return []
  return [...view.observers.acknowledged]
    .filter(([op]) => !newest.master.data.some((command) => command.op === op))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { by, value }]) => ({ by, value, ...newest }))
}

const nothingLost = always<SentinelView>('no acknowledged write is lost', none(lostWrites), {
  only: writes,
  remedies: ({ appendonly, save, appendfsync }) =>
    (appendonly ?? save ?? appendfsync) === undefined ? [] : [{ appendonly: 'yes', appendfsync: 'always' }],
  limitation: ASYNCHRONOUS,
  refuted: (config) => {
    const minReplicas = replicasNeeded(config)
    const inRestart = lostInRestart(config)
    if ((!failsOver(config) && inRestart === undefined) || minReplicas >= config.instances) return undefined
    if (!writesToInstance(config, 'redis1') && !asksSentinels(config)) return null
    if (inRestart !== undefined) return inRestart
    return minReplicas > 0
      ? 'recently connected replicas still count, so an isolated master accepts writes for up to min-replicas-max-lag'
      : 'the master responds before any replica has the write, and a replica without it is promoted'
  },
  explain: (view) =>
    lostWrites(view).map(({ by, value, id, master }) =>
      by === id
        ? `${by} had acknowledged ${value} before it was on disk, and restarted without it. It is still the master, so its replicas will drop the write too.`
        : `${by} had acknowledged ${value}; ${id}, the master of epoch ${master.epoch}, ${lostInRestart(view.config) ? 'does not have' : 'never received'} it.`,
    ),
})

const masters = ({ nodes, ids, isUp }: SentinelView) =>
  ids.redis.filter((id, i) => nodes.redis[i]!.role === 'master' && isUp(id))

const onlyMaster = always<SentinelView>('one master at a time accepts writes', (view) => masters(view).length < 2, {
  title: 'at most one master accepts writes',
  limitation: 'sentinels cannot stop a master that they cannot reach',
  refuted: (config) =>
    failsOver(config) ? 'an unreachable old master does not learn that a replica was promoted' : undefined,
  explain: (view) => `${masters(view).join(' and ')} both believe they are the master.`,
})

/** A write that storage accepted from a master after one from a newer master. */
const findStaleWrite = ({ nodes }: SentinelView) => {
  const rows = nodes.storage[0]?.rows.toArray() ?? []
  for (const [i, row] of rows.entries()) {
    const newer = rows.slice(0, i).find(({ epoch }) => epoch > row.epoch)
    if (newer !== undefined) return { row, newer }
  }
  return undefined
}

const fenced = always<SentinelView>(
  'storage takes no write of a master after one of a newer master',
  none(findStaleWrite),
  {
    title: 'storage rejects writes from a deposed master',
    only: hasStorage,
    remedies: [{ storage: 'fenced' }],
    refuted: (config) => {
      if (config.storage === 'fenced' || !failsOver(config)) return undefined
      return bothWrite(config) && config.minReplicas === 0
        ? 'storage cannot tell which of two masters was deposed'
        : null
    },
    explain: (view) => {
      const { row, newer } = findStaleWrite(view)!
      return `The master of epoch ${row.epoch} wrote ${row.value} over ${newer.value}, which the master of epoch ${newer.epoch} had written.`
    },
  },
)

const unsavedWrites = ({ nodes, observers }: SentinelView) =>
  [...observers.acknowledged].filter(([op]) => !nodes.storage[0]!.rows.some((row) => row.op === op))

const stored = always<SentinelView>('storage has every acknowledged write', none(unsavedWrites), {
  only: hasStorage,
  explain: (view) =>
    unsavedWrites(view).map(([, { by, value }]) => `${by} acknowledged ${value}, but storage does not have it.`),
})

const isPrefix = (data: Redis['data'], of: Redis['data']) => data.size <= of.size && data.equals(of.take(data.size))

/** A replica whose data is not a prefix of the data of the master whose history it follows. */
const findDivergedReplica = ({ nodes, ids }: SentinelView) => {
  for (const [i, replica] of nodes.redis.entries()) {
    if (replica.role !== 'replica') continue
    const master = nodes.redis.find(({ role, lineage }) => role === 'master' && lineage.id === replica.lineage.id)
    if (master && !isPrefix(replica.data, master.data)) return ids.redis[i]!
  }
  return undefined
}

const prefix = always<SentinelView>("a replica's data is a prefix of its master's", none(findDivergedReplica), {
  explain: (view) => `${findDivergedReplica(view)} has writes that its master does not have.`,
})

const sentinelsAgree = finallyHolds<SentinelView>(
  'live sentinels name the same master',
  ({ nodes, ids, isUp }) =>
    new Set(nodes.sentinel.filter((_, i) => isUp(ids.sentinel[i]!)).map(({ configuration }) => configuration.master))
      .size <= 1,
  { title: 'live sentinels eventually agree on the master' },
)

const STALE_REPLICA = 'a replica that lacks an acknowledged write serves a read, or is promoted'

/** Applies only to clients that read from a named instance. Other clients discover theirs through the sentinels. */
function levelsOf(config: SentinelConfig): Pinned<ConsistencyLevel> | null | undefined {
  const { clients } = config
  if (!clients.some((requests) => requests.some(({ f, at }) => f === 'read' && at !== undefined))) return undefined
  // No client has written the old data, so a history cannot explain a read of it.
  if (config.oldData) return undefined
  if (lostInRestart(config) !== undefined) return null
  const isAlone = clients.every((requests) => requests.every(({ at }) => at === 'redis1'))
  if (isAlone && !failsOver(config) && !hasStorage(config)) return { strongest: ['linearizable'] }
  const broken = writesToInstance(config, 'redis1') && !hasStorage(config) ? violatedByLag(clients) : []
  return { strongest: sessionsUntested(clients), broken, because: STALE_REPLICA }
}

const ONE_WRITE_EACH = [[write(1, 'redis1')], [write(2, 'redis2')]]

export const sentinelFailoverSuite = catalogueSuite(
  sentinelFailover,
  [
    electionSafety,
    oneMaster,
    epochMonotonic,
    bestOffset,
    nothingLost,
    onlyMaster,
    fenced,
    stored,
    prefix,
    sentinelsAgree,
    ...outages,
    ...consistencyLattice<SentinelView>(levelsOf, { limitation: ASYNCHRONOUS }),
    sometimes(
      'sentinels agree that the master is down',
      ({ nodes }) => nodes.sentinel.some(({ phase }) => phase === 'electing'),
      { only: (config) => config.sentinels > 1 && failsOver(config) },
    ),
    sometimes(
      'a replica is promoted',
      ({ nodes }) => nodes.redis.some(({ role, epoch }) => role === 'master' && epoch > 0),
      { only: failsOver },
    ),
    sometimes(
      'the old master becomes a replica',
      ({ nodes }) => nodes.redis[0]!.role === 'replica' && nodes.redis[0]!.epoch > 0,
      { only: failsOver },
    ),
    sometimes(
      'two sentinels stand for election',
      ({ nodes }) => nodes.sentinel.filter(({ phase }) => phase === 'electing').length > 1,
      {
        title: 'two sentinels are candidates at the same time',
        only: (config) => config.sentinels > 1 && config.timeouts > 1 && failsOver(config),
      },
    ),
    sometimes(
      'a master refuses a write, for it knows of too few replicas',
      ({ history, nodes }) =>
        history.some(({ type, f, process }) => type === 'fail' && f === 'write' && process === 0) &&
        nodes.redis[0]!.role === 'master',
      {
        title: 'a master with too few replicas rejects a write',
        only: ({ minReplicas, maxLag, timeouts, clients }) =>
          minReplicas > 0 &&
          maxLag !== 0 &&
          timeouts > 0 &&
          clients[0]?.[0]?.f === 'write' &&
          clients[0][0].at === 'redis1',
      },
    ),
    sometimes(
      'a deposed master is fenced off',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'fencedOff'),
      { only: (config) => config.storage === 'fenced' && failsOver(config) && bothWrite(config) },
    ),
  ],
  {
    summary:
      'Redis with sentinels: elections by epoch, lost acknowledged writes, two masters at once, and a fencing token that makes them harmless; a master that restarts empty and wipes its replicas',
    exhaustive: {
      'two-replicas': { without: [onlyMaster.name] },
      elections: { config: 'sentinel-crash', faults: { crash: 0, restart: 0, timeout: 2 }, without: [onlyMaster.name] },
      'fenced-one-write-each': {
        config: 'fenced-storage',
        fields: { clients: ONE_WRITE_EACH },
        without: [onlyMaster.name, nothingLost.name],
      },
      'unfenced-storage': { without: [onlyMaster.name, nothingLost.name] },
      'no-persistence': { without: [nothingLost.name] },
      'aof-always': {},
    },
    variants: [
      {
        variant: model.votesForAll,
        caughtBy: electionSafety.name,
        config: 'sentinel-crash',
        about: 'a sentinel votes for every candidate in an epoch',
        fix: 'vote once per epoch, and save the vote before answering',
        exhaustive: { elections: { faults: { crash: 0, restart: 0, timeout: 2 } } },
      },
      {
        variant: model.picksFirst,
        caughtBy: bestOffset.name,
        config: 'two-replicas',
        about: 'the first replica is promoted, instead of the one with the largest offset',
        fix: 'promote the replica with the largest replication offset',
        exhaustive: { 'two-replicas': {} },
      },
      {
        variant: model.continuesAnyHistory,
        caughtBy: prefix.name,
        config: 'unfenced-storage',
        about:
          "the old master resumes replication from its own offset, although its history has diverged from the new master's",
        fix: 'compare replication ids as well as offsets, and resynchronise in full if histories differ',
        exhaustive: { 'unfenced-storage': {} },
      },
      {
        variant: model.ignoresToken,
        caughtBy: fenced.name,
        config: 'fenced-storage',
        about: 'storage receives the epoch with each write, but never checks it',
        fix: 'refuse a write whose epoch is lower than the highest seen',
        exhaustive: { 'fenced-storage': {} },
      },
    ],
  },
)
