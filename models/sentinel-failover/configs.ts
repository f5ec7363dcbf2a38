/** Configurations of a Redis deployment with sentinels, and what a configuration consists of. */
import type { Fields } from '../../kernel/fields.js'
import type { Faults, NodeId } from '../../kernel/index.js'
import { idsOf, requestsFlaw, strangerAmong } from '../requests.js'
import { withOneClientLess } from '../simpler.js'

export type Request = { f: 'read'; at?: NodeId } | { f: 'write'; value: number; at?: NodeId }

export interface Config {
  /** `redis1` is the master at first, the others are its replicas. */
  instances: number
  sentinels: number
  /** How many sentinels must find the master down before one of them asks to be elected. */
  quorum: number
  /** `min-replicas-to-write`: a master that knows of fewer replicas which keep up refuses writes. */
  minReplicas: number
  /** `min-replicas-max-lag`. Timers have no duration, so all that matters is that 0 turns `minReplicas` off. */
  maxLag?: number
  /** So many of the sentinels are down for the whole run. They still count when a majority is needed. */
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
   * A database behind the masters, into which each puts what it was asked to write before it answers. `fenced`: every
   * write names the configuration epoch in which its master was promoted, and an older one than was seen is refused.
   */
  storage: 'none' | 'unfenced' | 'fenced'
  /** Requests that name an instance go there; clients whose requests name none ask a sentinel for the master. */
  clients: readonly (readonly Request[])[]
  faults: Faults
  /** How often timers may fire. */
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
/** A single sentinel has nobody to agree with: not advised, and enough where nothing depends on elections. */
const alone: Config = { ...asynchronous, sentinels: 1, quorum: 1 }
/** Both masters are asked to write. */
const storage: Config = {
  ...alone,
  storage: 'unfenced',
  clients: [
    [write(1, 'redis1'), write(3, 'redis1')],
    [write(2, 'redis2'), write(4, 'redis2')],
  ],
}
/** An instance loses power, and is back before any sentinel has noticed. */
export const quickRestart: Config = {
  ...alone,
  oldData: true,
  clients: [[write(1, 'redis1')]],
  faults: { crash: 1, restart: 1 },
  noticesOutage: false,
  giveUp: 0,
}

export const configs = {
  asynchronous: { ...asynchronous, faults: { crash: 1 } },
  /** Clients find the master through sentinels; a partition may leave some of them alone with the old one. */
  'isolated-master': {
    ...asynchronous,
    clients: [[{ f: 'write', value: 1 }, { f: 'write', value: 3 }, { f: 'read' }], [{ f: 'write', value: 2 }]],
    faults: { partition: 1 },
  },
  'min-replicas': { ...alone, minReplicas: 1, faults: { partition: 1 }, timeouts: 5 },
  'two-replicas': { ...alone, instances: 3, clients: [[write(1, 'redis1')], [read('redis2'), read('redis3')]] },
  /** Sentinels crash, and come back with what they had on disk. */
  'sentinel-crash': { ...asynchronous, clients: [], faults: { crash: 1, restart: 1 }, timeouts: 6 },
  'unfenced-storage': storage,
  'fenced-storage': { ...storage, storage: 'fenced' },
  'no-persistence': { ...quickRestart, appendonly: 'no', save: '' },
  /** The defaults of Redis. */
  snapshots: { ...quickRestart, appendonly: 'no', save: '3600 1 300 100 60 10000' },
  'aof-everysec': { ...quickRestart, appendonly: 'yes', appendfsync: 'everysec' },
  'aof-always': { ...quickRestart, appendonly: 'yes', appendfsync: 'always' },
  /** The quorum asks for all three sentinels, and one is down: the master is never replaced, even if it is cut off. */
  'quorum-of-all': { ...asynchronous, quorum: 3, sentinelsDown: 1, maxLag: 10, clients: [[write(1, 'redis1')]] },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  instances: { about: 'how many instances of Redis there are: a master and its replicas', least: 1, tried: 3 },
  sentinels: { about: 'how many sentinels watch them', least: 1, tried: 3 },
  quorum: {
    about: 'how many sentinels must find the master down before one asks to be elected; more than there are never do',
    setting: 'quorum',
    least: 1,
    tried: 3,
  },
  minReplicas: {
    about: 'a master that knows of fewer replicas which keep up refuses writes',
    setting: 'min-replicas-to-write',
    least: 0,
    tried: 2,
  },
  maxLag: {
    about: 'after how many seconds of silence a replica no longer counts; 0 turns min-replicas-to-write off',
    setting: 'min-replicas-max-lag',
    least: 0,
    tried: 1,
  },
  sentinelsDown: { about: 'how many of the sentinels are down for the whole run', least: 0, tried: 1 },
  noticesOutage: {
    about: 'whether an outage may last for down-after-milliseconds, so that sentinels notice it; default: true',
    values: [false, true],
  },
  appendonly: {
    about: 'whether writes go to an append-only file; without this, appendfsync and save, a restart loses nothing',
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
  oldData: { about: 'whether all instances start with data that was written long ago', values: [false, true] },
  storage: {
    about: 'a database behind the masters, and whether it refuses the writes of a master that was deposed',
    values: ['none', 'unfenced', 'fenced'],
  },
  clients: {
    about: 'the requests of each client; one whose requests name no instance asks a sentinel for the master',
    tried: [[[{ f: 'write', value: 1 }], [write(2, 'redis1'), read('redis1')]], [[write(1, 'redis1'), read('redis1')]]],
    flaw: requestsFlaw({ read: {}, write: { value: 1 } }),
  },
  faults: {
    about: 'how often each fault may happen',
    budgets: { crash: 1, restart: 1, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  timeouts: { about: 'how often timers may fire', least: 0, tried: 6 },
  giveUp: { about: 'how many operations clients may give up on', least: 0, tried: 2 },
}

export const conflict = ({ instances, clients, sentinels, sentinelsDown = 0 }: Config): string | undefined =>
  sentinelsDown >= sentinels
    ? `expected a sentinel that is up, got ${sentinelsDown} of ${sentinels} down`
    : strangerAmong(clients, idsOf('redis', instances))

/** A single sentinel, or one client less. */
export const simplerConfigs = (config: Config): Config[] => [
  ...(config.sentinels > 1 && !config.sentinelsDown && config.clients.length > 0
    ? [{ ...config, sentinels: 1, quorum: 1 }]
    : []),
  ...withOneClientLess(config),
]
