/** Settings of Apache Kafka on which a promise depends: those of producers and consumers, after those of brokers. */
import { enumSetting, type SettingType, trueOrFalse, type ValuesOf, wholeNumber, withSources } from '../setting.js'
import { brokerSettings } from './broker-settings.js'

const PRODUCER = 'https://kafka.apache.org/documentation/#producerconfigs'
const CONSUMER = 'https://kafka.apache.org/documentation/#consumerconfigs'

const anyText: SettingType<string> = { expected: 'a name', read: (text) => text }

const resetWords = enumSetting(['earliest', 'latest', 'none'], {
  smallest: 'earliest',
  largest: 'latest',
  error: 'none',
})
const resetPolicy: SettingType<string> = {
  expected: 'earliest, latest, none or by_duration:<duration>',
  read: (text) => resetWords.read(text) ?? (/^by_duration:P\S+$/.test(text) ? text : undefined),
}

const sourceOf = (name: string): string =>
  `${/^(group|auto|isolation)\.|commit$/.test(name) ? CONSUMER : PRODUCER}_${name}`

export const kafkaSettings = withSources(sourceOf, {
  ...brokerSettings,
  acks: {
    about: 'what a producer waits for: nothing, the log of the leader, or all replicas in sync',
    kind: enumSetting(['0', '1', 'all'], { '-1': 'all' }),
    defaults: [
      ['0.8', '1'],
      ['3.0', 'all'],
    ],
    proposed: ['all'],
  },
  'enable.idempotence': {
    about: 'whether a leader recognises a record that a producer sends again',
    kind: trueOrFalse,
    defaults: [
      ['0.11', false],
      ['3.0.1', true],
      // KAFKA-13598: the new default was not applied in 3.1.0 either.
      ['3.1', false],
      ['3.1.1', true],
    ],
    proposed: [true],
    source: 'https://kafka.apache.org/30/getting-started/upgrade',
  },
  retries: {
    about: 'how often a producer sends a record again; with 0, never',
    kind: wholeNumber(0, 2_147_483_647),
    defaults: [
      ['0.8', 0],
      ['2.1', 2_147_483_647],
    ],
  },
  'max.in.flight.requests.per.connection': {
    about: 'how many requests a producer sends before the first is answered',
    kind: wholeNumber(1),
    defaults: [['0.8', 5]],
    proposed: [1],
  },
  'transactional.id': {
    about:
      'lets the application write its output to Kafka in one transaction with its offsets, which its code must then do',
    kind: anyText,
    defaults: [['0.11', '']],
    proposed: ['<id>'],
  },
  'group.id': {
    about: 'the group whose offsets a consumer commits',
    kind: anyText,
    defaults: [['0.8', '']],
  },
  'auto.offset.reset': {
    about: 'where a consumer continues if it has no offset, or the record there is deleted',
    kind: resetPolicy,
    defaults: [['0.8', 'latest']],
    proposed: ['earliest'],
  },
  'enable.auto.commit': {
    about: 'whether each poll commits what the poll before returned; otherwise the application commits after its work',
    kind: trueOrFalse,
    defaults: [['0.8', true]],
    proposed: [false],
  },
  'isolation.level': {
    about: 'whether a consumer gets the records of committed transactions only',
    kind: enumSetting(['read_uncommitted', 'read_committed'], {
      'read-committed': 'read_committed',
      'read-uncommitted': 'read_uncommitted',
    }),
    defaults: [['0.11', 'read_uncommitted']],
    proposed: ['read_committed'],
  },
  'consumer.downtime.hours': {
    about: 'how long all consumers of a group may be down (not a setting of Kafka: give it with --assume)',
    kind: wholeNumber(0, 1_000_000),
    defaults: [['0.8', 72]],
    source: `${CONSUMER}_auto.offset.reset`,
  },
  'consumer.processing': {
    about:
      'whether records are processed before the next poll, or by other threads (not a setting of Kafka: give it with --assume)',
    kind: enumSetting(['poll-loop', 'background']),
    defaults: [['0.8', 'poll-loop']],
    source: `${CONSUMER}_enable.auto.commit`,
  },
})

export type KafkaValues = ValuesOf<typeof kafkaSettings>
