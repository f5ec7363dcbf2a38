/** Normalizes the names and units of broker and topic settings. */
import { type ConfigEntry, deriveEntry, ignoreEntry, renameEntry, toDottedName } from '../files/entry.js'
import { applyFallbacks } from '../files/text.js'
import { indexSettingNames } from '../reading/reader.js'
import { isVersionAtLeast } from '../setting.js'
import { brokerSettings } from './broker-settings.js'

const BROKER_NAMES = indexSettingNames(brokerSettings)

/** The finer unit wins, wherever it stands. */
const RETENTION_UNITS = new Map([
  ['log.retention.minutes', { ms: 60_000, below: 0.1 }],
  ['log.retention.hours', { ms: 3_600_000, below: 0.2 }],
])

export const TOPIC_ONLY =
  /^(replication\.factor|(delete\.)?retention\.(ms|bytes)|cleanup\.policy|flush\.(messages|ms)|segment\.\w+|max\.message\.bytes)$/
export const BROKER_ONLY =
  /^(broker\.id|node\.id|process\.roles|log\.dirs|zookeeper\.connect|controller\.quorum\.voters|num\.(partitions|io\.threads))$/
const FEATURES = ['eligible.leader.replicas.version', 'transaction.version']

export const isBrokerSetting = (name: string): boolean => BROKER_NAMES.has(name) || RETENTION_UNITS.has(name)

/** Converts the spelling of variables and Helm values, such as `KAFKA_CFG_LOG_DIRS` and `logRetentionBytes`. */
export const toKafkaName = (entry: ConfigEntry): ConfigEntry =>
  entry.name === '*'
    ? entry
    : renameEntry(
        entry,
        toDottedName(entry.name)
          .replace(/^(kafka\.(cfg\.)?)?(broker\.(?!id)|topic\.|configs?\.|data\.)?/, '')
          .replace('in.sync', 'insync'),
      )

export function convertKafkaUnits(entry: ConfigEntry): ConfigEntry {
  if (!isBrokerSetting(entry.name)) return entry
  const { name, text, rank = 0 } = entry
  // A replication factor of -1 selects the broker's default.
  if (
    text === 'null' ||
    (text === '' && entry.syntax !== 'properties') ||
    (name === 'replication.factor' && text === '-1')
  )
    return ignoreEntry(entry)
  const unit = RETENTION_UNITS.get(name)
  if (unit === undefined) return entry
  const count = applyFallbacks(text)
  const converted = /^-?\d{1,10}$/.test(count) ? Math.max(-1, Number(count) * unit.ms) : text
  return {
    ...deriveEntry(entry, 'retention.ms', converted),
    rank: rank - unit.below,
    ...(count !== text && { assumption: `the variable for ${name} is unset, so its fallback applies` }),
  }
}

export function toBrokerEntries(entry: ConfigEntry): ConfigEntry[] {
  const { name } = entry
  if (FEATURES.includes(name)) {
    const note = `${name} is taken as given, but brokers do not read it from a file: set it with kafka-features.sh`
    return [
      { ...entry, assumption: note },
      { ...entry, remark: note, appliesIn: (version) => isVersionAtLeast(version, '4.0') },
    ]
  }
  if (TOPIC_ONLY.test(name) && isBrokerSetting(name))
    return [{ ...entry, remark: `${name} is a setting of topics, and has no effect among those of a broker` }]
  return [convertKafkaUnits(entry)]
}
