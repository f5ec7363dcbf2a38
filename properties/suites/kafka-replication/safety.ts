/**
 * Safety properties of a Kafka partition. Source: Apache Kafka documentation, "Replication" (a committed record is not
 * lost while one in-sync replica is alive; consumers see only committed records), and KIP-101 for the logs.
 */

import type { Map } from 'immutable'
import type { NodeId, OpId, ViewOf } from '../../../kernel/index.js'
import type {
  Acknowledged,
  Broker,
  Consumed,
  kafkaReplication,
  Log,
  LogRecord,
} from '../../../models/kafka-replication/index.js'
import { hasRecord, valuesOf } from '../../../models/kafka-replication/log.js'
import type { Past } from '../../kinds/past.js'
import { always, forEachPair, none } from '../../kinds/property.js'
import { causePhrase } from '../../oracles/phrases.js'
import { listDurabilityRemedies } from './remedies.js'
import { committedLostBecause, hasLibrary, reads, recordLostBecause, reorderedBecause, resends } from './settings.js'

export type KafkaReplicationView = ViewOf<typeof kafkaReplication>

const logText = (log: Log): string => (log.isEmpty() ? 'nothing' : `[${valuesOf(log).join(', ')}]`)

/** The most recently elected leader, if it is up and knows of its election. */
function electedLeader({ nodes, ids, isUp }: KafkaReplicationView): { id: NodeId; state: Broker } | undefined {
  const { leader, leaderEpoch } = nodes.controller[0]!
  const i = leader === null ? -1 : ids.broker.indexOf(leader)
  const state = nodes.broker[i]
  return state?.leaderEpoch === leaderEpoch && isUp(leader!) ? { id: leader!, state } : undefined
}

const missingIn = (log: Log, acknowledged: Map<OpId, Acknowledged>): Acknowledged | undefined =>
  acknowledged
    .toList()
    .filter(({ op }) => !hasRecord(log, op))
    .minBy(({ op }) => op)

const acknowledgementText = ({ op, record, by, epoch }: Acknowledged): string =>
  `${record === null ? `The record of ${op}` : `Record ${record.value}`} was acknowledged by ${by} in epoch ${epoch}`

function explainAcknowledgement(missing: Acknowledged, past: Past<KafkaReplicationView>): string {
  return `${acknowledgementText(missing)}, ${past.at(past.since(({ observers }) => observers.acknowledged.has(missing.op)))}`
}

/** Explains when a broker dropped a record that it once had. */
function explainDrop(broker: NodeId, { op }: Acknowledged, past: Past<KafkaReplicationView>): readonly string[] {
  const logIn = ({ nodes, ids }: KafkaReplicationView) => nodes.broker[ids.broker.indexOf(broker)]!.log
  const [stored, gone] = [
    past.since((view) => hasRecord(logIn(view), op)),
    past.since((view) => !hasRecord(logIn(view), op)),
  ]
  if (gone === 0) return []
  const how = past.view(gone).isUp(broker)
    ? 'dropped it from its log'
    : causePhrase(past, 'power-loss', 'lost power before flushing it')
  return [`${broker} had stored it ${past.at(stored)}, and ${how} ${past.at(gone)}.`]
}

/** An acknowledged record that the elected leader lacks. */
function findLostRecord(
  view: KafkaReplicationView,
): { leader: NodeId; state: Broker; missing: Acknowledged } | undefined {
  const { acknowledged } = view.observers
  if (acknowledged.isEmpty()) return undefined
  const leader = electedLeader(view)
  if (leader === undefined) return undefined
  const missing = missingIn(leader.state.log, acknowledged)
  return missing && { leader: leader.id, state: leader.state, missing }
}

export const noAcknowledgedRecordLost = always<KafkaReplicationView>(
  'no acknowledged record is lost',
  none(findLostRecord),
  {
    remedies: listDurabilityRemedies,
    refuted: recordLostBecause,
    explain: (view, past) => {
      const { leader, state, missing } = findLostRecord(view)!
      const elected = past.since((then) => electedLeader(then)?.id === leader)
      return [
        `${explainAcknowledgement(missing, past)}.`,
        ...explainDrop(leader, missing, past),
        `${leader} became leader of epoch ${state.leaderEpoch} ${past.at(elected)} without it: its log holds ${logText(state.log)}.`,
      ]
    },
  },
)

/** A live member of the controller's ISR that lacks an acknowledged record. */
function findIncompleteIsrMember(
  view: KafkaReplicationView,
): { id: NodeId; state: Broker; missing: Acknowledged } | undefined {
  const { acknowledged } = view.observers
  if (acknowledged.isEmpty()) return undefined
  const { isr, registrations } = view.nodes.controller[0]!
  for (const [i, state] of view.nodes.broker.entries()) {
    const id = view.ids.broker[i]!
    // A restarted broker that is still waiting for its role does not count as its previous incarnation.
    const isKnown = state.leaderEpoch >= 0 && state.registration === registrations.get(id)
    const missing = isr.has(id) && isKnown && view.isUp(id) ? missingIn(state.log, acknowledged) : undefined
    if (missing) return { id, state, missing }
  }
  return undefined
}

export const inSyncHasAll = always<KafkaReplicationView>(
  'replicas in sync have all that is acknowledged',
  none(findIncompleteIsrMember),
  {
    title: 'every in-sync replica has every acknowledged record',
    only: (config) =>
      config.acks === 'all' && config.eligibleLeaderReplicas && committedLostBecause(config) === undefined,
    explain: (view, past) => {
      const { id, state, missing } = findIncompleteIsrMember(view)!
      return [
        `${explainAcknowledgement(missing, past)}.`,
        ...explainDrop(id, missing, past),
        `${id} is in the ISR, and so can be elected, but does not have it: its log holds ${logText(state.log)}.`,
      ]
    },
  },
)

/** Whether one broker leads and has accepted the other's log as a prefix of its own. */
const leadsAndAccepted = (leader: Broker, follower: Broker, leaderId: NodeId, followerId: NodeId): boolean =>
  leader.leader === leaderId &&
  follower.leader === leaderId &&
  follower.leaderEpoch === leader.leaderEpoch &&
  leader.followers.has(followerId)

/** The first offset at which the logs of a leader and its follower differ, where both count it as committed. */
function findLogDifference(
  a: Broker,
  b: Broker,
  { isUp }: KafkaReplicationView,
  [idA, idB]: readonly [NodeId, NodeId],
): number | undefined {
  const isFollowing = leadsAndAccepted(a, b, idA, idB) || leadsAndAccepted(b, a, idB, idA)
  if (a.log === b.log || !isFollowing || !isUp(idA) || !isUp(idB)) return undefined
  const end = Math.min(a.highWatermark, b.highWatermark)
  for (let offset = 0; offset < end; offset++) if (!a.log.get(offset)?.equals(b.log.get(offset))) return offset
  return undefined
}

export const agreeBelowWatermarks = always<KafkaReplicationView>(
  'a leader and its followers agree below their high watermarks',
  forEachPair<KafkaReplicationView, 'broker'>(
    'broker',
    (a, b, view, ids) => findLogDifference(a, b, view, ids) === undefined,
  ),
  {
    explain: (view) => {
      const {
        nodes: { broker },
        ids,
      } = view
      for (const [i, a] of broker.entries())
        for (const [j, b] of broker.entries()) {
          const [idA, idB] = [ids.broker[i]!, ids.broker[j]!]
          const offset = i < j ? findLogDifference(a, b, view, [idA, idB]) : undefined
          if (offset === undefined) continue
          const holds = (state: Broker) => state.log.get(offset)?.value ?? 'nothing'
          return [
            `At offset ${offset}, ${idA} holds record ${holds(a)} and ${idB} holds record ${holds(b)}; both consider it committed.`,
            'Neither will detect this, because they compare only the lengths of their logs.',
          ]
        }
      return []
    },
  },
)

/** A consumed record that the elected leader lacks at that offset. */
function findLostConsumedRecord(
  view: KafkaReplicationView,
): { leader: NodeId; state: Broker; seen: Consumed } | undefined {
  const { consumed } = view.observers
  if (consumed.isEmpty()) return undefined
  const leader = electedLeader(view)
  if (leader === undefined) return undefined
  const seen = consumed
    .toArray()
    .filter(({ offset, record }) => !record.equals(leader.state.log.get(offset)))
    .sort((a, b) => a.offset - b.offset)[0]
  return seen && { leader: leader.id, state: leader.state, seen }
}

export const noConsumedRecordLost = always<KafkaReplicationView>(
  'what a consumer has seen is not lost',
  none(findLostConsumedRecord),
  {
    title: 'no record that a consumer has read is lost',
    remedies: listDurabilityRemedies,
    refuted: (config) => (reads(config) ? committedLostBecause(config) : undefined),
    explain: (view, past) => {
      const { leader, state, seen } = findLostConsumedRecord(view)!
      const now: LogRecord | undefined = state.log.get(seen.offset)
      const consumedAt = past.since(({ observers }) => observers.consumed.some((each) => each.equals(seen)))
      const elected = past.since((then) => electedLeader(then)?.id === leader)
      return [
        `A consumer read record ${seen.record.value} at offset ${seen.offset} from ${seen.from} ${past.at(consumedAt)}.`,
        `${leader} became leader of epoch ${state.leaderEpoch} ${past.at(elected)}, and has ` +
          `${now === undefined ? 'nothing' : `record ${now.value}`} at that offset.`,
      ]
    },
  },
)

/** A record that the elected leader has twice. */
function findDuplicateRecord(
  view: KafkaReplicationView,
): { leader: NodeId; record: LogRecord; offsets: readonly number[] } | undefined {
  const leader = electedLeader(view)
  if (leader === undefined) return undefined
  const { log } = leader.state
  const record = log.find(({ op }, offset) => log.findIndex((other) => other.op === op) < offset)
  if (record === undefined) return undefined
  const offsets = log.toArray().flatMap(({ op }, offset) => (op === record.op ? [offset] : []))
  return { leader: leader.id, record, offsets }
}

export const storedOnce = always<KafkaReplicationView>('a record is stored once', none(findDuplicateRecord), {
  title: 'no record is stored twice',
  only: hasLibrary,
  remedies: [{ idempotent: true, acks: 'all' }],
  refuted: (config) =>
    resends(config) && !config.idempotent
      ? 'without idempotence, a leader cannot tell a retry from another record with the same value'
      : undefined,
  explain: (view) => {
    const { leader, record, offsets } = findDuplicateRecord(view)!
    return `${leader} has record ${record.value} at offsets ${offsets.join(' and ')}, because its producer retried.`
  },
})

/** Two records of one producer that are out of order in the elected leader's log. */
function findReorderedRecords(
  view: KafkaReplicationView,
): { leader: NodeId; first: LogRecord; second: LogRecord } | undefined {
  const leader = electedLeader(view)
  if (leader === undefined) return undefined
  const { log } = leader.state
  const number = ({ op }: LogRecord) => Number(op.split('#')[1])
  const isEarlier = (a: LogRecord, b: LogRecord) => a.op.split('#')[0] === b.op.split('#')[0] && number(a) < number(b)
  for (const [offset, first] of log.entries()) {
    const second = log.find((other, at) => at < offset && isEarlier(first, other))
    const isFirstTime = log.findIndex(({ op }) => op === first.op) === offset
    if (second !== undefined && isFirstTime) return { leader: leader.id, first, second }
  }
  return undefined
}

export const storedInOrder = always<KafkaReplicationView>(
  'the records of a producer are stored in their order',
  none(findReorderedRecords),
  {
    title: "a producer's records are stored in the order sent",
    only: hasLibrary,
    remedies: [{ idempotent: true, acks: 'all' }],
    refuted: reorderedBecause,
    explain: (view) => {
      const { leader, first, second } = findReorderedRecords(view)!
      return `${leader} stored record ${second.value} before record ${first.value}, although the producer sent them in the opposite order.`
    },
  },
)

export const oneLeader = always<KafkaReplicationView>(
  'one leader per epoch',
  forEachPair<KafkaReplicationView, 'broker'>('broker', (a, b, view, ids) => !leadSameEpoch(a, b, view, ids)),
  {
    title: 'at most one leader per epoch',
    explain: (view) => {
      const { nodes, ids } = view
      const pairs = nodes.broker.flatMap((a, i) => nodes.broker.map((b, j) => [a, b, i, j] as const))
      return pairs
        .filter(([a, b, i, j]) => i < j && leadSameEpoch(a, b, view, [ids.broker[i]!, ids.broker[j]!]))
        .map(([a, , i, j]) => `${ids.broker[i]!} and ${ids.broker[j]!} both lead epoch ${a.leaderEpoch}.`)
    },
  },
)

/** Whether both brokers are up and consider themselves leader of the same epoch. */
function leadSameEpoch(
  a: Broker,
  b: Broker,
  view: KafkaReplicationView,
  [idA, idB]: readonly [NodeId, NodeId],
): boolean {
  const bothLead = a.leader === idA && b.leader === idB && a.leaderEpoch === b.leaderEpoch
  return bothLead && view.isUp(idA) && view.isUp(idB)
}
