import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { kafka } from '../registry.js'

const GROUP = 'group.id=g'
const TRANSACTIONS = 'transactional.id=t isolation.level=read_committed'
const EXPIRED = `${GROUP} offsets.retention.minutes=60`

// The verdicts are those of Kafka's documentation and of KIP-890, KIP-966 and KIP-1228.
it.each([
  ['no-loss', '4.1', '', 'broken'],
  ['no-loss', '4.1', 'log.flush.interval.messages=1', 'holds'],
  ['no-loss', '3.9', 'replication.factor=2 min.insync.replicas=2', 'broken'],
  ['no-loss', '4.1', 'replication.factor=5 min.insync.replicas=3 acks=1', 'broken'],
  ['no-duplicates', '4.1', '', 'holds'],
  ['no-duplicates', '4.1', 'acks=1', 'broken'],
  ['no-duplicates', '4.1', 'retries=0', 'holds'],
  ['no-duplicates', '2.8', '', 'broken'],
  ['no-duplicates', '2.8', 'enable.idempotence=true', 'holds'],
  ['in-order', '2.8', '', 'broken'],
  ['in-order', '2.8', 'max.in.flight.requests.per.connection=1', 'holds'],
  ['in-order', '4.1', '', 'holds'],
  ['writes-available', '4.1', '', 'broken'],
  ['writes-available', '4.1', 'replication.factor=5 min.insync.replicas=4', 'holds'],
  ['writes-available', '4.1', 'replication.factor=2 min.insync.replicas=2', 'broken'],
  ['writes-available', '4.1', 'replication.factor=2 min.insync.replicas=2 acks=1', 'holds'],
  ['commits-available', '4.1', 'offsets.topic.replication.factor=1', 'broken'],
  ['no-skips', '4.1', GROUP, 'holds'],
  ['no-skips', '4.1', `${GROUP} log.retention.hours=24`, 'broken'],
  ['no-skips', '4.1', `${GROUP} log.retention.hours=24 log.cleanup.policy=compact`, 'broken'],
  [
    'no-skips',
    '4.1',
    `${GROUP} log.retention.hours=24 log.cleanup.policy=compact log.cleaner.delete.retention.ms=604800000`,
    'holds',
  ],
  ['no-skips', '4.1', EXPIRED, 'broken'],
  ['no-skips', '4.1', `${EXPIRED} auto.offset.reset=earliest`, 'holds'],
  ['no-replay', '4.1', `${EXPIRED} auto.offset.reset=earliest`, 'broken'],
  ['new-partitions', '4.1', GROUP, 'broken'],
  ['at-least-once', '4.1', GROUP, 'holds'],
  ['at-least-once', '4.1', `${GROUP} consumer.processing=background`, 'broken'],
  ['processed-once', '4.1', GROUP, 'broken'],
  ['processed-once', '4.1', TRANSACTIONS, 'holds'],
  ['no-aborted-reads', '4.1', 'transactional.id=t', 'broken'],
  ['no-aborted-reads', '3.9', TRANSACTIONS, 'broken'],
  ['no-aborted-reads', '4.0', TRANSACTIONS, 'holds'],
  ['atomic', '4.0', `${TRANSACTIONS} transaction.version=0`, 'broken'],
  ['atomic', '4.0', TRANSACTIONS, 'holds'],
  ['atomic-markers', '4.1', TRANSACTIONS, 'broken'],
  ['atomic-markers', '4.2', TRANSACTIONS, 'holds'],
  ['no-hanging', '3.5', TRANSACTIONS, 'broken'],
  ['no-hanging', '3.6', TRANSACTIONS, 'holds'],
  ['transactions-available', '4.1', `${TRANSACTIONS} transaction.state.log.min.isr=3`, 'broken'],
])('%s in %s with "%s": %s', (promise, version, settings, expected) => {
  const promises = kafka.promises.filter(({ name }) => name === promise)
  const answer = audited({ ...kafka, promises }, settings === '' ? {} : { settings: settings.replaceAll(' ', '\n') }, {
    version,
  })[promise]
  expect(typeof answer === 'number' ? 'broken' : answer).toBe(expected)
})
