/** The names and defaults with which client libraries and frameworks differ from the Java client. */
import {
  type ConfigEntry,
  deriveEntry,
  findEffective,
  ignoreEntry,
  noteAt,
  PRECEDENCE,
  productDefaults,
  renameEntry,
  toDottedName,
} from '../files/entry.js'
import type { SettingLocation } from '../subject.js'

const IN_FLIGHT = 'max.in.flight.requests.per.connection'
export const PRODUCER_SETTINGS = ['acks', 'enable.idempotence', 'retries', IN_FLIGHT, 'transactional.id']
export const CONSUMER_SETTINGS = [
  'group.id',
  'auto.offset.reset',
  'enable.auto.commit',
  'isolation.level',
  'consumer.processing',
  'consumer.downtime.hours',
]

export const CLIENT_ALIASES: Readonly<Record<string, string>> = {
  'request.required.acks': 'acks',
  'required.acks': 'acks',
  'message.send.max.retries': 'retries',
  'max.in.flight': IN_FLIGHT,
  idempotent: 'enable.idempotence',
  'idempotent.writes': 'enable.idempotence',
  'idempotent.write': 'enable.idempotence',
  'transaction.id.prefix': 'transactional.id',
  'auto.commit.enable': 'enable.auto.commit',
  'start.offset': 'auto.offset.reset',
}
/** Settings that imply others. */
const SWITCHES = ['processing.guarantee', 'enable.auto.offset.store', 'exactly.once.source.support', 'application.id']
const CLIENT_KEYS = [...PRODUCER_SETTINGS, ...CONSUMER_SETTINGS, ...Object.keys(CLIENT_ALIASES), ...SWITCHES].sort(
  (a, b) => b.length - a.length,
)

const NOT_IDEMPOTENT = { acks: 'all', 'enable.idempotence': false, retries: 2_147_483_647 }
const MANAGED_OFFSETS = { 'auto.offset.reset': 'earliest', 'enable.auto.commit': false }

const DEFAULTS = {
  Java: {},
  // It stores an offset when it hands a record over, and commits from a background thread.
  librdkafka: { ...NOT_IDEMPOTENT, 'consumer.processing': 'background' },
  'Kafka Connect': { ...NOT_IDEMPOTENT, ...MANAGED_OFFSETS, [IN_FLIGHT]: 1 },
  'Kafka Streams': MANAGED_OFFSETS,
  'Spring for Apache Kafka': { 'enable.auto.commit': false },
  'Spring Cloud Stream': { acks: 1, 'enable.auto.commit': false },
  'SmallRye Reactive Messaging': { acks: 1, 'enable.auto.commit': false },
  unknown: {},
} as const

export type ClientLibrary = keyof typeof DEFAULTS

export interface ClientKey {
  /** The dotted words before the setting's name, with a trailing dot. */
  readonly prefix: string
  readonly entry: ConfigEntry
}

export const findClientKeys = (entries: readonly ConfigEntry[]): ClientKey[] =>
  entries.flatMap((entry) => {
    const dotted = toDottedName(entry.name)
    const key = CLIENT_KEYS.find((each) => dotted === each || dotted.endsWith(`.${each}`))
    if (key === undefined) return []
    const name = CLIENT_ALIASES[key] ?? key
    const text =
      name === 'auto.offset.reset'
        ? entry.text.replace(/^beginning$/, 'earliest').replace(/^end$/, 'latest')
        : name === 'acks'
          ? entry.text.replace(/^leader$/i, '1').replace(/^none$/i, '0')
          : entry.text
    return [
      { prefix: dotted.slice(0, -key.length), entry: { ...renameEntry(entry, name), text, isIgnored: text === '' } },
    ]
  })

/** Adds a library's defaults, and the settings that its switches imply. */
export function applyLibrary(
  location: SettingLocation,
  library: ClientLibrary,
  entries: readonly ConfigEntry[],
): ConfigEntry[] {
  const [guarantee, store, support, application] = SWITCHES.map((name) => findEffective(entries, name))
  const result = [
    ...productDefaults(location, library, DEFAULTS[library]),
    ...entries.map((entry) => (SWITCHES.includes(entry.name) ? ignoreEntry(entry) : entry)),
  ]
  const imply = (source: ConfigEntry, values: Readonly<Record<string, string>>): void => {
    for (const [name, value] of Object.entries(values))
      result.push({ ...deriveEntry(source, name, value), rank: PRECEDENCE.default + 1 })
  }
  const transactional = { 'transactional.id': `(set by ${library})`, 'enable.idempotence': 'true', acks: 'all' }
  if (library === 'Kafka Streams')
    imply(application ?? noteAt(location, { name: 'application.id' }), {
      'group.id': application?.text ?? '(set by Kafka Streams)',
    })
  if (guarantee && /^exactly_once(_v2|_beta)?$/i.test(guarantee.text))
    imply(guarantee, { ...transactional, 'isolation.level': 'read_committed' })
  else if (guarantee && !/^at_least_once$/i.test(guarantee.text))
    result.push({
      ...renameEntry(guarantee, 'transactional.id'),
      unknown: 'processing.guarantee is neither at_least_once nor exactly_once_v2',
    })
  if (support?.text === 'enabled') imply(support, { 'enable.idempotence': 'true' })
  if (store?.text === 'false') imply(store, { 'consumer.processing': 'poll-loop' })
  const consumes = entries.some(({ name }) => CONSUMER_SETTINGS.includes(name))
  if (library === 'librdkafka' && consumes)
    result.push(...productDefaults(location, library, { 'isolation.level': 'read_committed' }))
  if (library === 'unknown')
    for (const name of ['acks', 'enable.idempotence', ...(consumes ? ['enable.auto.commit', 'auto.offset.reset'] : [])])
      result.push(
        noteAt(location, {
          name,
          rank: PRECEDENCE.default,
          unknown: `the client library, and so its default for ${name}, is unknown: use --assume ${name}=…`,
        }),
      )
  return result
}
