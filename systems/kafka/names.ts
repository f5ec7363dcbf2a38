/** One setting of Kafka goes by many names: in environment variables, behind prefixes, and in several units. */
import { distance } from 'fastest-levenshtein'
import { namesIn, SettingsError } from '../setup.js'
import { type KafkaEntry, RANKS } from './describe.js'
import { kafkaSettings } from './settings.js'

export const KNOWN = namesIn(kafkaSettings)

/** The finer unit wins, wherever it stands. */
const RETENTION_UNITS = new Map([
  ['log.retention.minutes', { ms: 60_000, below: 1 }],
  ['log.retention.hours', { ms: 3_600_000, below: 2 }],
])

/** Names that are translated into others, and so are not in the table of settings. */
const TRANSLATED = [...RETENTION_UNITS.keys(), 'processing.guarantee']

export const matters = (name: string): boolean => KNOWN.has(name) || TRANSLATED.includes(name)

/** As Docker images, Kafka Connect, Kafka Streams and Spring Boot put them in front of Kafka's own names. */
const PREFIX =
  /^(spring\.)?(kafka\.(cfg\.)?|connect\.(?=producer|consumer))?((producer|consumer|streams|topic)\.)?(override\.|properties\.)?/

export function plainName(written: string): string {
  if (matters(written)) return written
  const isVariable = /^(KAFKA|CONNECT|SPRING_KAFKA)_[A-Z0-9_]+$/.test(written)
  if (!isVariable && PREFIX.exec(written)![0] === '') return written
  const name = written
    .toLowerCase()
    .replace(/\.?\[(.*)\]$/, '.$1')
    .replace(/[_-]/g, '.')
    .replace(PREFIX, '')
  return name === 'transaction.id.prefix' ? 'transactional.id' : name
}

/** The entry in terms of the table of settings. */
export function translated(entry: KafkaEntry, file: string): KafkaEntry[] {
  const { name, text, line, rank = 0 } = entry
  const refusal = (expected: string) =>
    new SettingsError(`expected ${name} to be ${expected}, got '${text}' (${file}:${line})`)
  const unit = RETENTION_UNITS.get(name)
  if (unit !== undefined) {
    if (!/^-?\d{1,10}$/.test(text)) throw refusal('a whole number without a unit, or -1')
    return [
      { ...entry, name: 'retention.ms', text: String(Math.max(-1, Number(text) * unit.ms)), rank: rank - unit.below },
    ]
  }
  const meant = TRANSLATED.find((known) => distance(name, known) <= 2)
  if (meant === undefined) return [entry]
  if (meant !== name) return [{ ...entry, remark: `${name} is unknown: did you mean ${meant}?` }]
  if (!/^(at_least_once|exactly_once(_v2|_beta)?)$/.test(text)) throw refusal('at_least_once or exactly_once_v2')
  // What Kafka Streams sets for its clients.
  const implied = {
    'auto.offset.reset': 'earliest',
    'enable.auto.commit': 'false',
    ...(text === 'at_least_once'
      ? {}
      : { 'transactional.id': '(set by Kafka Streams)', 'isolation.level': 'read_committed' }),
  }
  return Object.entries(implied).map(([name, text]) => ({ name, text, line, rank: RANKS.DEFAULT_CONFIG }))
}
