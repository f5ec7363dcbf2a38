/** Reads deployed Kafka brokers: containers, Strimzi and Amazon MSK. */

import { mayShareNamespace } from '../deploy/kubernetes.js'
import type { DeployedServer } from '../deploy/server.js'
import {
  type ConfigEntry,
  findEffective,
  ignoreEntry,
  noteAt,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  withRank,
} from '../files/entry.js'
import { filterNearest } from '../files/file-set.js'
import { readFlatSettings } from '../files/properties.js'
import { readAssignmentOptions } from '../files/shell.js'
import { nodeToEntry, selectNode, selectText } from '../files/tree.js'
import {
  addEntries,
  type ConfigPart,
  createServerPart,
  markAmbiguous,
  parseVersionTag,
  type StatedVersion,
} from '../reading/reader.js'
import { isVersionAtLeast } from '../setting.js'
import { checkQuorum } from './hazards.js'
import { isBrokerSetting, toBrokerEntries, toKafkaName } from './names.js'
import { readTopicCommands, readTopicVariable } from './topics.js'

/** The Kafka version in the first release of each major version of Confluent Platform. Minor versions advance together. */
const CONFLUENT: Readonly<Record<string, readonly [number, number]>> = {
  4: [1, 0],
  5: [2, 0],
  6: [2, 6],
  7: [3, 0],
  8: [4, 0],
}

const WITH_ZOOKEEPER = { to: '3.9' }

function readVersion({ tag: word, product }: DeployedServer): StatedVersion | undefined {
  if (word === undefined || /debezium/.test(product)) return undefined
  const version = parseVersionTag(
    { ...word, text: word.text.replace(/^2\.1[1-3]-|^.*kafka-/, '') },
    { 2: '2.8', 3: '3.9' },
  )
  if (version === undefined || !/confluent|cp-/.test(product)) return version
  const [major = '', minor = '0', patch = '0'] = version.text.split('.')
  const base = CONFLUENT[major]
  if (base === undefined)
    return Number(major) > 8 ? undefined : { ...version, series: undefined, text: minor === '3' ? '0.11' : '0.10' }
  // A major version of Confluent Platform spans several of Kafka.
  if (version.series !== undefined) return undefined
  // The producer's idempotence default was broken in 3.0.0 and 3.1.0, which the first patch releases of 7.0 and 7.1 contain.
  return {
    ...version,
    text: `${base[0]}.${base[1] + Number(minor)}${major === '7' && Number(minor) < 2 && Number(patch) > 3 ? '.1' : ''}`,
  }
}

/** Kafka 4.0 removed ZooKeeper, and 2.8 introduced KRaft. */
export function inferVersionRange(entries: readonly ConfigEntry[]): ConfigPart['versionRange'] {
  if (findEffective(entries, 'zookeeper.connect')) return WITH_ZOOKEEPER
  return findEffective(entries, 'process.roles') && { from: '2.8' }
}

function readMskDefaults(server: DeployedServer): ConfigEntry[] {
  const { root } = server
  const subnets = selectNode(
    root,
    'broker_node_group_info.client_subnets',
    'broker_node_client_subnets',
    'client_subnets',
    'subnet_ids',
  )
  const brokers = Number(selectText(root, 'number_of_broker_nodes', 'number_of_nodes'))
  // The number of brokers is a multiple of the number of zones.
  const zones = subnets?.children.length || (brokers % 2 === 1 ? 3 : brokers % 3 > 0 ? 2 : undefined)
  const factor = zones === 2 ? 2 : 3
  const replicas = productDefaults(server, 'Amazon MSK', {
    'default.replication.factor': factor,
    'min.insync.replicas': factor - 1,
    'offsets.topic.replication.factor': factor,
  })
  const isExpress = server.pairs.some(({ name, text }) => name.endsWith('instance_type') && text.startsWith('express.'))
  return [
    ...replicas.map((entry) =>
      zones === undefined ? { ...entry, assumption: 'the cluster spans three availability zones' } : entry,
    ),
    ...productDefaults(server, 'Amazon MSK', {
      'unclean.leader.election.enable': selectText(root, 'storage_mode') !== 'TIERED',
    }),
    ...(isExpress ? [noteAt(server, { unsupported: 'the storage of MSK Express brokers is not modelled' })] : []),
  ]
}

/** Some images start from Kafka's sample file, which is written for a single broker. */
function readImageDefaults(server: DeployedServer): ConfigEntry[] {
  const { product, env, texts, root } = server
  const usesSample =
    /bitnami|wurstmeister|debezium|ubuntu\/|confluent-local/.test(product) ||
    (product.includes('apache/') && !env.some(({ key }) => key.startsWith('KAFKA_')))
  return usesSample && root === undefined && texts.length === 0
    ? productDefaults(server, 'the image', {
        'offsets.topic.replication.factor': 1,
        'transaction.state.log.replication.factor': 1,
        'transaction.state.log.min.isr': 1,
      })
    : []
}

export function readBroker(server: DeployedServer): ConfigPart[] {
  const { env, args } = server
  // Connect and topic setup jobs often run in the broker's image.
  if (env.some(({ key }) => /^CONNECT_|^KAFKA_CONNECT_BOOTSTRAP/.test(key))) return []
  const topics = env.filter(({ key }) => key === 'KAFKA_CREATE_TOPICS').flatMap(readTopicVariable)
  return [readNode(server), ...readTopicCommands(args), ...topics]
}

function readNode(server: DeployedServer): ConfigPart {
  const { root, env, args, product } = server
  const isBitnami = product.includes('bitnami')
  const variables = env.filter(({ key }) => key.startsWith('KAFKA_')).map((node) => toKafkaName(nodeToEntry(node)))
  const pairs = server.pairs.map((pair) => toKafkaName(renameEntry(pair, pair.written!)))
  const entries = [
    ...markAmbiguous(pairs.filter(({ name }) => isBrokerSetting(name))),
    ...pairs.filter(({ name }) => /(protocol|format)\.version$/.test(name)),
    ...server.texts.flatMap(readFlatSettings),
    ...withRank(variables, PRECEDENCE.env).map((entry) => {
      const isForeign =
        isBrokerSetting(entry.name) &&
        (isBitnami || /apache|confluent|wurstmeister/.test(product)) &&
        entry.written!.startsWith('KAFKA_CFG_') !== isBitnami
      return isForeign
        ? {
            ...entry,
            unknown: `this image may ignore ${entry.written}: it expects the prefix ${isBitnami ? 'KAFKA_CFG_' : 'KAFKA_'}`,
          }
        : entry
    }),
    ...readAssignmentOptions(args, '--override'),
  ].flatMap((entry) =>
    isBrokerSetting(entry.name) || /^(zookeeper\.connect|process\.roles|controller\.quorum\..*)$/.test(entry.name)
      ? toBrokerEntries(entry)
      : [ignoreEntry(entry)],
  )
  const platform = server.platform === 'terraform' ? 'msk' : server.platform
  const metadata = selectNode(root, 'kafka.metadataVersion')
  const lacks = (since: string, feature: string): ConfigEntry[] =>
    metadata?.text !== undefined && !isVersionAtLeast(metadata.text.split('-')[0]!, since)
      ? productDefaults(metadata, 'the metadata version', { [feature]: 0 })
      : []
  const defaults = [
    ...(platform === 'msk' ? readMskDefaults(server) : readImageDefaults(server)),
    ...lacks('4.1', 'eligible.leader.replicas.version'),
    ...lacks('4.0', 'transaction.version'),
  ]
  return createServerPart(server, [...defaults, ...entries], {
    platform,
    version: readVersion(server),
    versionRange: selectNode(root, 'zookeeper') ? WITH_ZOOKEEPER : inferVersionRange(entries),
    replicas: server.replicas ?? (Number(selectText(root, 'number_of_broker_nodes')) || undefined),
  })
}

const rolesOf = ({ entries }: ConfigPart): string => findEffective(entries, 'process.roles')?.text ?? ''
const NO_CONTROLLER = '(no controller)'
const CONTROLLED = ['default.replication.factor', 'min.insync.replicas', 'unclean.leader.election.enable']

/**
 * The active controller creates topics and elects leaders by its own settings. With eligible leader replicas, which exist
 * since 4.0, its minimum of replicas also overrides that of the brokers. All else is still up to a broker.
 */
function combineWithBroker(controller: ConfigPart, broker: ConfigPart): ConfigPart {
  const isMinimum = ({ name }: ConfigEntry): boolean => name === 'min.insync.replicas'
  const ofBroker = broker.entries
    .filter((entry) => !CONTROLLED.includes(entry.name) || isMinimum(entry))
    .map((entry) =>
      isMinimum(entry) ? { ...entry, appliesIn: (version: string) => !isVersionAtLeast(version, '4.0') } : entry,
    )
  const own = controller.entries
    .filter(({ name }) => CONTROLLED.includes(name) || name === '*' || name === '')
    .map((entry) =>
      isMinimum(entry) ? { ...entry, appliesIn: (version: string) => isVersionAtLeast(version, '4.0') } : entry,
    )
  return { ...controller, id: 'controller', entries: [...ofBroker, ...own] }
}

const sum = (parts: readonly ConfigPart[]): number => parts.reduce((total, { replicas = 0 }) => total + replicas, 0)

function addNodePools(cluster: ConfigPart, parts: readonly ConfigPart[]): ConfigPart {
  const pools = parts.filter((part) => part.id?.startsWith('pool') && mayShareNamespace(part, cluster))
  const own = pools.filter(({ parent }) => parent === cluster.scope?.name)
  const withRole = (role: string): ConfigPart[] =>
    filterNearest(cluster.file, own).filter(({ id }) => id!.includes(role))
  const [brokers, controllers] = [withRole('broker'), withRole('controller')]
  const replicas = sum(brokers) || cluster.replicas
  const hazard = 'the KafkaNodePool resources, which define the storage, were not found'
  const notes = replicas === undefined ? [noteAt(cluster, { hazard, promises: ['no-loss'] })] : []
  if (brokers.some((pool) => controllers.includes(pool))) notes.push(...checkQuorum(cluster, sum(controllers)))
  return { ...addEntries(cluster, notes), replicas }
}

/** Relates brokers to their controllers, and sums up the brokers of each file and of Strimzi's node pools. */
export function linkBrokers(parts: readonly ConfigPart[]): ConfigPart[] {
  const servers = parts.filter(({ role }) => role === 'server')
  const brokers = servers.filter((part) => rolesOf(part) !== 'controller')
  return parts.map((part) => {
    if (part.role !== 'server') return part
    const nearest = filterNearest(part.file, brokers)[0]
    const linked = rolesOf(part) === 'controller' && nearest ? combineWithBroker(part, nearest) : part
    if (part.platform === 'strimzi') return addNodePools(part, parts)
    const isContainer = part.platform === 'compose' || part.platform === 'kubernetes'
    const isNear = ({ file }: ConfigPart): boolean => part.platform !== 'compose' || file === part.file
    const found = servers.filter((other) => rolesOf(other).includes('controller') && isNear(other))
    const controllers = rolesOf(part) === 'broker' ? filterNearest(part.file, found) : []
    const notes = rolesOf(part) === 'broker' && found.length === 0 ? [noteAt(part, { name: NO_CONTROLLER })] : []
    const peers = isContainer ? brokers.filter(({ file }) => file === part.file) : []
    return { ...addEntries(linked, notes), controllers, replicas: sum(peers) || part.replicas }
  })
}

/** Without the controllers' settings, only values of a topic or of the running cluster are certain. */
export function findMissingController(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const marker = findEffective(entries, NO_CONTROLLER)
  const isCertain = (pattern: RegExp): boolean =>
    entries.some(({ name, rank = 0 }) => pattern.test(name) && rank >= PRECEDENCE.runtime)
  if (marker === undefined || (isCertain(/^(default\.)?replication\.factor$/) && isCertain(/^min\.insync/))) return []
  const hazard =
    "the controllers decide the replicas of new topics and their minimum: pass the controllers' configuration too"
  return [noteAt(marker, { hazard, promises: ['no-loss', 'survives-disk-loss', 'writes-available'] })]
}
