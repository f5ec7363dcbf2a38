/** Logs, table formats and stream processors. */
import { unavailable } from '../claim.js'
import { type MatrixSystem, no, OBJECT_STORE_LATENCY, yes } from './row.js'

const KAFKA = 'kafka-replication'
const NO_RECORD_LOST = 'no acknowledged record is lost'
const COMMIT_IS_DURABLE = 'an acknowledged commit stays in the log'
const NOT_A_STORE = 'A stream processor has no client operations.'
const appendAt = (...brokers: string[]) =>
  brokers.map((at, i) => [
    { f: 'append', value: i + 1, at },
    { f: 'read', at },
  ])
const kafka = (fields: object) => unavailable(KAFKA, { config: { ...fields, clients: appendAt('broker1', 'broker2') } })
const NEEDS_POWER_FAILURE = 'it loses a record only if a broker loses unflushed data'
const twoBrokers = { brokers: 2, timeouts: 1, giveUp: 0, clients: [[{ f: 'append', value: 1, at: 'broker1' }]] }
const DURABLE_STORE = { assumes: 'the object store loses no object' }
const delta = (config: string) => unavailable('optimistic-commit', { config })

export const pipelineSystems: readonly MatrixSystem[] = [
  {
    name: 'kafka',
    title: 'Kafka',
    labelIsForWrites: true,
    note: 'One partition. ELR stands for eligible leader replicas. Brokers acknowledge records that are not on disk: with ELR, a record survives the power failure of one broker, but not of two. The usual label, CP, is meant for writes.',
    rows: [
      {
        setting: 'acks=all, min.isr=2, ELR',
        label: 'CP',
        consistent: no(KAFKA, 'linearizable', 'durable'),
        available: kafka({}),
        durable: yes(KAFKA, NO_RECORD_LOST, ['durable', twoBrokers], {
          unaffectedBy: { 'last-replica-stays': NEEDS_POWER_FAILURE },
        }),
        powerFailure: no(KAFKA, NO_RECORD_LOST, 'durable'),
      },
      {
        setting: 'acks=all, min.isr=2, no ELR',
        label: 'CP',
        consistent: no(KAFKA, 'linearizable', { eligibleLeaderReplicas: false }),
        available: kafka({ eligibleLeaderReplicas: false }),
        durable: yes(KAFKA, NO_RECORD_LOST, ['without-elr', { ...twoBrokers, eligibleLeaderReplicas: false }], {
          unaffectedBy: { 'last-replica-stays': NEEDS_POWER_FAILURE, 'advances-below-min-insync': NEEDS_POWER_FAILURE },
        }),
        powerFailure: no(KAFKA, NO_RECORD_LOST, 'without-elr'),
      },
      {
        setting: 'acks=1',
        consistent: no(KAFKA, 'linearizable', 'acks-1'),
        available: kafka({ brokers: 2, minInsyncReplicas: 1, acks: '1' }),
        durable: no(KAFKA, NO_RECORD_LOST, 'acks-1'),
      },
    ],
  },
  {
    name: 'delta',
    title: 'Delta Lake',
    aliases: ['delta-lake'],
    note: 'The nodes are jobs and an object store that never fails.',
    latencyDiffers: OBJECT_STORE_LATENCY,
    rows: [
      {
        setting: 'Serializable',
        label: 'CP',
        consistent: yes('optimistic-commit', 'strict-serializable', ['updates'], {
          assumes: 'the object store has an atomic put-if-absent, and lists every log object',
        }),
        available: delta('updates'),
        durable: yes('optimistic-commit', COMMIT_IS_DURABLE, ['appends'], DURABLE_STORE),
      },
      {
        setting: 'WriteSerializable',
        consistent: no('optimistic-commit', 'serializable', 'write-serializable'),
        available: delta('write-serializable'),
        durable: yes('optimistic-commit', COMMIT_IS_DURABLE, [{ isolation: 'write-serializable' }], DURABLE_STORE),
      },
    ],
  },
  {
    name: 's3',
    title: 'S3 as a commit log',
    note: 'The rows are about a Delta log that several clusters write. The model assumes that S3 itself is consistent and never fails.',
    latencyDiffers: OBJECT_STORE_LATENCY,
    rows: [
      {
        setting: 'conditional put',
        consistent: yes('optimistic-commit', 'strict-serializable', ['updates'], {
          assumes: 'S3 applies a conditional put atomically',
        }),
        available: delta('appends'),
        durable: yes('optimistic-commit', COMMIT_IS_DURABLE, ['appends'], DURABLE_STORE),
      },
      {
        setting: 'plain put',
        consistent: no('optimistic-commit', 'strict-serializable', 'single-driver-store'),
        available: delta('single-driver-store'),
        durable: no('optimistic-commit', COMMIT_IS_DURABLE, 'single-driver-store'),
      },
    ],
  },
  {
    name: 'spark',
    title: 'Spark streaming',
    note: 'Durable means that every record of the source reaches the table.',
    rows: [
      {
        setting: 'checkpoint on durable storage',
        consistent: NOT_A_STORE,
        available: NOT_A_STORE,
        durable: yes('micro-batches', 'every record reaches the table', ['delta'], {
          exhaust: true,
          assumes: 'Kafka keeps every record until the query has read it',
        }),
      },
      {
        setting: 'checkpoint on a local disk',
        consistent: NOT_A_STORE,
        available: NOT_A_STORE,
        durable: no('micro-batches', 'every record reaches the table', 'local-checkpoint', { exhaust: true }),
      },
    ],
  },
  {
    name: 'flink',
    title: 'Flink',
    note: 'Durable means that failures do not change the result.',
    rows: [
      {
        setting: 'transactional sink',
        consistent: NOT_A_STORE,
        available: NOT_A_STORE,
        durable: yes('stream-checkpoints', 'the result equals that of a run without failures', ['transaction']),
      },
    ],
  },
]
