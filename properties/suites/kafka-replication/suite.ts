/** The suite of Kafka's replication: guarantees, the settings that they require, and historical bugs. */

import { deliveryCheckers, type SequentialSpecification } from '../../../checkers/index.js'
import * as specifications from '../../../checkers/linearizability/specifications/index.js'
import { kafkaReplication } from '../../../models/kafka-replication/index.js'
import { hasRecord } from '../../../models/kafka-replication/log.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { history, sometimes } from '../../kinds/property.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { brokersCatchUp, staysWritable } from './availability.js'
import { kafkaBugs, kafkaExhaustive } from './exhaustive.js'
import { kafkaLevelsOf } from './levels.js'
import { listDurabilityRemedies } from './remedies.js'
import {
  agreeBelowWatermarks,
  inSyncHasAll,
  type KafkaReplicationView,
  noAcknowledgedRecordLost,
  noConsumedRecordLost,
  oneLeader,
  storedInOrder,
  storedOnce,
} from './safety.js'
import {
  hasLibrary,
  hasProducers,
  leadersChange,
  mayShrinkIsr,
  maySuspectBroker,
  reads,
  recordLostBecause,
  resends,
  waitsForAnswers,
} from './settings.js'

/** Every consumer reads the whole partition, and order is guaranteed per producer. */
const PER_CLIENT = { senders: 'each', receivers: 'each' } as const

/** Consumers fetch records sequentially, and producer libraries retry unanswered requests. */
const delivery = [
  history<KafkaReplicationView>('at most once', deliveryCheckers['at-most-once']({ receivers: 'each' }), {
    title: 'records are delivered at most once',
    only: (config) => hasLibrary(config) && reads(config),
    remedies: [{ idempotent: true, acks: 'all' }],
    refuted: (config) =>
      resends(config) && !config.idempotent
        ? 'a record is appended again if its acknowledgement is delayed, or lost with the leader'
        : undefined,
  }),
  history<KafkaReplicationView>('in order', deliveryCheckers['ordered-delivery'](PER_CLIENT), {
    title: 'records are delivered in order',
    only: (config) => waitsForAnswers(config) && reads(config),
  }),
  history<KafkaReplicationView>('without gaps', deliveryCheckers['no-gaps'](PER_CLIENT), {
    title: 'records are delivered without gaps',
    only: (config) => waitsForAnswers(config) && reads(config),
    refuted: (config) => (recordLostBecause(config) === undefined ? undefined : null),
  }),
]

const levels = consistencyLattice<KafkaReplicationView>(kafkaLevelsOf, {
  specification: specifications.log() as SequentialSpecification,
  remedies: listDurabilityRemedies,
  limitation:
    'after a leader change, a poll may return less than is committed; a consumer has to request the end offset and read up to it (KIP-207)',
})

const isRefused = ({ history }: KafkaReplicationView, why: string) => history.some(({ error }) => error?.includes(why))

export const kafkaReplicationSuite = catalogueSuite(
  kafkaReplication,
  [
    noAcknowledgedRecordLost,
    inSyncHasAll,
    agreeBelowWatermarks,
    noConsumedRecordLost,
    oneLeader,
    storedOnce,
    storedInOrder,
    staysWritable,
    brokersCatchUp,
    ...delivery,
    ...levels,
    sometimes('a record is acknowledged', ({ observers }) => !observers.acknowledged.isEmpty()),
    sometimes('a write is refused rather than lost', (view) => isRefused(view, 'not enough replicas'), {
      title: 'a write is rejected for too few in-sync replicas',
      only: (config) =>
        !hasLibrary(config) &&
        config.acks === 'all' &&
        hasProducers(config) &&
        config.minInsyncReplicas > 1 &&
        config.timeouts > 1 &&
        mayShrinkIsr(config),
    }),
    sometimes(
      'another broker leads',
      ({ nodes, ids }) =>
        nodes.broker.some(({ leader, leaderEpoch }, i) => leader === ids.broker[i] && leaderEpoch > 0),
      { title: 'another broker becomes leader', only: leadersChange },
    ),
    sometimes(
      'two brokers take themselves for the leader',
      ({ nodes, ids, isUp }) =>
        nodes.broker.filter(({ leader }, i) => leader === ids.broker[i] && isUp(leader!)).length > 1,
      { title: 'two brokers both believe they are the leader', only: maySuspectBroker },
    ),
    sometimes(
      'a follower is taken out of the ISR, and joins again',
      ({ nodes: { controller } }) =>
        controller[0]!.partitionEpoch > 1 && controller[0]!.leaderEpoch === 0 && controller[0]!.isr.size > 2,
      {
        title: 'a follower is removed from the ISR and rejoins it',
        only: (config) => config.brokers > 2 && mayShrinkIsr(config) && hasProducers(config),
      },
    ),
    sometimes(
      'a replica is eligible that is not in sync',
      ({ nodes: { controller } }) => !controller[0]!.eligible.isEmpty(),
      {
        title: 'a replica outside the ISR is eligible for leadership',
        only: (config) =>
          config.eligibleLeaderReplicas &&
          config.minInsyncReplicas > 1 &&
          // The ISR must fall below its minimum, and a session timeout removes only one replica.
          (mayShrinkIsr(config) ||
            (maySuspectBroker(config) && config.timeouts > config.brokers - config.minInsyncReplicas)),
      },
    ),
    sometimes(
      'a producer sends a record again',
      ({ nodes, inFlight }) =>
        inFlight.some(
          ({ message }) => message.type === 'produce' && nodes.broker.some(({ log }) => hasRecord(log, message.op)),
        ),
      {
        title: 'a producer resends a record that is already stored',
        only: (config) => hasLibrary(config) && resends(config),
      },
    ),
    sometimes(
      'a follower cuts off what its leader does not have',
      ({ inFlight }) => inFlight.some(({ message }) => message.type === 'diverging'),
      {
        title: 'a follower truncates its diverged log',
        only: (config) => maySuspectBroker(config) && hasProducers(config),
      },
    ),
  ],
  {
    summary:
      'one Kafka partition: in-sync replicas, leader epochs, `acks` and `min.insync.replicas`; which settings lose, duplicate or reorder acknowledged records; planted bugs include KIP-101',
    exhaustive: kafkaExhaustive,
    variants: kafkaBugs,
  },
)
