/**
 * Applying changes to Kafka. A broker's file does not affect the replicas of existing topics, and dynamic settings override it,
 * so an existing cluster needs commands.
 */
import { quoteShellWord } from '../../../kernel/base/index.js'
import { type ConfigDialect, planEdits, toEnvironmentName } from '../advice/edits.js'
import {
  type AdviceStep,
  type Adviser,
  findScopeName,
  manualStep,
  mergeIntoResource,
  nestSettings,
  pickChanged,
  type SettingEntry,
  stepWithLines,
} from '../advice/steps.js'
import type { Change } from '../change.js'
import type { AuditSubject } from '../subject.js'
import { changeKafkaClients } from './client-advice.js'

const FACTOR = 'default.replication.factor'
const MIN_ISR = 'min.insync.replicas'
const OFFSETS_MIN_ISR = 'offsets.topic.min.insync.replicas'
const VERIFICATION = 'transaction.partition.verification.enable'
const FEATURES = ['eligible.leader.replicas.version', 'transaction.version']
/** Topic settings, with the name of the broker's default. */
const TOPIC_DEFAULTS: Readonly<Record<string, string>> = {
  [MIN_ISR]: MIN_ISR,
  'unclean.leader.election.enable': 'unclean.leader.election.enable',
  'retention.ms': 'log.retention.ms',
  'retention.bytes': 'log.retention.bytes',
  'delete.retention.ms': 'log.cleaner.delete.retention.ms',
}
const TOPIC = Object.keys(TOPIC_DEFAULTS)
const INTERNAL_FACTORS = ['offsets.topic.replication.factor', 'transaction.state.log.replication.factor']
const BROKER_ONLY = [...INTERNAL_FACTORS, 'transaction.state.log.min.isr', 'offsets.retention.minutes', VERIFICATION]

const brokerKey = (name: string): string => TOPIC_DEFAULTS[name] ?? name
const internalTopic = (name: string): string =>
  name.startsWith('offsets') ? '__consumer_offsets' : '__transaction_state'
const tool = (name: string, ...args: string[]): string =>
  `kafka-${name}.sh --bootstrap-server "$BOOTSTRAP" ${args.map(quoteShellWord).join(' ')}`

/** Without a topic, alters the cluster-wide default. */
function alterConfigs(topic: string | undefined, entries: readonly SettingEntry[]): string[] {
  if (entries.length === 0) return []
  const entity = topic === undefined ? ['brokers', '--entity-default'] : ['topics', '--entity-name', topic]
  const pairs = entries.map(([name, value]) => `${topic === undefined ? brokerKey(name) : name}=${value}`)
  return [tool('configs', '--alter', '--entity-type', ...entity, '--add-config', pairs.join(','))]
}

/** Replicas come first: a minimum above their number stops writes. */
const addReplicas = (topic: string | undefined, change: Change): AdviceStep[] =>
  pickChanged(change, [FACTOR, ...INTERNAL_FACTORS]).flatMap(([name, count]) => {
    const target = name === FACTOR ? topic : internalTopic(name)
    const partition = {
      topic: target ?? '<topic>',
      partition: 0,
      replicas: Array.from({ length: Number(count) }, (_, i) => i + 1),
    }
    const reassign = (action: string) =>
      tool('reassign-partitions', '--reassignment-json-file', 'replicas.json', action)
    return [
      ...stepWithLines(
        'edit',
        `Run at least ${count} brokers. In a new file replicas.json, list every partition of ${target ?? 'the existing topics'} with ${count} of your broker ids, current replicas first`,
        [JSON.stringify({ version: 1, partitions: [partition] })],
      ),
      ...stepWithLines('shell', 'Add the replicas, and repeat the second command until every partition is completed', [
        reassign('--execute'),
        reassign('--verify'),
      ]),
    ]
  })

function changeTopic(subject: AuditSubject, topic: string, change: Change): AdviceStep[] {
  const entries = pickChanged(change, TOPIC)
  const factor = pickChanged(change, [FACTOR])
  if (subject.platform === 'strimzi')
    return mergeIntoResource(
      'KafkaTopic',
      [...factor.map(([, count]) => `replicas: ${count}`), ...nestSettings('config', entries)],
      ` of ${topic}`,
    )
  if (entries.length + factor.length === 0) return []
  return [
    ...stepWithLines('shell', 'Change the existing topic', alterConfigs(topic, entries)),
    manualStep('If a file or script declares the topic, make the same change there.'),
  ]
}

function changeBrokers(subject: AuditSubject, change: Change, hasTopic: boolean): AdviceStep[] {
  const { platform, files } = subject
  const names = hasTopic ? BROKER_ONLY : [FACTOR, ...TOPIC, ...BROKER_ONLY]
  const entries = pickChanged(change, names)
  if (entries.length === 0) return []
  const overrides = entries.some(([name]) => TOPIC.includes(name))
    ? [
        manualStep(
          'Topics with a value of their own keep it: audit the output of kafka-topics --describe to find them.',
        ),
      ]
    : []
  const keyed = entries.map(([name, value]): SettingEntry => [brokerKey(name), value])
  if (platform === 'strimzi') return [...mergeIntoResource('Kafka', nestSettings('kafka.config', keyed)), ...overrides]
  const usesEnvironment =
    ['compose', 'kubernetes', 'dockerfile'].includes(platform ?? '') || files.some((file) => file.endsWith('.env'))
  const dialect: ConfigDialect = usesEnvironment
    ? {
        fallbackFile: "each broker's environment (Bitnami images use the prefix KAFKA_CFG_)",
        native: (key, value) => `KAFKA_${toEnvironmentName(key)}=${value}`,
      }
    : {
        fallbackFile: platform === 'msk' ? 'the server_properties of the MSK configuration' : 'server.properties',
        files: /(server|broker)[^/]*\.properties$/,
      }
  const dynamic = platform === 'msk' ? [] : entries.filter(([name]) => TOPIC.includes(name) || name === VERIFICATION)
  const restart =
    platform === 'msk'
      ? 'Update the cluster to the new revision of the configuration.'
      : 'Make the same edit for every broker and controller, and restart them one at a time.'
  return [
    ...stepWithLines(
      'shell',
      "On an existing cluster, set the cluster-wide value, which overrides the brokers' files",
      alterConfigs(undefined, dynamic),
    ),
    ...planEdits(subject, entries, { ...dialect, siblings: names, key: brokerKey, mapsEnvironment: true }),
    ...(dynamic.length < entries.length ? [manualStep(restart)] : []),
    ...overrides,
  ]
}

function planSteps(subject: AuditSubject, change: Change): AdviceStep[] {
  const topic = findScopeName(subject, 'topic')
  const internal = pickChanged(change, [OFFSETS_MIN_ISR, 'transaction.state.log.min.isr'])
  const features = pickChanged(change, FEATURES).map(([name, level]) =>
    tool('features', 'upgrade', '--feature', `${name}=${level}`),
  )
  const steps = [
    ...addReplicas(topic, change),
    ...(topic === undefined ? [] : changeTopic(subject, topic, change)),
    ...stepWithLines(
      'shell',
      'Change the existing internal topic',
      internal.flatMap(([name, value]) => alterConfigs(internalTopic(name), [[MIN_ISR, value]])),
    ),
    ...changeBrokers(subject, change, topic !== undefined),
    ...stepWithLines('shell', 'Once metadata.version is 4.0 or later, enable the feature', features),
    ...('transaction.version' in change.settings
      ? [manualStep('Upgrade transactional producers to a 4.0 client or later.')]
      : []),
    ...changeKafkaClients(subject, change),
  ]
  const first = steps.find(({ kind }) => kind === 'shell')
  return steps.map((step) =>
    step === first ? { ...step, text: `${step.text} (BOOTSTRAP is a broker's host:port)` } : step,
  )
}

const STORAGE = 'brokers need more disk space'

export const kafkaAdviser: Adviser = {
  steps: planSteps,
  format: (name, value, subject) => {
    if (name === OFFSETS_MIN_ISR) return `${MIN_ISR}=${value} on __consumer_offsets`
    if (findScopeName(subject, 'topic') === undefined) return `${brokerKey(name)}=${value}`
    return `${name === FACTOR ? 'replication.factor' : name}=${value}`
  },
  inherited: (subject, { settings }) =>
    MIN_ISR in settings && findScopeName(subject, 'topic') === undefined
      ? { [OFFSETS_MIN_ISR]: settings[MIN_ISR]! }
      : {},
  costs: {
    [FACTOR]: 'every replica takes disk space and replication traffic',
    [MIN_ISR]: 'lost availability: writes are refused while fewer than min.insync.replicas replicas are in sync',
    acks: 'lost availability: writes are refused while fewer than min.insync.replicas replicas are in sync',
    'unclean.leader.election.enable': 'lost availability: a partition stays offline until an in-sync replica returns',
    'eligible.leader.replicas.version': 'a partition can stay offline until an eligible replica returns',
    'retention.ms': STORAGE,
    'retention.bytes': 'no size limit keeps the disks from filling up',
    'delete.retention.ms': STORAGE,
    'max.in.flight.requests.per.connection': 'a producer sends one batch per round trip to each broker',
    'transactional.id': 'lost availability: processing stops while the transaction coordinator is unavailable',
    'isolation.level': 'an open transaction delays consumers until it ends',
    'auto.offset.reset': 'a group without offsets reads all retained records',
  },
}
