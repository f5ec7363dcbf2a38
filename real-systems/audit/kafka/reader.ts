/** Reads Kafka settings, and decides whether a file configures a broker, a topic or a client. */

import { findEphemeralStorage } from '../deploy/operators.js'
import type { ServerProfile } from '../deploy/server.js'
import { readSpringProfiles } from '../deploy/spring.js'
import { type ConfigUnit, type DocumentUnit, flattenUnit } from '../deploy/unit.js'
import { type ConfigEntry, findEffective, noteAt, PRECEDENCE, renameEntry } from '../files/entry.js'
import { readFlatSettings } from '../files/properties.js'
import { splitCommand } from '../files/shell.js'
import { applyFallbacks, parseText } from '../files/text.js'
import { childNode, selectChildren, selectNode, selectText } from '../files/tree.js'
import { addEntries, type ConfigPart, createPart, type ReadContext, type SystemReader } from '../reading/reader.js'
import { findMissingController, inferVersionRange, linkBrokers, readBroker } from './brokers.js'
import { CLIENT_ALIASES, CONSUMER_SETTINGS, PRODUCER_SETTINGS } from './client-libraries.js'
import { inheritWorkers, readKafkaClients } from './clients.js'
import { type KafkaEntry, parseDescribeOutput, RANKS } from './describe.js'
import { AVAILABILITY, findFragileQuorum, findUpgrade, markMixedGroups } from './hazards.js'
import { BROKER_ONLY, convertKafkaUnits, isBrokerSetting, TOPIC_ONLY, toBrokerEntries, toKafkaName } from './names.js'
import { readSpringClients } from './spring.js'
import { createTopic, readTopicCommands, readTopicResource } from './topics.js'

const profile: ServerProfile = {
  product: /^(kafka(-native|-kraft)?|cp-(enterprise-)?kafka|cp-server|confluent-local)$/,
  kinds: /^aws_msk_(cluster|configuration)$/,
  server:
    /^(kafka-server-start(\.sh)?|KAFKA_(CFG_)?(PROCESS_ROLES|ADVERTISED_(LISTENERS|HOST_NAME)|MIN_INSYNC_REPLICAS|OFFSETS_TOPIC_REPLICATION_FACTOR))$/,
  tools:
    /^(kafka-(topics|configs|acls|features|[\w-]+-(test|election|groups|partitions|offsets|records|versions|dirs)|(console|verifiable|mirror)-\w+)|zookeeper-server-start|connect-\w+|cub)(\.sh)?$/,
  configFile: /(server|kafka|broker|controller)[\w.-]*\.properties$|^readOnlyConfig$/,
  chartKeys: ['kraft.enabled', 'listeners.interbroker', 'provisioning.topics'],
  readsEnv: /^/,
  durablePromises: ['no-loss'],
  dataFolder: ({ product }) =>
    /confluent|cp-/.test(product)
      ? '/var/lib/kafka/data'
      : /debezium|wurstmeister/.test(product)
        ? '/kafka/data'
        : '/tmp',
  replication: {
    promises: [...AVAILABILITY, 'survives-disk-loss'],
    evidence: /^controller\.quorum\.\S+=.*,|^default\.replication\.factor=[2-9]/,
  },
}

const IDENTITY = /^(broker\.id|log\.dirs|zookeeper\.connect|(advertised\.)?listeners|min\.insync\.replicas)$/

const readNodePool = ({ root, namespace }: DocumentUnit): ConfigPart =>
  createPart(root, 'overlay', findEphemeralStorage(selectNode(root, 'spec'), profile), {
    id: ['pool', ...selectChildren(root, 'spec.roles').map(({ text }) => text)].join(' '),
    isIncidental: true,
    namespace,
    replicas: Number(selectText(root, 'spec.replicas')),
    parent: childNode(selectNode(root, 'metadata.labels'), 'strimzi.io/cluster')?.text,
  })

function readToolOutput(unit: ConfigUnit): ConfigPart[] {
  const entries: (ConfigEntry & KafkaEntry)[] = parseText(
    unit.source,
    'output',
    (text) => parseDescribeOutput(text).entries,
  ).filter(({ name }) => name !== '')
  const groups = Map.groupBy(entries, ({ topic, broker }) =>
    topic === undefined ? `broker ${broker}` : `topic ${topic}`,
  )
  const hasSeveralBrokers = new Set(entries.flatMap(({ broker }) => broker ?? [])).size > 1
  return [...groups.values()].map((own) => {
    const { topic, broker } = own[0]!
    if (topic !== undefined) return createTopic(own[0]!, topic, own, { isAmendment: true })
    return createPart(
      unit,
      broker !== undefined && hasSeveralBrokers ? 'server' : 'overlay',
      own.map(convertKafkaUnits),
      { id: broker, scope: broker === undefined ? undefined : { kind: 'server', name: broker } },
    )
  })
}

/** `min.insync.replicas` has one name for brokers and topics, so the rest of the file, or its name, must tell them apart. */
function readKeys(unit: ConfigUnit, written: readonly ConfigEntry[], { files, isForced }: ReadContext): ConfigPart[] {
  const clients = readKafkaClients(unit, written, isForced)
  const entries = written
    .map(toKafkaName)
    .filter(({ name }) => ![...PRODUCER_SETTINGS, ...CONSUMER_SETTINGS].includes(name))
  const isNative = (entry: ConfigEntry): boolean =>
    isForced || /kafka/i.test(entry.written + unit.name) || entry.written === entry.name
  const has = (test: (name: string) => boolean): boolean => entries.some((entry) => isNative(entry) && test(entry.name))
  // Trino's node.properties has a node.id too, and old consumers have zookeeper.connect.
  const isBroker =
    has((name) => BROKER_ONLY.test(name) && !(name === 'zookeeper.connect' && clients.length > 0)) &&
    !has((name) => name === 'node.environment')
  const ownsTopics = clients.some(({ role, id }) => id !== undefined || role === 'data' || role === 'ignored')
  if (!isBroker && (ownsTopics || !has(isBrokerSetting))) return clients
  if (!isBroker && (has((name) => TOPIC_ONLY.test(name)) || /topic/i.test(unit.name)))
    return [createTopic(unit, unit.name.replace(/\.\w+$/, ''), entries), ...clients]
  // Applications and automation have such keys too, so a file in a folder needs a broker's name or identity.
  const identity = entries.filter(({ name }) => IDENTITY.test(name))
  const isOwn = profile.configFile.test(unit.name) || has((name) => name === 'process.roles') || identity.length > 1
  if (files.isDiscovered(unit.file) && !isOwn) return clients
  const id = (findEffective(entries, 'node.id') ?? findEffective(entries, 'broker.id'))?.text
  return [
    createPart(unit, 'server', entries.flatMap(toBrokerEntries), { id, versionRange: inferVersionRange(entries) }),
    ...clients,
  ]
}

/** Quotes and trailing comments are fine in `.env` and TOML, but Kafka takes them for part of a property's value. */
function remarkOnQuotes(part: ConfigPart, rows: readonly string[]): ConfigPart {
  const quoted = part.entries.filter(
    ({ name, line, syntax }) =>
      syntax === 'properties' &&
      (isBrokerSetting(name) || PRODUCER_SETTINGS.includes(name)) &&
      /["']|\s#/.test(rows[line - 1] ?? ''),
  )
  const remarks = quoted.map((entry) =>
    noteAt(entry, { remark: `Kafka takes quotes and trailing comments for part of the value of ${entry.name}` }),
  )
  return addEntries(part, remarks)
}

function readUnit(unit: ConfigUnit, { files, isForced }: ReadContext): ConfigPart[] {
  const { source } = unit
  if (unit.type === 'text') {
    if (/\.sh$/.test(unit.name) && source.text.includes('--create'))
      return readTopicCommands(splitCommand({ ...source, line: source.lines?.[0] ?? 1 }))
    if (/\.([cs]ql|[cm]?[jt]s|py|go|java|scala|kt|rb|cs|md|xml)$/.test(unit.name)) return []
    if (!isForced && !/kafka|acks|topic|\w\.[a-z]+[ \t"]*[=:]|Feature:/i.test(source.text)) return []
    const described = readToolOutput(unit)
    if (described.length > 0)
      return [
        ...described,
        ...readKeys(unit, readFlatSettings({ ...source, text: parseDescribeOutput(source.text).rest }), {
          files,
          isForced: false,
        }),
      ]
    // Keys inside braces, as in HOCON and Logstash, lose their context when read line by line.
    if (/\{[ \t]*$/m.test(source.text.replace(/^[ \t]*#.*/gm, '')) && !unit.name.endsWith('.properties')) return []
  }
  if (unit.type === 'document') {
    if (unit.kind.endsWith('/KafkaNodePool')) return [readNodePool(unit)]
    const resource = readTopicResource(unit)
    if (resource.length > 0 || (unit.kind !== '' && !/kafka|msk/i.test(unit.kind))) return resource
  }
  const topics = unit.type === 'container' ? readTopicCommands(unit.args) : []
  const profiles = isForced || /kafka/i.test(source.text + source.file) ? readSpringProfiles(unit, files) : undefined
  const spring = profiles?.flatMap((each) => readSpringClients(unit, each)) ?? []
  if (spring.length > 0) return [...topics, ...spring]
  const parts =
    unit.type === 'container'
      ? readKafkaClients(unit, flattenUnit(unit), false)
      : readKeys(unit, flattenUnit(unit), { files, isForced })
  return [
    ...topics,
    ...(source.file.endsWith('.properties')
      ? parts.map((part) => remarkOnQuotes(part, source.text.split('\n')))
      : parts),
  ]
}

/** Each replication factor with its names and its default. */
const FACTORS = [
  [['default.replication.factor', 'replication.factor'], 1],
  [['offsets.topic.replication.factor'], 3],
  [['transaction.state.log.replication.factor'], 3],
] as const

function complete(entries: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  // __consumer_offsets inherits the broker's minimum, never that of the audited topic.
  const minimum = findEffective(
    entries.filter(({ rank }) => rank !== RANKS.DYNAMIC_TOPIC_CONFIG),
    'min.insync.replicas',
  )
  const inherited =
    minimum && !findEffective(entries, 'offsets.topic.min.insync.replicas')
      ? [renameEntry(minimum, 'offsets.topic.min.insync.replicas')]
      : []
  const server = parts.find(({ role }) => role === 'server')
  const brokers = server?.replicas ?? Number.POSITIVE_INFINITY
  const impossible = FACTORS.flatMap(([names, fallback]) => {
    const set = findEffective(entries, ...names)
    const factor = Number(applyFallbacks(set?.text ?? String(fallback)))
    const unknown = `${names[0]}=${factor} needs more than the ${brokers} deployed ${brokers === 1 ? 'broker' : 'brokers'}, so the topic cannot be created (if there are more: --assume ${names[0]}=${factor})`
    return factor > brokers ? [noteAt(server!, { name: names[0], unknown, rank: PRECEDENCE.unread })] : []
  })
  return [
    ...inherited,
    ...impossible,
    ...findUpgrade(entries),
    ...findFragileQuorum(entries),
    ...findMissingController(entries),
  ]
}

const UNRELATED = [
  // Common names that other software uses too.
  /(?<!(kafka|producer|send\.max)\.)retries$/,
  /(?<!(kafka|consumer)\.)group\.id$/,
  /(delta|delete|update|merge|transaction)\.isolation\.level$/,
  // Internal topics of Connect, MirrorMaker and Confluent's components.
  /(^connect|storage|(syncs|heartbeats|checkpoints|kafkastore|deadletterqueue)\.topic)\.replication\.factor$/,
  /(confluent|ksql|share\.coordinator|remote\.log|metadata\.max|local|control\.center)\.[\w.]*(replication\.factor|min\.isr|retention\.(ms|bytes))$/,
  // Other broker settings, and names of metrics.
  /share\.auto\.offset\.reset$|offsets\.commit\.required\.acks$|^io\.confluent\./,
]

export const kafkaReader: SystemReader = {
  profile,
  serverFile: /\.(properties|env)|^\.env|^[^.]*$/,
  readServer: readBroker,
  readUnit,
  complete,
  link: (parts) => markMixedGroups(inheritWorkers(linkBrokers(parts))),
  clientSettings: new RegExp(`^(${[...PRODUCER_SETTINGS, ...CONSUMER_SETTINGS].join('|')})$`),
  spellings: {
    ...CLIENT_ALIASES,
    'log.retention.hours': 'retention.ms',
    'log.retention.minutes': 'retention.ms',
    'processing.guarantee': 'transactional.id',
    'enable.auto.offset.store': 'consumer.processing',
    'min.isr': 'min.insync.replicas',
  },
  unrelated: new RegExp(UNRELATED.map(({ source }) => source).join('|')),
  hint: 'pass properties files, or the output of kafka-configs --describe --all',
}
