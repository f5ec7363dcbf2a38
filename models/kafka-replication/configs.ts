/** Configuration type and named configurations for Kafka replication. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'

export type Request =
  | { f: 'append'; value: number; at?: NodeId }
  /** With `toEnd`, the consumer requests the end offset and reads up to it; otherwise it polls once. */
  | { f: 'read'; toEnd?: boolean; at?: NodeId }
  | { f: 'send'; value: number }
  | { f: 'receive' }

export interface Config {
  /** The replication factor. */
  brokers: number
  minInsyncReplicas: number
  /** The acknowledgement that a producer waits for: none, the leader's, or that of the whole ISR. */
  acks: '0' | '1' | 'all'
  uncleanLeaderElection: boolean
  /**
   * Whether the controller tracks eligible leader replicas, and assumes that a crashed broker may have lost unflushed
   * records (KIP-966). This is the default for clusters created with Kafka 4.1 or later. If false, a broker that
   * restarts before its session expires stays in the ISR.
   */
  eligibleLeaderReplicas: boolean
  /** Whether records carry a producer id and sequence number. Applies to library access only. */
  idempotent: boolean
  /**
   * Maximum number of unacknowledged records per producer. The default is 5 in Kafka and 1 here. Above 1, a send
   * completes as soon as the record is in flight.
   */
  maxInFlight?: number
  /** With 0, a producer never resends a record. Otherwise, and by default, `timeouts` limits the retries. */
  retries?: number
  /** `sessions`: broker sessions can time out. `lagTimer`: leaders can remove lagging followers from the ISR. */
  sessions: boolean
  lagTimer: boolean
  /**
   * Whether followers learn the high watermark. Default: true. Without consumers it affects neither logs nor elections,
   * since followers truncate by epoch, so `false` saves states. Do not combine `false` with consumers or planted bugs.
   */
  sharesHighWatermark?: boolean
  /**
   * Whether a deposed leader fails the appends that wait for it. Default: false, they stay open. Neither kind is ever
   * acknowledged, so a search for lost records can prune these runs. The record may still be stored: do not check
   * histories.
   */
  failsWhenDeposed?: boolean
  /** `direct`: a client sends each operation to one broker. `library`: a client library retries it. */
  access: 'direct' | 'library'
  /** The operations of each client. */
  clients: readonly (readonly Request[])[]
  faults: Faults
  /** Timeout budget, shared by sessions, lag checks and retries. */
  timeouts: number
  /** Number of operations that clients may abandon. */
  giveUp: number
}

export const read: Request = { f: 'read' }
const readToEnd: Request = { f: 'read', toEnd: true }
export const append = (value: number): Request => ({ f: 'append', value })
export const produce = (value: number): Request => ({ f: 'send', value })
export const receive: Request = { f: 'receive' }

/** Pins a client's requests to one broker. */
export const at = (broker: NodeId, ...requests: readonly Request[]) =>
  requests.map((request) => ({ ...request, at: broker }))

/** Clients that use the first leader, then its successor. */
const clients = [
  [...at('broker1', append(1)), ...at('broker2', append(2))],
  [...at('broker1', append(3), read), ...at('broker2', append(4), read)],
]

/**
 * The documentation's recommended settings, in a new cluster. One broker (`min.insync.replicas` - 1) may lose unflushed
 * records.
 */
const durable: Config = {
  brokers: 3,
  minInsyncReplicas: 2,
  acks: 'all',
  uncleanLeaderElection: false,
  eligibleLeaderReplicas: true,
  idempotent: false,
  sessions: true,
  lagTimer: true,
  access: 'direct',
  clients,
  faults: { crash: 2, restart: 1, unsynced: 1 },
  timeouts: 3,
  giveUp: 1,
}

/** Replication factor 2, where an acknowledged record can easily exist on only one broker. */
const twoReplicas: Config = { ...durable, brokers: 2, minInsyncReplicas: 1, faults: { crash: 1 } }

/** Kafka before KIP-101, with two replicas. A broker that restarts quickly enough stays in the ISR. */
const kip101: Config = {
  ...durable,
  brokers: 2,
  minInsyncReplicas: 1,
  eligibleLeaderReplicas: false,
  lagTimer: false,
  clients: [at('broker1', append(1))],
  faults: { crash: 1, restart: 1 },
  timeouts: 1,
  giveUp: 0,
}

const retries: Config = {
  ...durable,
  access: 'library',
  clients: [
    [produce(1), produce(2)],
    [receive, receive, receive],
  ],
  faults: { crash: 1, restart: 1 },
  giveUp: 0,
}

/** As documented for `max.in.flight.requests.per.connection`, a record can overtake an earlier one's retry. */
const inFlight: Config = {
  ...retries,
  brokers: 2,
  minInsyncReplicas: 1,
  lagTimer: false,
  maxInFlight: 5,
  clients: [
    [produce(1), produce(2), produce(3)],
    [receive, receive],
  ],
  faults: {},
  timeouts: 4,
}

/** One broker crashes permanently and is fenced. The workload tries both possible leaders. */
export const withBrokerDown = (brokers: number) =>
  ({
    brokers,
    lagTimer: false,
    clients: idsOf('broker', brokers)
      .slice(0, 2)
      .map((broker, i) => at(broker, append(i + 1))),
    faults: { crash: 1 },
    timeouts: 1,
    giveUp: 0,
  }) satisfies Partial<Config>

export const configs = {
  durable,
  /** The same settings in a cluster created with Kafka 4.0 or earlier, even if later upgraded. */
  'without-elr': { ...durable, eligibleLeaderReplicas: false, clients: [at('broker1', append(1), append(2))] },
  calm: {
    ...durable,
    sessions: false,
    clients: [at('broker1', append(1), read, append(2)), at('broker1', read, append(3), read)],
    faults: {},
  },
  /** Consumers request the end offset and read up to it. One broker is deposed. */
  'end-offsets': {
    ...durable,
    clients: [
      [...at('broker1', append(1)), ...at('broker2', append(2))],
      [...at('broker1', append(3), readToEnd), ...at('broker2', readToEnd)],
    ],
    faults: {},
    timeouts: 1,
    giveUp: 0,
  },
  'acks-1': { ...twoReplicas, acks: '1' },
  'acks-0': { ...twoReplicas, acks: '0' },
  'min-isr-1': {
    ...twoReplicas,
    sessions: false,
    clients: [at('broker1', append(1), read, append(2), read)],
    faults: { crash: 1, restart: 1, unsynced: 1 },
    timeouts: 1,
    giveUp: 0,
  },
  'min-isr-3': { ...durable, ...withBrokerDown(3), minInsyncReplicas: 3 },
  'unclean-election': { ...twoReplicas, uncleanLeaderElection: true },
  retries,
  idempotent: { ...retries, idempotent: true },
  'several-in-flight': inFlight,
  'several-in-flight-idempotent': { ...inFlight, idempotent: true },
  'kip-101': kip101,
  'kip-101-power-loss': {
    ...kip101,
    clients: [[...at('broker1', append(1)), ...at('broker2', append(2), append(3), append(4))]],
    faults: { crash: 1, restart: 1, unsynced: 1 },
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  brokers: { about: 'the replication factor', setting: 'default.replication.factor', least: 1, tried: 3 },
  minInsyncReplicas: {
    about: 'reject writes with acks=all when fewer replicas are in sync',
    setting: 'min.insync.replicas',
    least: 1,
    tried: 3,
  },
  acks: {
    about: "what a producer waits for: nothing, the leader's log, or all in-sync replicas",
    setting: { name: 'acks', means: { '0': '0', '1': '1', all: 'all', '-1': 'all' } },
    values: ['0', '1', 'all'],
  },
  uncleanLeaderElection: {
    about: 'allow an out-of-sync replica to become leader',
    setting: 'unclean.leader.election.enable',
    values: [false, true],
  },
  eligibleLeaderReplicas: {
    about: 'track eligible leader replicas, the default for clusters created with Kafka 4.1 or later',
    setting: { name: 'eligible.leader.replicas.version', means: { '0': false, '1': true } },
    values: [false, true],
  },
  idempotent: {
    about: 'deduplicate producer retries at the leader (library access only)',
    setting: 'enable.idempotence',
    values: [false, true],
  },
  maxInFlight: {
    about: 'maximum number of unacknowledged records per producer (library access only)',
    setting: 'max.in.flight.requests.per.connection',
    least: 1,
    tried: 2,
  },
  retries: {
    about: 'with 0, a producer never resends a record (library access only)',
    setting: 'retries',
    least: 0,
    tried: 1,
  },
  sessions: { about: 'let broker sessions time out at the controller', values: [false, true] },
  lagTimer: { about: 'let leaders remove lagging followers from the ISR', values: [false, true] },
  sharesHighWatermark: {
    about: 'whether followers learn the high watermark; false saves states in workloads without consumers',
    tried: [true],
  },
  failsWhenDeposed: {
    about: 'whether a deposed leader fails waiting appends, which may still be stored; not for checks of histories',
    tried: [false],
  },
  access: {
    about: 'whether clients send each request to one broker (direct), or find the leader and retry (library)',
    values: ['direct', 'library'],
  },
  clients: {
    about: 'the requests of each client: append and read with direct access, send and receive with library access',
    tried: [
      [at('broker1', append(1), read), at('broker2', read, append(2), read)],
      [at('broker1', append(1), readToEnd), at('broker2', readToEnd)],
      [[produce(1)], [produce(2)], [receive, receive]],
    ],
    flaw: requestsValidator({ append: { value: 1 }, read: {}, send: { value: 1 }, receive: {} }),
  },
  faults: {
    about: 'fault budgets; unsynced is a crash that loses unflushed records',
    budgets: { crash: 2, restart: 2, unsynced: 2, partition: 1, heal: 1, pause: 1, resume: 1 },
  },
  timeouts: { about: 'timeout budget, shared by sessions, lag checks and retries', least: 0, tried: 4 },
  giveUp: { about: 'number of operations that clients may abandon', least: 0, tried: 2 },
}

/** Rejects operations that the access mode does not support, and references to unknown brokers. */
export function conflict({ brokers, access, clients }: Config): string | undefined {
  const known = access === 'direct' ? ['append', 'read'] : ['send', 'receive']
  const odd = clients.flat().find(({ f }) => !known.includes(f))
  return odd === undefined
    ? findUnknownNode(access === 'direct' ? clients : [], idsOf('broker', brokers))
    : `expected clients to ${known.join(' or ')} with access '${access}', got ${odd.f}`
}

/** Removes a broker, keeping at least two and at least `min.insync.replicas`. */
export function withFewerBrokers(config: Config): Config[] {
  const { brokers, minInsyncReplicas } = config
  return brokers > Math.max(2, minInsyncReplicas) ? [{ ...config, brokers: brokers - 1 }] : []
}
