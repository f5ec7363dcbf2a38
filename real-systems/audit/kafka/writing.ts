/** Kafka's promises to producers. */

import { idsOf } from '../../../models/index.js'
import { append, at, type Config, produce, withBrokerDown } from '../../../models/kafka-replication/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { isVersionAtLeast } from '../setting.js'
import { KAFKA_ASSUMPTIONS } from './assumptions.js'
import { producerOf } from './producer.js'
import type { KafkaValues, kafkaSettings } from './settings.js'

const buildQuestion = (property: string, config: Partial<Config>): Question => ({
  protocol: 'kafka-replication',
  property,
  config: { lagTimer: false, sharesHighWatermark: false, giveUp: 0, ...config },
  reached: 'a record is acknowledged',
})

/**
 * Scales down to three replicas: with more, the search would reach its state limit before any loss. For one failure it only
 * matters whether one, several or all replicas must be in sync. Since 3.7 Kafka caps the minimum at the replication factor.
 */
function replicas(factor: number, minInsync: number) {
  const brokers = Math.min(factor, 3)
  return { brokers, minInsyncReplicas: minInsync >= factor ? brokers : Math.min(minInsync, 2) }
}
const replicasOf = (values: KafkaValues) =>
  replicas(values['default.replication.factor'], values['min.insync.replicas'])

export function replicasConflict(values: KafkaValues, version: string): string | undefined {
  const [factor, minInsync] = [values['default.replication.factor'], values['min.insync.replicas']]
  return minInsync > factor && !isVersionAtLeast(version, '3.7') && producerOf(values, version).acks === 'all'
    ? `min.insync.replicas=${minInsync} needs as many replicas, got ${factor}: every write with acks=all would be refused ` +
        '(if the topic has more: --assume replication.factor=3)'
    : undefined
}

export function writableQuestion(factor: number, minInsync: number, acks: Config['acks']): Question {
  const { brokers, minInsyncReplicas } = replicas(factor, minInsync)
  return buildQuestion('writes are accepted while one broker is down', {
    ...withBrokerDown(brokers),
    minInsyncReplicas,
    acks,
  })
}

/** Two brokers, a leader and its successor, suffice to exercise retries. */
const retryConfig = (values: KafkaValues, version: string): Partial<Config> => ({
  ...producerOf(values, version),
  brokers: Math.min(2, values['default.replication.factor']),
  minInsyncReplicas: 1,
  access: 'library',
  faults: {},
  timeouts: 2,
})

/** Enough for the deepest loss of any settings (three of three in sync, unclean election); an integration test checks this. */
const NO_LOSS_STATES = 250_000
const NO_LOSS_GUIDED_STEPS = 9_125

function lossQuestion(values: KafkaValues, version: string, keepsLog: boolean): Question {
  const cluster = replicasOf(values)
  const question = buildQuestion('no acknowledged record is lost', {
    ...cluster,
    acks: producerOf(values, version).acks,
    uncleanLeaderElection: values['unclean.leader.election.enable'],
    eligibleLeaderReplicas: values['eligible.leader.replicas.version'] === '1',
    failsWhenDeposed: true,
    clients: [at(idsOf('broker', cluster.brokers)[0]!, append(1))],
    // If a crash loses nothing, it takes one more timeout to elect a replica that lacks the record.
    ...(keepsLog
      ? { faults: { crash: 1, restart: 1 }, timeouts: 3 }
      : { faults: { crash: 1, restart: 1, unsynced: 1 }, timeouts: 2 }),
  })
  // The only record is sent once, so it is never acknowledged after a failure.
  return {
    ...question,
    needsSuccess: true,
    states: NO_LOSS_STATES,
    guidedSteps: NO_LOSS_GUIDED_STEPS,
    optionalFaults: ['wipe'],
  }
}

const DISK_LOSS = { 'power-loss': 'lost its disk' }

const DURABILITY = [
  'acks',
  'min.insync.replicas',
  'default.replication.factor',
  'unclean.leader.election.enable',
  'eligible.leader.replicas.version',
] as const

const RETRIES = ['enable.idempotence', 'acks', 'retries', 'max.in.flight.requests.per.connection'] as const

const CLUSTER = [KAFKA_ASSUMPTIONS.features, KAFKA_ASSUMPTIONS.clients, KAFKA_ASSUMPTIONS.replicas]

export const writePromises: readonly SystemPromise<typeof kafkaSettings>[] = [
  {
    name: 'no-loss',
    text: 'no acknowledged record is lost',
    assumes: [...CLUSTER, 'a power loss takes everything that the broker had not flushed'],
    settings: [...DURABILITY, 'flush.messages'],
    question: (values, version) => lossQuestion(values, version, values['flush.messages'] === '1'),
    causePhrases: (hasWipe) => (hasWipe ? DISK_LOSS : {}),
  },
  {
    name: 'no-duplicates',
    text: 'a record that was sent once is stored once',
    assumes: [KAFKA_ASSUMPTIONS.clients],
    settings: RETRIES,
    question: (values, version) =>
      buildQuestion('a record is stored once', { ...retryConfig(values, version), clients: [[produce(1)]] }),
  },
  {
    name: 'in-order',
    text: "a partition keeps the order of a producer's records",
    assumes: [KAFKA_ASSUMPTIONS.clients],
    settings: RETRIES,
    question: (values, version) =>
      buildQuestion('the records of a producer are stored in their order', {
        ...retryConfig(values, version),
        maxInFlight: values['max.in.flight.requests.per.connection'],
        clients: [[produce(1), produce(2)]],
      }),
  },
  {
    name: 'writes-available',
    text: 'writes are accepted while one broker is down',
    assumes: [KAFKA_ASSUMPTIONS.replicas],
    settings: ['default.replication.factor', 'min.insync.replicas', 'acks'],
    question: (values, version) =>
      writableQuestion(
        values['default.replication.factor'],
        values['min.insync.replicas'],
        producerOf(values, version).acks,
      ),
  },
]

/** The model's power loss erases an unflushed log completely, so this usually shares the search of `no-loss`. */
export const kafkaDiskLoss: SystemPromise<typeof kafkaSettings> = {
  name: 'survives-disk-loss',
  text: 'no acknowledged record is lost when a broker restarts with an empty disk',
  assumes: [...CLUSTER, 'a lost disk is modelled as a power loss that erases the whole log, flushed or not'],
  settings: DURABILITY,
  question: (values, version) => lossQuestion(values, version, false),
  causePhrases: () => DISK_LOSS,
}
