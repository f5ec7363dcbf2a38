/** What Kafka promises to producers. */
import { append, at, type Config, produce, withBrokerDown } from '../../models/kafka-replication/configs.js'
import { idsOf } from '../../models/requests.js'
import { isSince } from '../setting.js'
import type { Question, SystemPromise } from '../system.js'
import { producerOf } from './producer.js'
import type { KafkaValues, kafkaSettings } from './settings.js'

const ask = (property: string, config: Partial<Config>): Question => ({
  protocol: 'kafka-replication',
  property,
  config: { lagTimer: false, giveUp: 0, ...config },
  reached: 'a record is acknowledged',
})

/**
 * At most three replicas: with more, a search would end before it came to a loss. When one broker fails, what counts is
 * whether one replica must be in sync, several, or all. Since 3.7 Kafka itself never requires more than there are.
 */
function replicas(factor: number, minInsync: number) {
  const brokers = Math.min(factor, 3)
  return { brokers, minInsyncReplicas: minInsync >= factor ? brokers : Math.min(minInsync, 2) }
}
const replicasOf = (values: KafkaValues) =>
  replicas(values['default.replication.factor'], values['min.insync.replicas'])

export function replicasConflict(values: KafkaValues, version: string): string | undefined {
  const [factor, minInsync] = [values['default.replication.factor'], values['min.insync.replicas']]
  return minInsync > factor && !isSince(version, '3.7') && producerOf(values, version).acks === 'all'
    ? `min.insync.replicas=${minInsync} needs as many replicas, got ${factor}: every write with acks=all would be refused ` +
        '(if the topic has more: --assume replication.factor=3)'
    : undefined
}

export function writableQuestion(factor: number, minInsync: number, acks: Config['acks']): Question {
  const { brokers, minInsyncReplicas } = replicas(factor, minInsync)
  return ask('writes are accepted while one broker is down', { ...withBrokerDown(brokers), minInsyncReplicas, acks })
}

/** Retries take no more than a leader and a successor. */
const retrying = (values: KafkaValues, version: string): Partial<Config> => ({
  ...producerOf(values, version),
  brokers: Math.min(2, values['default.replication.factor']),
  minInsyncReplicas: 1,
  access: 'library',
  faults: {},
  timeouts: 2,
})

/** Beyond the farthest loss of any settings (three of three in sync, unclean election), as the thorough tests verify. */
const NO_LOSS_STATES = 1_200_000

const RETRIES = ['enable.idempotence', 'acks', 'retries', 'max.in.flight.requests.per.connection'] as const

export const writing: readonly SystemPromise<typeof kafkaSettings>[] = [
  {
    name: 'no-loss',
    text: 'no acknowledged record is lost',
    settings: [
      'acks',
      'min.insync.replicas',
      'default.replication.factor',
      'unclean.leader.election.enable',
      'eligible.leader.replicas.version',
      'flush.messages',
    ],
    question: (values, version) => ({
      states: NO_LOSS_STATES,
      ...ask('no acknowledged record is lost', {
        ...replicasOf(values),
        acks: producerOf(values, version).acks,
        uncleanLeaderElection: values['unclean.leader.election.enable'],
        eligibleLeaderReplicas: values['eligible.leader.replicas.version'] === '1',
        clients: [at(idsOf('broker', replicasOf(values).brokers)[0]!, append(1))],
        // Where a power failure loses nothing, it takes one more timeout to elect a replica that lacks the record.
        ...(values['flush.messages'] === '1'
          ? { faults: { crash: 1, restart: 1 }, timeouts: 3 }
          : { faults: { crash: 1, restart: 1, unsynced: 1 }, timeouts: 2 }),
      }),
    }),
  },
  {
    name: 'no-duplicates',
    text: 'a record that was sent once is stored once',
    settings: RETRIES,
    question: (values, version) =>
      ask('a record is stored once', { ...retrying(values, version), clients: [[produce(1)]] }),
  },
  {
    name: 'in-order',
    text: "a partition keeps the order of a producer's records",
    settings: RETRIES,
    question: (values, version) =>
      ask('the records of a producer are stored in their order', {
        ...retrying(values, version),
        maxInFlight: values['max.in.flight.requests.per.connection'],
        clients: [[produce(1), produce(2)]],
      }),
  },
  {
    name: 'writes-available',
    text: 'writes are accepted while one broker is down',
    settings: ['default.replication.factor', 'min.insync.replicas', 'acks'],
    question: (values, version) =>
      writableQuestion(
        values['default.replication.factor'],
        values['min.insync.replicas'],
        producerOf(values, version).acks,
      ),
  },
]
