/** The files in which people keep Kafka's settings: properties, `.env`, TOML, YAML, JSON, and the output of its tools. */
import { propertiesIn } from '../files/properties.js'
import { documentsIn, isYamlOrJson, type YamlLeaf } from '../files/yaml.js'
import { SettingsError } from '../setup.js'
import type { SettingLine } from '../system.js'
import { describedIn, type KafkaEntry, ofTopic, RANKS } from './describe.js'
import { KNOWN, matters, plainName, translated } from './names.js'

export function kafkaIn(text: string, file: string): readonly SettingLine[] {
  const written = isYamlOrJson(text, file)
    ? documentsIn(text, file, 'settings').flatMap(ofDocument)
    : ofLines(text, file)
  const named = written
    .filter(({ text, topic }) => text !== 'null' && !topic?.startsWith('__'))
    .map((entry) => ({ ...entry, name: plainName(entry.name) }))
  expectOneTopic(named, file)
  return ranked(named, file)
    .flatMap(withoutVariable)
    .flatMap((entry) => (entry.remark === undefined ? translated(entry, file) : [entry]))
}

function ofLines(text: string, file: string): KafkaEntry[] {
  const { entries, rest } = describedIn(text)
  const assignments = rest.replace(/^[ \t]*(export[ \t]+|\[.*)/gm, '')
  return [...entries, ...propertiesIn(assignments).flatMap((entry) => unquoted(entry, file))]
}

/** Quotes and trailing comments are fine in `.env` and TOML, but in a properties file Kafka takes them for part of the value. */
function unquoted(entry: SettingLine, file: string): SettingLine[] {
  const bare = (written: string) => /^(["'])(.*?)\1\s*(#.*)?$/.exec(written)?.[2] ?? written.replace(/\s+#.*$/, '')
  const [name, text] = [bare(entry.name.replace(/^librdkafka_options\./, '')), bare(entry.text)]
  if (/\.toml$/i.test(file) && text.startsWith('{'))
    throw new SettingsError(
      `expected one setting per line, got the inline table ${name}: write it as [${name}] (${file}:${entry.line})`,
    )
  const clean = { ...entry, name, text }
  if (text === entry.text || !matters(name) || !file.endsWith('.properties')) return [clean]
  return [
    clean,
    {
      ...clean,
      remark: `${name} is read as ${text}, but Kafka takes quotes and trailing comments for part of the value`,
    },
  ]
}

/** Keys below which a larger document has settings of Kafka. */
const SECTIONS = /^(configs?|data|properties|kafka|broker|topic|producer|consumer|librdkafka_options)$/

function ofDocument(leaves: readonly YamlLeaf[]): KafkaEntry[] {
  const at = (path: string) => leaves.find((leaf) => leaf.path.join('.') === path)?.text
  const isTopic = at('kind')?.startsWith('KafkaTopic') === true || at('topic_name') !== undefined
  const scope = isTopic ? ofTopic(at('metadata.name') ?? at('topic_name') ?? '') : {}
  return leaves.flatMap(({ path, text, line }): KafkaEntry[] => {
    // A ConfigMap holds whole files.
    if (path.at(-1)!.endsWith('.properties'))
      return ofLines(text, path.at(-1)!).map((entry) => ({ ...entry, line: line + entry.line }))
    const name = nameAt(path, isTopic)
    return name === undefined ? [] : [{ name, text, line, ...scope }]
  })
}

function nameAt(path: readonly string[], isTopic: boolean): string | undefined {
  const [whole, last, parent] = [path.join('.'), path.at(-1)!, path.at(-2)]
  // An `x-` section of a compose file counts only where a service merges it.
  if (whole.startsWith('x-')) return undefined
  if (isTopic && (whole === 'spec.replicas' || whole === 'replication_factor')) return 'replication.factor'
  if (whole.startsWith('spring.kafka.') || matters(plainName(whole))) return whole
  if (path[0] === 'services' || parent === 'env') return /^(KAFKA|CONNECT|SPRING_KAFKA)_/.test(last) ? last : undefined
  // A bare `retries` may be anybody's; a name with dots is Kafka's wherever it stands.
  return parent === undefined || SECTIONS.test(parent) || last === 'acks' || /\.|^KAFKA_/.test(last) ? last : undefined
}

/** A variable with a fallback stands for that. One without is refused later, as a value that the setting cannot have. */
function withoutVariable(entry: KafkaEntry): KafkaEntry[] {
  const [, variable, text] = /^\$\{([A-Z_][A-Z0-9_]*)(?::-|-|:)([^?}][^}]*)\}$/.exec(entry.text) ?? []
  if (text === undefined || !matters(entry.name)) return [entry]
  return [
    { ...entry, text },
    { ...entry, remark: `${entry.name}=${text} applies only if ${variable} is not set` },
  ]
}

const TOPIC_ONLY =
  /^(replication\.factor|retention\.(ms|bytes)|cleanup\.policy|flush\.(messages|ms)|segment\.\w+|max\.message\.bytes)$/
const FEATURES = ['eligible.leader.replicas.version', 'transaction.version']
const BROKER_ONLY = /^(broker\.id|node\.id|process\.roles|listeners|log\.dirs?|zookeeper\.connect)$/

/** `min.insync.replicas` has one name for brokers and topics, so the rest of its file, or the file's name, must tell. */
function ranked(entries: readonly KafkaEntry[], file: string): KafkaEntry[] {
  const has = (names: RegExp) => entries.some(({ name, rank }) => rank === undefined && names.test(name))
  const isBroker = has(BROKER_ONLY)
  const isTopic = !isBroker && (has(TOPIC_ONLY) || /topic[^/\\]*$/i.test(file))
  return entries.flatMap((entry) => {
    if (entry.rank !== undefined) return entry
    if (isBroker && FEATURES.includes(entry.name))
      return [
        entry,
        {
          ...entry,
          remark: `${entry.name} is taken as given, but brokers do not read it from a file: set it with kafka-features.sh`,
        },
      ]
    if (isBroker && TOPIC_ONLY.test(entry.name) && matters(entry.name))
      return { ...entry, remark: `${entry.name} is a setting of topics, and has no effect among those of a broker` }
    return { ...entry, rank: isTopic ? RANKS.DYNAMIC_TOPIC_CONFIG : RANKS.STATIC_BROKER_CONFIG }
  })
}

/** A mixture of the settings of several topics would describe none of them. */
function expectOneTopic(entries: readonly KafkaEntry[], file: string): void {
  const topics = new Map<string, Set<string>>()
  for (const { topic, name, text } of entries) {
    if (topic === undefined) continue
    const known = topics.get(topic) ?? new Set()
    topics.set(topic, KNOWN.has(name) ? known.add(`${name}=${text}`) : known)
  }
  const [first, ...others] = [...topics].map(([topic, known]) => ({ topic, all: [...known].sort().join() }))
  const other = others.find(({ all }) => all !== first!.all)
  if (other !== undefined)
    throw new SettingsError(
      `expected one topic in ${file}, got ${first!.topic} and ${other.topic} with different settings: audit each by itself (--describe --topic ${first!.topic})`,
    )
}
