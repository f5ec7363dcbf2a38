/** Kafka's promises to consumer groups. */
import type { Config as GroupConfig } from '../../../models/consumer-group/index.js'
import type { Config } from '../../../models/kafka-retention/index.js'
import type { Question, SystemPromise } from '../promise.js'
import { KAFKA_ASSUMPTIONS } from './assumptions.js'
import { hasTransactionalId } from './producer.js'
import type { KafkaValues, kafkaSettings } from './settings.js'
import { writableQuestion } from './writing.js'

/** Returns -1 for no limit. Compaction removes a tombstone after `delete.retention.ms`, whether it was read or not. */
function shortestRetentionMs(values: KafkaValues): number {
  const policy = values['cleanup.policy']
  const limits = [
    policy === 'compact' ? -1 : values['retention.ms'],
    policy === 'delete' ? -1 : values['delete.retention.ms'],
  ].filter((limit) => limit >= 0)
  return limits.length === 0 ? -1 : Math.min(...limits)
}

function afterOutage(property: string, values: KafkaValues, other: Partial<Config> = {}): Question | string {
  const autoOffsetReset = values['auto.offset.reset']
  if (autoOffsetReset.startsWith('by_duration')) return 'the model has no timestamps, which by_duration needs'
  const deletes = values['cleanup.policy'] !== 'compact'
  const config = {
    autoOffsetReset,
    retentionMs: shortestRetentionMs(values),
    retentionBytes: deletes ? values['retention.bytes'] : -1,
    offsetsRetentionMinutes: values['offsets.retention.minutes'],
    downtimeMinutes: values['consumer.downtime.hours'] * 60,
    ...other,
  }
  return { protocol: 'kafka-retention', property, config }
}

function afterCrash(property: string, values: KafkaValues): Question {
  const application: Partial<GroupConfig> = hasTransactionalId(values)
    ? { sink: 'transaction', transactions: 'generation', isolationLevel: values['isolation.level'] }
    : { sink: 'insert', autoCommit: values['enable.auto.commit'], processing: values['consumer.processing'] }
  return {
    protocol: 'consumer-group',
    property,
    config: { ...application, partitions: [['A placed']], faults: { crash: 1 }, timeouts: 1 },
    reached: 'every offset is committed',
  }
}

const describeDowntime = (values: KafkaValues): string =>
  `the group is down for at most ${values['consumer.downtime.hours']} hours (--assume consumer.downtime.hours)`

const OUTAGE = ['offsets.retention.minutes', 'auto.offset.reset', 'consumer.downtime.hours'] as const
const CONSUMER = [
  'group.id',
  'enable.auto.commit',
  'consumer.processing',
  'auto.offset.reset',
  'isolation.level',
] as const
const COMMITS = ['group.id', 'enable.auto.commit', 'consumer.processing', 'transactional.id'] as const

/** Consumer defaults must not fail the audit of a broker when no consumer is configured. */
const withoutConsumer = (_: KafkaValues, isSet: (name: keyof KafkaValues) => boolean): string | undefined =>
  CONSUMER.some(isSet) ? undefined : 'no group.id or other setting of a consumer is given'

export const readPromises: readonly SystemPromise<typeof kafkaSettings>[] = [
  {
    name: 'commits-available',
    text: 'groups can commit offsets while one broker is down',
    assumes: [KAFKA_ASSUMPTIONS.replicas],
    settings: ['offsets.topic.replication.factor', 'offsets.topic.min.insync.replicas'],
    question: (values) =>
      writableQuestion(values['offsets.topic.replication.factor'], values['offsets.topic.min.insync.replicas'], 'all'),
  },
  {
    name: 'no-skips',
    text: 'a group that was down misses no record',
    assumes: [KAFKA_ASSUMPTIONS.group],
    settings: ['retention.ms', 'retention.bytes', 'delete.retention.ms', 'cleanup.policy', ...OUTAGE],
    caveat: (values) =>
      values['cleanup.policy'] === 'delete'
        ? describeDowntime(values)
        : `${describeDowntime(values)}; it needs only the last record of each key, which may be a tombstone`,
    question: (values) => afterOutage('every record is processed', values),
  },
  {
    name: 'no-replay',
    text: 'a group that was down does not start over',
    assumes: [KAFKA_ASSUMPTIONS.group],
    settings: OUTAGE,
    caveat: describeDowntime,
    question: (values) => afterOutage('a committed record is not processed again', values),
  },
  {
    name: 'new-partitions',
    text: 'a new partition is read from its first record',
    assumes: [KAFKA_ASSUMPTIONS.clients],
    settings: ['auto.offset.reset'],
    inapplicable: withoutConsumer,
    question: (values) => afterOutage('every record is processed', values, { hasOffset: false, faults: {} }),
  },
  {
    name: 'at-least-once',
    text: 'no record is skipped when a consumer crashes',
    assumes: [KAFKA_ASSUMPTIONS.clients, KAFKA_ASSUMPTIONS.group],
    settings: COMMITS,
    inapplicable: withoutConsumer,
    question: (values) => afterCrash('no record is lost', values),
  },
  {
    name: 'processed-once',
    text: 'no record takes effect twice when its partition moves to another consumer',
    assumes: [KAFKA_ASSUMPTIONS.clients, KAFKA_ASSUMPTIONS.group, 'processing a record twice has its effect twice'],
    settings: [...COMMITS, 'isolation.level'],
    inapplicable: withoutConsumer,
    question: (values) => afterCrash('no record takes effect twice', values),
  },
]
