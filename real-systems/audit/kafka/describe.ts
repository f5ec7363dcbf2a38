/** Parses the describe output of `kafka-topics`, `kafka-configs` and `kafka-features`. */
import type { SettingLine } from '../files/entry.js'

/** Kafka's order of precedence. The gaps leave room for the units of one setting: see `names.ts`. */
export const RANKS = {
  DEFAULT_CONFIG: -10,
  STATIC_BROKER_CONFIG: 0,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 10,
  DYNAMIC_BROKER_CONFIG: 20,
  DYNAMIC_TOPIC_CONFIG: 30,
} as const

export interface KafkaEntry extends SettingLine {
  readonly topic?: string
  readonly broker?: string
}

const TOPIC = /^\s*Topic:\s*(\S+).*\sReplicationFactor:\s*(\S+)(?:\s+Configs:\s*(\S*))?/
const FEATURE = /^\s*Feature:\s*(\S+).*\sFinalizedVersionLevel:\s*(\S+)/
const HEADING = /^\s*(?:Dynamic |All |Default )?configs for (\w+) '?([^\s']+).* are:?\s*(\S*)/i
const CONFIG = /^\s*([\w.-]+)=(.*?)\s+sensitive=\w+\s+synonyms=\{(\w*)/
const PARTITION = /^\s*Topic:\s*\S+\s+Partition:/

/** Returns the entries and the remaining text, since users paste this output next to other settings. */
export function parseDescribeOutput(text: string): { readonly entries: KafkaEntry[]; readonly rest: string } {
  const lines = text.split('\n')
  let scope: Pick<KafkaEntry, 'topic' | 'broker' | 'rank'> = {}
  const entries = lines.flatMap((written, i): KafkaEntry[] => {
    const line = i + 1
    const [topic, feature, heading, config] = [TOPIC, FEATURE, HEADING, CONFIG].map((form) => form.exec(written))
    if (topic)
      return parsePairs(`replication.factor=${topic[2]},${topic[3] ?? ''}`, { line, ...topicOrigin(topic[1]!) })
    if (feature)
      return [{ name: feature[1]!, text: feature[2]!, line, rank: RANKS.DYNAMIC_BROKER_CONFIG, isReported: true }]
    if (heading) {
      scope = heading[1]!.startsWith('topic')
        ? topicOrigin(heading[2]!)
        : { rank: RANKS.DYNAMIC_BROKER_CONFIG, ...(/^\d+$/.test(heading[2]!) && { broker: heading[2]! }) }
      return parsePairs(heading[3]!, { line, ...scope })
    }
    if (!config) return []
    // The first synonym says where the value comes from.
    const source = Object.hasOwn(RANKS, config[3]!) ? { rank: RANKS[config[3] as keyof typeof RANKS] } : {}
    return [{ name: config[1]!, text: config[2]!, line, ...scope, ...source }]
  })
  const isToolOutput = (line: string) => [TOPIC, FEATURE, HEADING, CONFIG, PARTITION].some((form) => form.test(line))
  return { entries, rest: lines.map((line) => (isToolOutput(line) ? '' : line)).join('\n') }
}

const topicOrigin = (topic: string) => ({ topic, rank: RANKS.DYNAMIC_TOPIC_CONFIG })

/** `cleanup.policy=compact,delete,retention.ms=1000`: a value may have commas of its own. */
const parsePairs = (list: string, common: Omit<KafkaEntry, 'name' | 'text'>): KafkaEntry[] =>
  [...list.matchAll(/([\w.]+)=(.*?)(?=,[\w.]+=|,?$)/g)].map(([, name, text]) => ({
    name: name!,
    text: text!,
    ...common,
  }))
