/** Reads Redis and Sentinel settings from their files, from CONFIG GET and from deployments. */

import type { DeployedServer } from '../deploy/server.js'
import { volatileStorageNote } from '../deploy/storage.js'
import type { ConfigUnit } from '../deploy/unit.js'
import {
  type ConfigEntry,
  deriveEntry,
  findEffective,
  formatSettingLocation,
  ignoreEntry,
  isEnabledText,
  noteAt,
  productDefaults,
  sortByRank,
  withRank,
} from '../files/entry.js'
import type { ConfigFileSet } from '../files/file-set.js'
import { SettingsError } from '../files/limits.js'
import { readLongOptions } from '../files/shell.js'
import { type ConfigText, parseText } from '../files/text.js'
import { nodeToEntry, selectNode } from '../files/tree.js'
import {
  type ConfigPart,
  createPart,
  createServerPart,
  indexSettingNames,
  parseVersionTag,
  type ReadContext,
  type SystemReader,
} from '../reading/reader.js'
import { demoteReplicas } from '../reading/replicas.js'
import { parseDirectives } from './directives.js'
import { findEviction, findUnpromotable } from './hazards.js'
import {
  countSentinels,
  readOperatorSentinel,
  readSentinelDirectives,
  readSentinelServer,
  unknownQuorum,
} from './sentinel.js'
import { redisSettings } from './settings.js'

const KNOWN = indexSettingNames(redisSettings)
const DURABLE = ['survives-restart', 'keeps-data-set']
const YES_OR_NO: Readonly<Record<string, string>> = { true: 'yes', false: 'no' }
const TYPICAL_KEYS =
  /^[ \t]*(sentinel (monitor|myid)|save (\d|"")|(replica|slave)of |(append(only|fsync)|min-(replicas|slaves)-[\w-]+|maxmemory-policy|protected-mode|dbfilename|requirepass|masterauth|cluster-enabled)([ \t]|$))|"appendonly"/im

function readText(source: ConfigText, files: ConfigFileSet): ConfigEntry[] {
  const entries = files.expandIncludes(source, '.conf', (each) => parseText(each, 'conf', parseDirectives))
  const commented = entries.find(({ name, text }) => KNOWN.has(name) && /(^| )#/.test(text))
  if (commented)
    throw new SettingsError(
      `expected the comment after ${commented.name} on a line of its own: Redis reads it as part of the value, and does not start ${formatSettingLocation(commented)}`,
    )
  return entries
}

/** `save` lines add up, and `save ""` clears those before it. */
function accumulateSaves(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const saves = sortByRank(entries.filter(({ name }) => name === 'save'))
  const hasPoints = (entry: ConfigEntry | undefined): boolean =>
    entry !== undefined &&
    !entry.defaultOf &&
    entry.text.length < 200 &&
    Boolean(redisSettings.save.kind.read(entry.text))
  for (const [i, entry] of saves.entries()) {
    if (!hasPoints(saves[i - 1]) || !hasPoints(entry)) continue
    saves[i] = { ...entry, text: `${saves[i - 1]!.text} ${entry.text}` }
    saves[i - 1] = ignoreEntry(saves[i - 1]!)
  }
  let next = 0
  return entries.map((entry) => (entry.name === 'save' ? saves[next++]! : entry))
}

const followsPrimary = (entries: readonly ConfigEntry[]): boolean =>
  entries.some(({ name, text }) => /^(replica|slave)of$/.test(name) && !/^(no one)?$/i.test(text))

/** The operator uses an emptyDir by default, and applies `customConfig` with CONFIG SET once the server runs. */
function readRedisFailover(server: DeployedServer): ConfigEntry[] {
  const hazard =
    'the operator applies customConfig only after Redis has started, so a restart ignores the append-only file: add --appendonly yes --appendfsync always to spec.redis.command'
  return [
    ...productDefaults(server, 'the operator', { save: '900 1 300 10' }),
    ...(selectNode(server.root, 'redis.storage.persistentVolumeClaim') ? [] : [volatileStorageNote(server, DURABLE)]),
    ...(['--appendonly', '--appendfsync'].every((flag) => server.args.some(({ text }) => text === flag))
      ? []
      : [noteAt(server, { hazard, promises: ['survives-restart'] })]),
  ]
}

/** Returns the settings that the image or operator applies before the user's own. */
function readPackaging(server: DeployedServer): ConfigEntry[] {
  const { product, platform, env, args, texts } = server
  if (platform === 'redis-operator') return readRedisFailover(server)
  if (
    product.includes('bitnami') &&
    !args.some(({ text }) => text.endsWith('-server')) &&
    !texts.some(({ name }) => /^(redis|valkey)\.conf$/.test(name))
  ) {
    const variables = env.flatMap((node) => {
      const entry = nodeToEntry(node)
      if (node.key.endsWith('_AOF_ENABLED'))
        return [{ ...entry, name: 'appendonly', text: YES_OR_NO[entry.text] ?? entry.text }]
      return node.key.endsWith('_RDB_POLICY') ? [deriveEntry(entry, 'save', entry.text.replaceAll('#', ' '))] : []
    })
    return [...productDefaults(server, "Bitnami's image", { appendonly: 'yes', save: '' }), ...withRank(variables, -1)]
  }
  // Without a configuration file or arguments, even versions before 6.2 take snapshots.
  return texts.length === 0 && args.length <= 1
    ? productDefaults(server, 'redis-server without arguments', { save: '3600 1 300 100 60 10000' })
    : []
}

function readServer(server: DeployedServer, files: ConfigFileSet): ConfigPart[] {
  const { product, args, env } = server
  const fromFiles = server.texts.flatMap((text) => readText(text, files))
  const flags = readLongOptions(args, 12).map((entry) => ({ ...entry, name: entry.name.toLowerCase() }))
  const isSentinel = product.includes('sentinel') || args.some(({ text }) => /-sentinel$/.test(text))
  if (server.container && (isSentinel || /sentinel[-_\d]*$/.test(server.name)))
    return readSentinelServer(server, [...fromFiles, ...flags])
  const entries = [...readPackaging(server), ...fromFiles, ...flags, ...readOperatorSentinel(server)]
  if (/(redis|valkey)-cluster/.test(product)) entries.push(noteAt(server, { name: 'cluster-enabled', text: 'yes' }))
  if (server.platform === 'terraform')
    entries.push(
      noteAt(server, {
        unsupported:
          'a managed service replaces the persistence and failover of Redis with its own, which are not modelled',
      }),
    )
  const isReplica =
    followsPrimary(entries) ||
    env.some(({ key, text = '' }) => key.endsWith('REPLICATION_MODE') && /slave|replica/.test(text))
  const version = parseVersionTag(server.tag, { 3: '3.2', 6: '6.2', 7: '7.4' })
  const valkey = product.includes('valkey') && {
    title: `Valkey ${version?.series ?? version?.text ?? ''}`.trim(),
    // Valkey was forked from Redis 7.2.
    versionRange: { from: '7.2' },
  }
  return [createServerPart(server, accumulateSaves(entries), { isReplica, version, ...valkey })]
}

function readUnit(unit: ConfigUnit, { files, isForced }: ReadContext): ConfigPart[] {
  const { source } = unit
  const isReply =
    unit.type === 'document' &&
    unit.root.syntax === 'json' &&
    unit.root.children.some(({ key, text }) => (key || text) === 'appendonly')
  if (unit.type !== 'text' && !isReply) return []
  if (
    /\.(sh|sql|py|js)$/.test(source.name) ||
    !(
      isForced ||
      /^(redis|valkey|sentinel)\.conf$/.test(source.name) ||
      TYPICAL_KEYS.test(source.text) ||
      (/redis|valkey/.test(source.name) && /^(port|bind|include|daemonize|maxmemory) /m.test(source.text))
    )
  )
    return []
  const entries = readText(source, files)
  if (entries.some(({ name }) => name === 'sentinel')) {
    const masters = readSentinelDirectives(unit, entries)
    return entries.some(({ name }) => KNOWN.has(name))
      ? [createPart(unit, 'server', accumulateSaves(entries)), ...masters]
      : masters
  }
  return entries.length === 0
    ? []
    : [
        createPart(unit, 'server', accumulateSaves(entries), {
          isReplica: followsPrimary(entries),
          id: findEffective(entries, 'port')?.text,
        }),
      ]
}

function complete(entries: readonly ConfigEntry[], parts: readonly ConfigPart[]): ConfigEntry[] {
  const [first] = parts
  const notes = [...findEviction(entries), ...findUnpromotable(entries, parts)]
  // A deployment shows whether it has sentinels. A plain redis.conf does not.
  if (first?.role === 'server' && first.platform === undefined)
    notes.push(unknownQuorum(first, 'no Sentinel configuration is given'))
  const cluster = findEffective(entries, 'cluster-enabled')
  if (cluster && isEnabledText(cluster.text))
    notes.push(
      noteAt(cluster, {
        unsupported: 'failover in Redis Cluster is not modelled, only Sentinel',
        promises: ['survives-failover', 'stops-when-isolated', 'fails-over'],
      }),
    )
  return notes
}

export const redisReader: SystemReader = {
  profile: {
    product: /^(redis|valkey)(-stack(-server)?|-sentinel|-cluster|-ha|-server|-\d+.*)?$/,
    kinds: /\/RedisFailover$/,
    server: /^(redis|valkey)-(server|sentinel)$/,
    tools: /^(redis|valkey)-(cli|benchmark)$/,
    configFile: /(?<!nodes|sysctl|resolv)\.conf$/,
    flagVariables: /^(REDIS|VALKEY)_(EXTRA_FLAGS|ARGS)$/,
    chartKeys: ['sentinel.enabled', 'commonConfiguration', 'replica.replicaCount'],
    readsEnv: /bitnami|stack/,
    durablePromises: DURABLE,
    dataFolder: ({ container }) => container?.workingDir ?? '/data',
    replication: {
      promises: ['keeps-data-set', 'survives-failover', 'stops-when-isolated', 'fails-over', 'survives-disk-loss'],
      evidence: /^((replica|slave)of=(?!no one)|min-\w+-to-write=[1-9]|cluster-enabled=yes|(quorum|sentinels)=\d)/,
    },
  },
  serverFile: /\.conf/,
  readServer,
  readUnit,
  complete,
  link: (parts, files) => countSentinels(demoteReplicas(parts, files)),
  clientSettings: /^(quorum|sentinels)$/,
  spellings: { aof_enabled: 'appendonly', rdb_policy: 'save' },
  unrelated: /(?<!redis|config|rdb)\.save$|delta\.append\.only$/,
  hint: "pass redis.conf or the output of redis-cli CONFIG GET '*'",
}
