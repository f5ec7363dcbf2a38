/** Settings of Kafka's brokers and topics on which a promise depends. */
import { enumSetting, type SettingType, trueOrFalse, wholeNumber, withSources } from '../setting.js'

const BROKER = 'https://kafka.apache.org/documentation/#brokerconfigs'
const TOPIC = 'https://kafka.apache.org/documentation/#topicconfigs'

/** Java's Long.MAX_VALUE commonly means "no limit", and exceeds the safe integer range. */
const limit: SettingType<number> = {
  expected: 'a whole number without a unit, or -1 for no limit',
  read: (text) => wholeNumber(-1).read(text) ?? (/^\d{16,19}$/.test(text) ? -1 : undefined),
}
const long: SettingType<string> = {
  expected: 'a whole number from 1 on',
  read: (text) => (/^[1-9]\d{0,18}$/.test(text) ? text : undefined),
}

const sourceOf = (name: string): string =>
  `${/^(offsets|transaction|default|min)\./.test(name) ? BROKER : TOPIC}_${name}`

export const brokerSettings = withSources(sourceOf, {
  'default.replication.factor': {
    about: 'how many brokers store each record of a new topic (an existing one needs a reassignment)',
    kind: wholeNumber(1, 32_767),
    defaults: [['0.8', 1]],
    aliases: ['replication.factor'],
    proposed: [3],
  },
  'min.insync.replicas': {
    about: 'with fewer replicas in sync, writes with acks=all are refused',
    kind: wholeNumber(1),
    defaults: [['0.8', 1]],
    proposed: [2],
  },
  'unclean.leader.election.enable': {
    about: 'whether a replica that is not in sync may lead if no other can',
    kind: trueOrFalse,
    defaults: [
      ['0.8', true],
      ['0.11', false],
    ],
    proposed: [false],
    source:
      'https://cwiki.apache.org/confluence/display/KAFKA/KIP-106+-+Change+Default+unclean.leader.election.enabled+from+True+to+False',
  },
  'eligible.leader.replicas.version': {
    about:
      'whether the controller remembers which replicas may lead (a feature, set with kafka-features.sh); a cluster keeps 0 when it is upgraded',
    kind: enumSetting(['0', '1']),
    since: '4.0',
    defaults: [
      ['0.8', '0'],
      ['4.1', '1'],
    ],
    proposed: ['1'],
    source: 'https://kafka.apache.org/42/operations/eligible-leader-replicas',
  },
  'flush.messages': {
    about: 'after how many records a broker flushes its log; with 1, before it acknowledges any',
    kind: long,
    defaults: [['0.8', '9223372036854775807']],
    aliases: ['log.flush.interval.messages'],
  },
  'retention.ms': {
    about: 'how long records are kept, read or not (on brokers also log.retention.hours and log.retention.minutes)',
    kind: limit,
    defaults: [['0.8', 604_800_000]],
    aliases: ['log.retention.ms'],
    proposed: [604_800_000, 2_592_000_000, -1],
  },
  'retention.bytes': {
    about: 'the size of a partition beyond which its oldest records are deleted',
    kind: limit,
    defaults: [['0.8', -1]],
    aliases: ['log.retention.bytes'],
    proposed: [-1],
  },
  'delete.retention.ms': {
    about: 'how long a compacted topic keeps a tombstone, read or not',
    kind: limit,
    defaults: [['0.8', 86_400_000]],
    aliases: ['log.cleaner.delete.retention.ms'],
    proposed: [604_800_000, 2_592_000_000, 31_536_000_000],
  },
  'cleanup.policy': {
    about: 'with compact alone, only superseded records and old tombstones are deleted',
    kind: enumSetting(['delete', 'compact', 'compact,delete'], {
      'delete,compact': 'compact,delete',
      'compact, delete': 'compact,delete',
      'delete, compact': 'compact,delete',
    }),
    defaults: [['0.8', 'delete']],
    aliases: ['log.cleanup.policy'],
  },
  'offsets.retention.minutes': {
    about: 'how long the offsets of a group without members are kept',
    kind: wholeNumber(1),
    defaults: [
      ['0.8', 1440],
      ['2.0', 10_080],
    ],
    proposed: [10_080, 43_200, 525_600],
  },
  'offsets.topic.replication.factor': {
    about: 'how many brokers store the offsets of groups; it applies when __consumer_offsets is created',
    kind: wholeNumber(1, 32_767),
    defaults: [['0.8', 3]],
    proposed: [3],
  },
  'offsets.topic.min.insync.replicas': {
    about: "min.insync.replicas of __consumer_offsets, which inherits the broker's value (not a name that Kafka reads)",
    kind: wholeNumber(1),
    defaults: [['0.8', 1]],
    proposed: [2],
    source: `${BROKER}_min.insync.replicas`,
  },
  'transaction.state.log.replication.factor': {
    about: 'how many brokers store the state of transactions; it applies when __transaction_state is created',
    kind: wholeNumber(1, 32_767),
    defaults: [['0.11', 3]],
    proposed: [3],
  },
  'transaction.state.log.min.isr': {
    about: 'min.insync.replicas of __transaction_state',
    kind: wholeNumber(1),
    defaults: [['0.11', 2]],
    proposed: [2],
  },
  'transaction.partition.verification.enable': {
    about: 'whether a partition asks the coordinator before it opens a transaction',
    kind: trueOrFalse,
    defaults: [
      ['0.11', false],
      ['3.6', true],
    ],
    since: '3.6',
    proposed: [true],
  },
  'transaction.version': {
    about:
      'with 2, and clients of 4.0 or later, each transaction has its own producer epoch (a feature, set with kafka-features.sh)',
    kind: enumSetting(['0', '1', '2']),
    defaults: [
      ['0.11', '0'],
      ['4.0', '2'],
    ],
    since: '4.0',
    proposed: ['2'],
    source: 'https://kafka.apache.org/40/operations/transaction-protocol',
  },
})
