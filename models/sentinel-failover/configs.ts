/** Configuration type and named configurations for Redis with Sentinel. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'
import { withOneClientLess } from '../shared/simpler.js'

export type Request = { f: 'read'; at?: NodeId } | { f: 'write'; value: number; at?: NodeId }

export interface Config {
  /** Number of Redis instances. `redis1` is the initial master, and the others are its replicas. */
  instances: number
  sentinels: number
  /** Number of sentinels that must consider the master down before one starts an election. */
  quorum: number
  /** `min-replicas-to-write`: a master with fewer good replicas rejects writes. */
  minReplicas: number
  /** `min-replicas-max-lag`. Timers have no duration, so all that matters is that 0 turns `minReplicas` off. */
  maxLag?: number
  /** Number of sentinels that are down for the whole run. They still count towards the size of a majority. */
  sentinelsDown?: number
  /** `false`: every outage is shorter than `down-after-milliseconds`, so no sentinel finds the master down. */
  noticesOutage?: boolean
  /** Persistence, as in redis.conf. Without any of these three, a restart loses nothing. */
  appendonly?: 'yes' | 'no'
  appendfsync?: 'always' | 'everysec' | 'no'
  save?: string
  /** Whether all instances start with data that was written long ago. */
  oldData?: boolean
  /**
   * An external database that a master writes to before it responds. `fenced`: each write carries the configuration
   * epoch of its master's promotion, and the database rejects epochs older than the highest seen.
   */
  storage: 'none' | 'unfenced' | 'fenced'
  /** The requests of each client. If they name no instance, the client discovers the master through a sentinel. */
  clients: readonly (readonly Request[])[]
  faults: Faults
  /** Timeout budget. */
  timeouts: number
  giveUp: number
}

export const replicasNeeded = ({ minReplicas, maxLag }: Config): number => (maxLag === 0 ? 0 : minReplicas)

const read = (at: NodeId): Request => ({ f: 'read', at })
export const write = (value: number, at: NodeId): Request => ({ f: 'write', value, at })

const asynchronous: Config = {
  instances: 2,
  sentinels: 3,
  quorum: 2,
  minReplicas: 0,
  storage: 'none',
  clients: [
    [write(1, 'redis1'), read('redis2')],
    [read('redis1'), read('redis2')],
  ],
  faults: {},
  timeouts: 4,
  giveUp: 1,
}
/** A single sentinel: not recommended in production, but sufficient where elections do not matter. */
const oneSentinel: Config = { ...asynchronous, sentinels: 1, quorum: 1 }
/** Both masters receive writes. */
const storage: Config = {
  ...oneSentinel,
  storage: 'unfenced',
  clients: [
    [write(1, 'redis1'), write(3, 'redis1')],
    [write(2, 'redis2'), write(4, 'redis2')],
  ],
}
/** An instance loses power and restarts before any sentinel notices. */
export const quickRestart: Config = {
  ...oneSentinel,
  oldData: true,
  clients: [[write(1, 'redis1')]],
  faults: { crash: 1, restart: 1 },
  noticesOutage: false,
  giveUp: 0,
}

export const configs = {
  asynchronous: { ...asynchronous, faults: { crash: 1 } },
  /** Clients discover the master through sentinels; a partition may isolate some of them with the old master. */
  'isolated-master': {
    ...asynchronous,
    clients: [[{ f: 'write', value: 1 }, { f: 'write', value: 3 }, { f: 'read' }], [{ f: 'write', value: 2 }]],
    faults: { partition: 1 },
  },
  'min-replicas': { ...oneSentinel, minReplicas: 1, faults: { partition: 1 }, timeouts: 5 },
  'two-replicas': { ...oneSentinel, instances: 3, clients: [[write(1, 'redis1')], [read('redis2'), read('redis3')]] },
  /** Sentinels crash and restart from their durable state. */
  'sentinel-crash': { ...asynchronous, clients: [], faults: { crash: 1, restart: 1 }, timeouts: 6 },
  'unfenced-storage': storage,
  'fenced-storage': { ...storage, storage: 'fenced' },
  'no-persistence': { ...quickRestart, appendonly: 'no', save: '' },
  /** The defaults of Redis. */
  snapshots: { ...quickRestart, appendonly: 'no', save: '3600 1 300 100 60 10000' },
  'aof-everysec': { ...quickRestart, appendonly: 'yes', appendfsync: 'everysec' },
  'aof-always': { ...quickRestart, appendonly: 'yes', appendfsync: 'always' },
  /** The quorum requires all three sentinels, and one is down, so even an isolated master is never replaced. */
  'quorum-of-all': { ...asynchronous, quorum: 3, sentinelsDown: 1, maxLag: 10, clients: [[write(1, 'redis1')]] },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  instances: { about: 'number of Redis instances: one master and its replicas', least: 1, tried: 3 },
  sentinels: { about: 'number of sentinels', least: 1, tried: 3 },
  quorum: {
    about:
      'number of sentinels that must agree the master is down before an election; a value above the sentinel count is never reached',
    setting: 'quorum',
    least: 1,
    tried: 3,
  },
  minReplicas: {
    about: 'reject writes when fewer replicas are connected and up to date',
    setting: 'min-replicas-to-write',
    least: 0,
    tried: 2,
  },
  maxLag: {
    about: 'seconds of silence after which a replica no longer counts; 0 disables min-replicas-to-write',
    setting: 'min-replicas-max-lag',
    least: 0,
    tried: 1,
  },
  sentinelsDown: { about: 'number of sentinels that are down for the whole run', least: 0, tried: 1 },
  noticesOutage: {
    about: 'whether an outage can exceed down-after-milliseconds, so that sentinels detect it; default: true',
    values: [false, true],
  },
  appendonly: {
    about: 'log writes to an append-only file; if this, appendfsync and save are all unset, a restart loses nothing',
    setting: 'appendonly',
    values: ['no', 'yes'],
  },
  appendfsync: {
    about: 'when the append-only file is synced to disk',
    setting: 'appendfsync',
    values: ['always', 'everysec', 'no'],
  },
  save: {
    about: 'when snapshots are taken; empty: never',
    setting: 'save',
    flaw: (save) =>
      /^(\d+ \d+( \d+ \d+)*)?$/.test(save) ? undefined : `empty, or pairs such as "3600 1", got "${save}"`,
  },
  oldData: { about: 'start all instances with previously written data', values: [false, true] },
  storage: {
    about: 'an external database behind the masters, and whether it fences writes from a deposed master',
    values: ['none', 'unfenced', 'fenced'],
  },
  clients: {
    about: 'the requests of each client; a client that names no instance discovers the master through a sentinel',
    tried: [[[{ f: 'write', value: 1 }], [write(2, 'redis1'), read('redis1')]], [[write(1, 'redis1'), read('redis1')]]],
    flaw: requestsValidator({ read: {}, write: { value: 1 } }),
  },
  faults: {
    about: 'fault budgets',
    budgets: { crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  timeouts: { about: 'timeout budget', least: 0, tried: 6 },
  giveUp: { about: 'number of operations that clients may abandon', least: 0, tried: 2 },
}

export const conflict = ({ instances, clients, sentinels, sentinelsDown = 0 }: Config): string | undefined =>
  sentinelsDown >= sentinels
    ? `expected a sentinel that is up, got ${sentinelsDown} of ${sentinels} down`
    : findUnknownNode(clients, idsOf('redis', instances))

/** Shrinks to a single sentinel, or drops a client. */
export const simplerConfigs = (config: Config): Config[] => [
  ...(config.sentinels > 1 && !config.sentinelsDown && config.clients.length > 0
    ? [{ ...config, sentinels: 1, quorum: 1 }]
    : []),
  ...withOneClientLess(config),
]
