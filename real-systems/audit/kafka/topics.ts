/** Reads topic definitions: KafkaTopic and Terraform resources and `kafka-topics --create`. */
import type { DocumentUnit } from '../deploy/unit.js'
import { type ConfigEntry, deriveEntry, noteAt, renameEntry, withRank } from '../files/entry.js'
import { readAssignmentOptions, readLongOptions, type ShellWord } from '../files/shell.js'
import { type ConfigNode, childNode, flattenTree, nodeToEntry, selectNode, selectText } from '../files/tree.js'
import { type ConfigPart, createPart } from '../reading/reader.js'
import type { SettingLocation } from '../subject.js'
import { RANKS } from './describe.js'
import { convertKafkaUnits, isBrokerSetting, toKafkaName } from './names.js'

const FACTOR_KEYS = ['replicas', 'replicationFactor', 'replication_factor', 'replication-factor', 'replication']
const CONFIG_KEYS = ['config', 'configs', 'settings', 'properties', 'data']
/** Settings of internal topics, each with the broker setting that it stands for. */
const INTERNAL: Readonly<Record<string, string>> = {
  '__consumer_offsets replication.factor': 'offsets.topic.replication.factor',
  '__consumer_offsets min.insync.replicas': 'offsets.topic.min.insync.replicas',
  '__transaction_state replication.factor': 'transaction.state.log.replication.factor',
  '__transaction_state min.insync.replicas': 'transaction.state.log.min.isr',
}

export function createTopic(
  location: SettingLocation,
  name: string,
  written: readonly ConfigEntry[],
  rest: Partial<ConfigPart> = {},
): ConfigPart {
  const entries = written.map((entry) => convertKafkaUnits({ rank: RANKS.DYNAMIC_TOPIC_CONFIG, ...toKafkaName(entry) }))
  if (!name.startsWith('__')) return createPart(location, 'data', entries, { scope: { kind: 'topic', name }, ...rest })
  return createPart(
    location,
    'overlay',
    entries.map((entry) => {
      const setting = INTERNAL[`${name} ${entry.name}`]
      return setting === undefined ? { ...entry, isIgnored: true } : renameEntry(entry, setting)
    }),
  )
}

function readTopicNode(node: ConfigNode): ConfigEntry[] {
  const factor = selectNode(node, ...FACTOR_KEYS)
  const config = selectNode(node, ...CONFIG_KEYS)
  const direct = node.children
    .map((child) => nodeToEntry(child))
    .filter((entry) => isBrokerSetting(toKafkaName(entry).name))
  const computed = config?.text
    ? [
        noteAt(config, {
          name: '*',
          unknown: "the topic's configuration is computed: pass the output of kafka-topics --describe",
        }),
      ]
    : []
  return [
    ...computed,
    ...(factor ? [nodeToEntry(factor, 'replication.factor')] : []),
    ...direct,
    ...flattenTree(config),
  ]
}

export function readTopicResource({ root, kind, name }: DocumentUnit): ConfigPart[] {
  if (!/\/KafkaTopic|kafka.*\/Topic$|(kafka|msk)_topic$/.test(kind) && selectText(root, 'topic_name') === undefined)
    return []
  const spec = selectNode(root, 'spec.forProvider', 'spec') ?? root
  const parent = childNode(selectNode(root, 'metadata.labels'), 'strimzi.io/cluster')?.text
  const hosted = kind.startsWith('confluent_')
    ? [noteAt(root, { unsupported: "Confluent Cloud's storage engine is not modelled" })]
    : []
  return [
    createTopic(
      root,
      selectText(spec, 'topicName', 'topic_name', 'name') ?? name,
      [...readTopicNode(spec), ...hosted],
      { parent, ...(kind.includes('strimzi') && { platform: 'strimzi' }) },
    ),
  ]
}

/** An assignment lists the brokers of each partition, as in `1:2,2:3`. The partition with the fewest counts. */
const countAssignedReplicas = (entry: ConfigEntry): ConfigEntry =>
  deriveEntry(
    entry,
    'replication.factor',
    /^[\d:, ]+$/.test(entry.text)
      ? Math.min(...entry.text.split(',').map((brokers) => brokers.split(':').length))
      : entry.text,
  )

export function readTopicCommands(words: readonly ShellWord[]): ConfigPart[] {
  let index = 0
  return [...Map.groupBy(words, ({ text }) => String(text === ';' ? ++index : index)).values()].flatMap((command) => {
    const options = readLongOptions(command)
    const topic = options.find(({ name }) => name === 'topic')
    if (topic === undefined || !options.some(({ name }) => name === 'create')) return []
    const entries = [
      ...options.filter(({ name }) => name === 'replication-factor'),
      ...options.filter(({ name }) => name === 'replica-assignment').map(countAssignedReplicas),
      ...readAssignmentOptions(command, '--config'),
    ]
    return [createTopic(topic, topic.text, withRank(entries, RANKS.DYNAMIC_TOPIC_CONFIG))]
  })
}

/** Reads `KAFKA_CREATE_TOPICS`, a list of `name:partitions:replicas[:cleanup.policy]`. */
export const readTopicVariable = (node: ConfigNode): ConfigPart[] =>
  [...(node.text ?? '').matchAll(/(?<![\w.-])([\w.-]+):\d+:(\d+)(?::(compact|delete))?/g)].map(
    ([, name, factor, policy = '']) =>
      createTopic(
        node,
        name!,
        Object.entries({ 'replication.factor': factor!, 'cleanup.policy': policy }).map(([setting, text]) => ({
          ...nodeToEntry(node, setting),
          text,
          isDerived: true,
        })),
      ),
  )
