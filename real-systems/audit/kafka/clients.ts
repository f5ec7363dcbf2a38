/** Finds the Kafka clients in a list of keys, and identifies the library of each. */
import type { ConfigUnit } from '../deploy/unit.js'
import { type ConfigEntry, ignoreEntry, noteAt, renameEntry, toDottedName } from '../files/entry.js'
import { filterNearest } from '../files/file-set.js'
import { type ConfigPart, createPart } from '../reading/reader.js'
import {
  applyLibrary,
  type ClientKey,
  type ClientLibrary,
  CONSUMER_SETTINGS,
  findClientKeys,
  PRODUCER_SETTINGS,
} from './client-libraries.js'
import { createTopic } from './topics.js'

const LIBRDKAFKA =
  /rdkafka|(queue\.buffering\.max\.\w+|request\.required\.acks|message\.send\.max\.retries|metadata\.broker\.list|enable\.auto\.offset\.store|enable\.partition\.eof|sasl\.(mechanisms|username)|ssl\.ca\.location|message\.timeout\.ms|batch\.num\.messages|compression\.codec|statistics\.interval\.ms|socket\.keepalive\.enable)$/
const WORKER = /(^|\.)(offset\.storage\.(topic|file\.filename|replication\.factor)|key\.converter)$/
/** Words in a prefix that do not distinguish one client from another. */
const FILLER_WORDS =
  /\b(producers?|consumers?|properties|props|override|main|configs?|configuration|options|default|topic|(lib)?rdkafka|kafka|cfg|streams|quarkus|ksql)\./g

function identifyLibrary(unit: ConfigUnit, names: readonly string[], keys: readonly ClientKey[]): ClientLibrary {
  const has = (pattern: RegExp): boolean => names.some((name) => pattern.test(name))
  if (has(/(^|streams\.)application\.id$|processing\.guarantee$|^ksql\./)) return 'Kafka Streams'
  if (has(/^mp\.messaging\./)) return 'SmallRye Reactive Messaging'
  if (has(LIBRDKAFKA) || /rdkafka|kcat|kafkacat|^appsettings/.test(unit.name)) return 'librdkafka'
  // Only the Java client and librdkafka spell their settings with dots.
  const isJava =
    keys.every(({ entry }) => /^[a-z.]+$/.test(entry.written ?? '')) &&
    (unit.name.endsWith('.properties') ||
      has(/^micronaut\.|serializer$/) ||
      keys.every(({ prefix }) => prefix.replace(FILLER_WORDS, '') === ''))
  return isJava ? 'Java' : 'unknown'
}

/** Connect passes on only the settings with the prefix `producer.` or `consumer.`. The others configure the worker itself. */
function readConnect(unit: ConfigUnit, entries: readonly ConfigEntry[], isConnector: boolean): ConfigPart[] {
  const own = findClientKeys(entries).map(({ prefix, entry }) =>
    (/(producer|consumer)\.(override\.)?$/.test(prefix) || /^(group\.id|exactly\.once)/.test(entry.name)) &&
    !/history\./.test(prefix)
      ? entry
      : ignoreEntry(entry),
  )
  const isSource = entries.some(
    ({ name, text }) => /^((config\.)?connector|spec)\.class$/.test(name) && !/sink/i.test(text),
  )
  const group =
    isSource || own.some(({ name }) => name === 'group.id')
      ? []
      : [noteAt(unit, { name: 'group.id', text: '(set by Kafka Connect)', isDerived: true })]
  const factors = entries.filter(({ name }) => /(^|config\.|topic\.creation\.\w+\.)replication\.factor$/.test(name))
  const isStrimzi = unit.type === 'document' && unit.kind.includes('strimzi')
  return [
    createPart(unit, 'client', applyLibrary(unit, 'Kafka Connect', [...group, ...own]), {
      scope: { kind: 'client', name: unit.name },
      id: isConnector ? 'connector' : 'worker',
      ...(isStrimzi && { platform: 'strimzi' }),
    }),
    ...readCreatedTopics(unit, factors, entries),
  ]
}

/** Returns the other settings of a connector's `topic.creation.<group>`, under their topic names. */
function readCreationGroup(factor: ConfigEntry, entries: readonly ConfigEntry[]): ConfigEntry[] {
  const prefix = /^.*topic\.creation\.\w+\./.exec(factor.name)?.[0]
  return entries.flatMap((entry) =>
    prefix !== undefined && entry !== factor && entry.name.startsWith(prefix)
      ? [renameEntry(entry, entry.name.slice(prefix.length))]
      : [],
  )
}

const readCreatedTopics = (
  unit: ConfigUnit,
  factors: readonly ConfigEntry[],
  entries: readonly ConfigEntry[] = [],
): ConfigPart[] =>
  factors.map((factor) =>
    factor.text === '-1'
      ? createPart(unit, 'ignored', [ignoreEntry(factor)])
      : createTopic(
          unit,
          `created by ${unit.name}`,
          [renameEntry(factor, 'replication.factor'), ...readCreationGroup(factor, entries)],
          {
            isSpecialCase: true,
          },
        ),
  )

export function readKafkaClients(unit: ConfigUnit, entries: readonly ConfigEntry[], isForced: boolean): ConfigPart[] {
  const names = entries.map(({ name }) => toDottedName(name))
  const kind = unit.type === 'document' ? unit.kind : ''
  const isConnector =
    kind.endsWith('/KafkaConnector') || names.some((name) => /^(config\.)?connector\.class$/.test(name))
  const isMirror = names.includes('clusters') && names.some((name) => name.endsWith('.bootstrap.servers'))
  if (isConnector || isMirror || /\/Kafka(Connect|MirrorMaker2)$/.test(kind) || names.some((name) => WORKER.test(name)))
    return readConnect(unit, entries, isConnector)

  const hasAddress = names.some((name) => /^(bootstrap\.servers|metadata\.broker\.list)$/.test(name))
  const isAboutKafka = isForced || hasAddress || /kafka/i.test(unit.source.text + unit.name)
  const keys = findClientKeys(entries).filter(({ prefix, entry }) => {
    const isClientPrefix = /kafka|(producer|consumer)s?\.|^mp\.messaging/.test(prefix)
    // Many programs have `retries` or a `group.id` of their own.
    if (entry.name === 'retries')
      return prefix === ''
        ? isForced ||
            hasAddress ||
            unit.name.includes('producer') ||
            names.includes('acks') ||
            names.includes('enable.idempotence')
        : /(kafka|producer|properties|options|configs?)\.$/.test(prefix) && isClientPrefix
    if (/^(group\.id|application\.id|isolation\.level)$/.test(entry.name))
      return prefix === ''
        ? isForced || hasAddress || (entry.written === entry.name && entry.name !== 'application.id')
        : isClientPrefix && isAboutKafka
    return isAboutKafka || prefix.replace(FILLER_WORDS, '') === ''
  })
  const channels = entries
    .filter(({ text }) => text === 'smallrye-kafka')
    .map(({ name }) =>
      toDottedName(name)
        .replace(/connector$/, '')
        .replace(FILLER_WORDS, ''),
    )
  if (keys.length === 0 && channels.length === 0 && !(hasAddress && unit.type !== 'container')) return []
  const library = identifyLibrary(unit, names, keys)
  const groups = Map.groupBy(keys, ({ prefix }) => prefix.replace(FILLER_WORDS, ''))
  for (const channel of groups.size + channels.length === 0 ? [''] : channels)
    groups.set(channel, groups.get(channel) ?? [])
  const others =
    unit.type === 'text'
      ? entries.filter(
          (entry) =>
            findClientKeys([entry]).length === 0 &&
            !/replicas|factor|retention|policy|flush|unclean|version|isr|verification/.test(entry.name),
        )
      : []
  const clients = [...groups]
    .filter(([path]) => path !== '' || channels.length === 0)
    .map(([path, own]) => {
      const settings = [...(path === '' ? [] : (groups.get('') ?? [])), ...own].map(({ prefix, entry }) => ({
        ...entry,
        rank: prefix.split('.').length,
      }))
      const [produces, consumes] = [PRODUCER_SETTINGS, CONSUMER_SETTINGS].map((side) =>
        settings.some(({ name }) => side.includes(name)),
      )
      const role =
        library === 'Kafka Streams' || unit.type === 'container' || (produces && consumes)
          ? 'client'
          : consumes || /consumer|incoming/.test(unit.name + path)
            ? 'consumer'
            : 'producer'
      const foreign = role === 'producer' ? CONSUMER_SETTINGS : role === 'consumer' ? PRODUCER_SETTINGS : []
      const all = applyLibrary(unit, library, settings).filter(
        ({ name, rank = 0 }) => rank > 0 || !foreign.includes(name),
      )
      return createPart(unit, role, [...all, ...others], {
        scope: { kind: 'client', name: `${unit.name} ${path.slice(0, -1)}`.trim() },
      })
    })
  return [
    ...clients,
    ...(library === 'Kafka Streams'
      ? readCreatedTopics(
          unit,
          entries.filter(({ name }) => /replication.factor$/i.test(name)),
        )
      : []),
  ]
}

/** A connector inherits the client settings of its worker. */
export function inheritWorkers(parts: readonly ConfigPart[]): ConfigPart[] {
  const workers = parts.filter(({ role, id }) => role === 'client' && id === 'worker')
  return parts.flatMap((part) =>
    part.role === 'client' && part.id === 'connector' && workers.length > 0
      ? filterNearest(part.file, workers).map((worker) => ({
          ...part,
          entries: [...worker.entries.filter(({ name }) => name !== 'group.id'), ...part.entries],
        }))
      : [part],
  )
}
