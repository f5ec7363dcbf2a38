/**
 * Kafka's replication of one partition: followers fetch from the leader, a record is committed once all in-sync
 * replicas (the ISR) have it, and a controller decides the ISR and the leader.
 *
 * Source: Apache Kafka documentation, "Replication" and "Eligible Leader Replicas"; KIP-101 and KIP-279 (truncation by
 * leader epoch), KIP-320 (epochs in fetches), KIP-497 (AlterPartition), KIP-841 and KIP-903 (ISR eligibility), KIP-966
 * (eligible leader replicas), KIP-98 (idempotent producers). The model is Kafka 4 with KRaft; `eligibleLeaderReplicas:
 * false` and the variants reproduce earlier versions.
 * Faithful: pull replication, where a fetch acknowledges everything before its offset; followers learn the high
 * watermark one response late; only the controller changes the ISR, at the current leader's request, and the leader
 * meanwhile waits for the larger of the two sets (maximal ISR); elections from the ISR in replica order; brokers
 * acknowledge unflushed records; every fetch checks for divergence by epoch (since Kafka 2.7; earlier through
 * OffsetsForLeaderEpoch); the order of client retries with several records in flight.
 * For omissions and differences from the source, see `faultline list kafka-replication --verbose`.
 * Assumes: reliable FIFO connections; messages sent before a crash still arrive; a parked fetch never times out; the
 * high watermark checkpoint is as recent as the log. A power loss (`unsynced`) discards everything that a broker wrote
 * since it started: the worst case, because Kafka leaves flushing to the operating system.
 */

import type { NodeId } from '../../kernel/index.js'
import { idsOf } from '../shared/requests.js'
import { append, begin, consume, consumed, produce, produced, read, redirected, refused, retry } from './clients.js'
import { type Config, configs, conflict, fields, type Request, withFewerBrokers } from './configs.js'
import { alterPartition, beginControlling, heartbeat, register, sessionTimeout } from './controller.js'
import { beginReplicating, diverging, fetched, leaderAndIsrChanged, recover } from './follower.js'
import { fetchRequested, lagTimeout, notAltered } from './leader.js'
import { hasRecord } from './log.js'
import { acknowledged, consumption } from './observers.js'
import * as ofProducer from './producer.js'
import { Client, Producer, protocol, type Rules, role } from './state.js'

const controller = role({
  reliable: true,
  init: beginControlling,
  receive: { alterPartition, register, heartbeat },
  timeout: { session: sessionTimeout },
})

const broker = role({
  init: beginReplicating,
  durable: ['log', 'highWatermark', 'registration'],
  buffered: true,
  invoke: { append, read },
  receive: {
    leaderAndIsr: leaderAndIsrChanged,
    notAltered,
    fetch: fetchRequested,
    fetched,
    diverging,
    produce,
    consume,
  },
  timeout: { lag: lagTimeout },
  recover,
})

const library = role({
  reliable: true,
  init: () => Client(),
  invoke: { send: begin, receive: begin },
  receive: { produced, consumed, notLeader: redirected, notEnoughReplicas: refused },
  timeout: { retry },
})

const producer = role({
  reliable: true,
  init: () => Producer(),
  invoke: { send: ofProducer.enqueueRecord },
  receive: {
    produced: ofProducer.produced,
    notLeader: ofProducer.refused,
    notEnoughReplicas: ofProducer.refused,
    outOfOrder: ofProducer.refused,
  },
  timeout: { retry: ofProducer.retry },
})

/** Indices of the clients that need each library role. With several records in flight, sends use `producer`. */
function librariesOf({ access, clients, maxInFlight = 1 }: Config): Record<'library' | 'producer', number[]> {
  const all = access === 'library' ? [...clients.keys()] : []
  if (maxInFlight === 1) return { library: all, producer: [] }
  const clientsThatInvoke = (name: Request['f']) => all.filter((i) => clients[i]!.some(({ f }) => f === name))
  return { library: clientsThatInvoke('receive'), producer: clientsThatInvoke('send') }
}

/** Routes each client's requests to its library nodes. */
function viaLibraries(config: Config): (Request & { at: NodeId })[][] {
  const { library, producer } = librariesOf(config)
  const idOf = (role: string, clients: readonly number[], i: number) => idsOf(role, clients.length)[clients.indexOf(i)]!
  return config.clients.map((requests, i) =>
    requests.map((request) => {
      const isSent = request.f === 'send' && producer.length > 0
      return { ...request, at: isSent ? idOf('producer', producer, i) : idOf('library', library, i) }
    }),
  )
}

/** The replication rules as Kafka implements them. */
const rules: Rules = {
  truncation: 'leader epoch',
  mustHave: (isr, pendingIsr) => (pendingIsr === null ? isr : isr.union(pendingIsr)),
  highWatermark: (leaderEnd, followerEnds) => Math.min(leaderEnd, ...followerEnds),
  mayAdvance: (inSync, minInsyncReplicas) => inSync >= minInsyncReplicas,
  isCaughtUp: (followerEnd, highWatermark, epochStart) => followerEnd >= highWatermark && followerEnd >= epochStart,
  readableEnd: ({ highWatermark }) => highWatermark,
  isRepeated: ({ log }, op) => hasRecord(log, op),
  isNext: ({ log }, previous) => previous === null || hasRecord(log, previous),
  isCurrent: ({ leader, leaderEpoch, partitionEpoch }, from, request) =>
    leader === from && leaderEpoch === request.epoch && partitionEpoch === request.partitionEpoch,
  isSameLife: (current, seen) => current === seen,
  afterUncleanRestart: (isr, broker) => isr.delete(broker),
  nextEpoch: (leaderEpoch) => leaderEpoch + 1,
}

export const kafkaReplication = protocol({
  name: 'kafka-replication',
  source:
    'Apache Kafka documentation, "Replication"; KIP-101, KIP-279, KIP-320, KIP-497, KIP-903 and KIP-966 ' +
    '(cwiki.apache.org/confluence/display/KAFKA)',
  roles: { controller, broker, library, producer },
  rules,
  cluster: (config) => {
    const { library, producer } = librariesOf(config)
    return { controller: 1, broker: config.brokers, library: library.length, producer: producer.length }
  },
  configs,
  fields,
  conflict,
  network: { order: 'fifo' },
  workload: (config) => (config.access === 'direct' ? config.clients : viaLibraries(config)),
  // A real broker repeats a request after a broken connection. Here only clients retry, so links between brokers must
  // lose nothing.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ timeouts, giveUp }) => ({ timeout: timeouts, giveUp }),
  observers: { acknowledged, consumed: consumption },
  simpler: { configs: withFewerBrokers, operations: 'independent', listedOnly: true },
})
