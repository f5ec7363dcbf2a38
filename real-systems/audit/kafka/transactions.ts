/** Kafka's promises about transactions. */
import { abort, type Config, commit } from '../../../models/kafka-transactions/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { isVersionAtLeast } from '../setting.js'
import { KAFKA_ASSUMPTIONS } from './assumptions.js'
import { hasTransactionalId } from './producer.js'
import type { KafkaValues, kafkaSettings } from './settings.js'
import { writableQuestion } from './writing.js'

const buildQuestion = (property: string, values: KafkaValues, config: Partial<Config>): Question => ({
  protocol: 'kafka-transactions',
  property,
  config: {
    transactionVersion: Number(values['transaction.version']),
    verification: values['transaction.partition.verification.enable'],
    transactions: [abort(1), commit(1, 2)],
    ...config,
  },
  reached: 'every transaction ends',
})

const promises: readonly SystemPromise<typeof kafkaSettings>[] = [
  {
    name: 'no-aborted-reads',
    text: 'no consumer gets a record of an aborted transaction',
    assumes: [KAFKA_ASSUMPTIONS.features, KAFKA_ASSUMPTIONS.clients],
    settings: ['isolation.level', 'transaction.version'],
    question: (values) =>
      buildQuestion('no record of an aborted transaction is read', values, {
        late: 'endTxn',
        transactions: [commit(1), abort(1, 2)],
        isolationLevel: values['isolation.level'],
      }),
  },
  {
    name: 'atomic',
    text: "a transaction is atomic when a producer's commit or abort is delayed",
    assumes: [KAFKA_ASSUMPTIONS.features, KAFKA_ASSUMPTIONS.clients],
    settings: ['transaction.version'],
    question: (values) => buildQuestion('a transaction is atomic', values, { late: 'endTxn' }),
  },
  {
    name: 'atomic-markers',
    text: 'a transaction is atomic when a marker between brokers is delayed',
    assumes: [KAFKA_ASSUMPTIONS.features, KAFKA_ASSUMPTIONS.clients],
    settings: ['transaction.version'],
    question: (values, version) =>
      buildQuestion('a transaction is atomic', values, {
        late: 'marker',
        strictMarkers: isVersionAtLeast(version, '4.2'),
      }),
  },
  {
    name: 'no-hanging',
    text: 'no transaction stays open and blocks consumers forever',
    assumes: [KAFKA_ASSUMPTIONS.features, KAFKA_ASSUMPTIONS.clients],
    settings: ['transaction.partition.verification.enable', 'transaction.version'],
    question: (values) => buildQuestion('no transaction hangs', values, { late: 'produce', transactions: [commit(1)] }),
  },
  {
    name: 'transactions-available',
    text: 'the transaction log accepts commits while one broker is down',
    assumes: [KAFKA_ASSUMPTIONS.replicas],
    settings: ['transaction.state.log.replication.factor', 'transaction.state.log.min.isr'],
    question: (values) =>
      writableQuestion(
        values['transaction.state.log.replication.factor'],
        values['transaction.state.log.min.isr'],
        'all',
      ),
  },
]

const inapplicable = (values: KafkaValues): string | undefined =>
  hasTransactionalId(values) || values['isolation.level'] === 'read_committed'
    ? undefined
    : 'no transactional.id is set'

export const transactionPromises = promises.map((promise) => ({ ...promise, inapplicable }))
