/** Settings of Apache Flink, and options of a job's sink, on which a promise depends. */
import { enumSetting, type SettingType, trueOrFalse, type ValuesOf, wholeNumber, withSources } from '../setting.js'

const DOCS = 'https://nightlies.apache.org/flink/flink-docs-stable/docs'
const CONFIG = `${DOCS}/deployment/config/`
const KAFKA = 'https://kafka.apache.org/documentation/'

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(|ms|millis?|milliseconds?)$/, 1],
  [/^(s|secs?|seconds?)$/, 1000],
  [/^(m|min|minutes?)$/, 60_000],
  [/^(h|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
]

/** `3min`, `30 s`, `PT3M`; a number alone is milliseconds. NaN for anything else. */
export function millisecondsOf(text: string): number {
  const [, count, unit = '?'] = /^(?:pt)?(\d+)\s*([a-z]*)$/.exec(text.toLowerCase()) ?? []
  return Number(count) * (UNITS.find(([words]) => words.test(unit))?.[1] ?? Number.NaN)
}

const duration: SettingType<string> = {
  expected: 'a duration such as 500ms, 30s, 5min, 2h or 1d',
  read: (text) => (Number.isNaN(millisecondsOf(text)) ? undefined : text),
}
const anyText: SettingType<string> = { expected: 'a name', read: (text) => text }
const directory: SettingType<string> = {
  expected: 'a URL with its scheme, such as s3://bucket/checkpoints or file:///checkpoints',
  read: (text) => (/^$|^[a-z][a-z0-9]*:\//i.test(text) ? text : undefined),
}

const TIMEOUTS = [3_600_000, 86_400_000, 604_800_000]

export const flinkSettings = withSources(CONFIG, {
  'execution.checkpointing.interval': {
    about: 'how often a checkpoint is taken; unset or 0: never',
    kind: duration,
    defaults: [['1.14', '0']],
    proposed: ['1min'],
  },
  'execution.checkpointing.mode': {
    about: 'whether a checkpoint holds exactly the records before its barriers, or may hold later ones too',
    kind: enumSetting(['EXACTLY_ONCE', 'AT_LEAST_ONCE']),
    defaults: [['1.14', 'EXACTLY_ONCE']],
    proposed: ['EXACTLY_ONCE'],
  },
  'execution.checkpointing.storage': {
    about:
      "whether checkpoints go to the JobManager's memory or to files; unset: to files if there is a directory (before 1.20: state.checkpoint-storage)",
    kind: enumSetting(['jobmanager', 'filesystem', 'unset']),
    defaults: [['1.14', 'unset']],
    aliases: ['state.checkpoint-storage'],
  },
  'execution.checkpointing.dir': {
    about:
      'where checkpoints are written, which every machine must be able to read (before 1.20: state.checkpoints.dir)',
    kind: directory,
    defaults: [['1.14', '']],
    aliases: ['state.checkpoints.dir', 'state.backend.fs.checkpointdir'],
    proposed: ['s3://<bucket>/checkpoints'],
  },
  connector: {
    about: "the job's sink: kafka, upsert-kafka, jdbc or filesystem",
    kind: anyText,
    defaults: [['1.14', 'kafka']],
    source: `${DOCS}/connectors/table/overview/`,
  },
  'sink.delivery-guarantee': {
    about:
      'what a Kafka sink does at a checkpoint: nothing, flush, or commit a transaction (which also needs sink.transactional-id-prefix)',
    kind: enumSetting(['none', 'at-least-once', 'exactly-once'], {
      at_least_once: 'at-least-once',
      exactly_once: 'exactly-once',
    }),
    defaults: [['1.14', 'at-least-once']],
    aliases: ['sink.semantic'],
    proposed: ['at-least-once', 'exactly-once'],
    source: `${DOCS}/connectors/table/kafka/`,
  },
  'properties.acks': {
    about:
      "which replicas the Kafka sink's producer waits for (Kafka clients before 3.0 default to 1, except in transactions)",
    kind: enumSetting(['0', '1', 'all'], { '-1': 'all' }),
    defaults: [['1.14', 'all']],
    proposed: ['all'],
    source: `${DOCS}/connectors/datastream/kafka/#data-loss`,
  },
  'properties.transaction.timeout.ms': {
    about:
      "after how long Kafka aborts the sink's open transaction; the brokers' transaction.max.timeout.ms must allow as much",
    kind: wholeNumber(1, 2_147_483_647),
    defaults: [['1.14', 3_600_000]],
    aliases: ['transaction.timeout.ms'],
    proposed: TIMEOUTS,
    source: `${DOCS}/connectors/datastream/kafka/`,
  },
  'transaction.max.timeout.ms': {
    about: "the longest transaction timeout that Kafka's brokers accept",
    kind: wholeNumber(1, 2_147_483_647),
    defaults: [['1.14', 900_000]],
    proposed: TIMEOUTS,
    source: `${KAFKA}#brokerconfigs_transaction.max.timeout.ms`,
  },
  'isolation.level': {
    about: "whether the consumers of the sink's topic get committed records only",
    kind: enumSetting(['read_uncommitted', 'read_committed']),
    defaults: [['1.14', 'read_uncommitted']],
    proposed: ['read_committed'],
    source: `${KAFKA}#consumerconfigs_isolation.level`,
  },
  'sink.primary-key': {
    about:
      'whether the table of a JDBC sink declares a PRIMARY KEY, so that rows are upserted (read from CREATE TABLE; not an option of Flink)',
    kind: trueOrFalse,
    defaults: [['1.14', false]],
    proposed: [true],
    source: `${DOCS}/connectors/table/jdbc/`,
  },
  'job.downtime': {
    about: 'how long the job may be down (not a setting of Flink: give it with --assume)',
    kind: duration,
    defaults: [['1.14', '30min']],
    source: `${DOCS}/connectors/datastream/kafka/`,
  },
  'job.shared-mount': {
    about:
      'whether a file: directory is one that all machines mount, as with NFS (not a setting of Flink: give it with --assume)',
    kind: trueOrFalse,
    defaults: [['1.14', false]],
  },
})

export type FlinkValues = ValuesOf<typeof flinkSettings>
