/** Reads the Kafka clients of a Spring application: Spring Boot's, Kafka Streams and Spring Cloud Stream bindings. */
import type { SpringProfile } from '../deploy/spring.js'
import { type ConfigEntry, ignoreEntry, noteAt, productDefaults, renameEntry, toDottedName } from '../files/entry.js'
import { type ConfigPart, createPart } from '../reading/reader.js'
import type { SettingLocation } from '../subject.js'
import {
  applyLibrary,
  type ClientLibrary,
  CONSUMER_SETTINGS,
  findClientKeys,
  PRODUCER_SETTINGS,
} from './client-libraries.js'
import { createTopic } from './topics.js'

const SIDE = '(producer|consumer)\\.'
const BINDER = 'cloud\\.stream\\.kafka\\.binder\\.'
const STREAMS_BINDER = 'cloud\\.stream\\.kafka\\.streams\\.'
/** Prefixes below `spring.`, in ascending precedence. */
const BOOT = ['kafka\\.properties\\.', `kafka\\.${SIDE}`, `kafka\\.${SIDE}properties\\.`]
const STREAMS = [
  BOOT[0]!,
  `kafka\\.streams\\.(properties\\.((main\\.)?${SIDE})?)?`,
  `${STREAMS_BINDER}(binder\\.(configuration\\.)?|default\\.)(${SIDE}(properties\\.)?)?`,
]
const CLOUD = [
  BINDER,
  ...BOOT,
  `${BINDER}configuration\\.`,
  `${BINDER}${SIDE}properties\\.`,
  `cloud\\.stream\\.kafka\\.default\\.${SIDE}(configuration\\.)?`,
]
const TRANSACTION = `${BINDER}transaction\\.(producer\\.configuration\\.)?`

export function readSpringClients(location: SettingLocation, { name, entries }: SpringProfile): ConfigPart[] {
  const dotted = entries.map((entry) => renameEntry(entry, toDottedName(entry.name)))
  const matching = (pattern: string): ConfigEntry[] =>
    dotted.filter((entry) => new RegExp(`^spring\\.${pattern}`).test(entry.name))
  const namesAfter = (pattern: string): string[] => [
    ...new Set(matching(pattern).map((entry) => new RegExp(pattern).exec(entry.name)![1]!)),
  ]
  const keys = findClientKeys(entries)
  const layer = (prefixes: readonly string[]): ConfigEntry[] =>
    prefixes.flatMap((pattern, rank) =>
      keys
        .filter(({ prefix }) => new RegExp(`^spring\\.${pattern}$`).test(prefix))
        .map(({ prefix, entry }) =>
          isBoundBySpring(prefix, entry.name)
            ? { ...entry, rank }
            : { ...entry, remark: `Spring does not pass ${entry.name} on from here` },
        ),
    )
  const client = (label: string, library: ClientLibrary, own: readonly ConfigEntry[]): ConfigPart =>
    createPart(location, 'client', applyLibrary(location, library, own), {
      scope: { kind: 'client', name: label },
      platform: 'spring',
    })
  const parts: ConfigPart[] = []

  const hasStreams = matching(`(kafka\\.streams\\.|${STREAMS_BINDER})`).length > 0
  if (hasStreams) {
    const functions = namesAfter(`${STREAMS_BINDER}binder\\.functions\\.(.+?)\\.(application\\.id|configuration)`)
    const bindings = namesAfter(
      `${STREAMS_BINDER}bindings\\.(.+?)\\.consumer\\.(application\\.id|start\\.offset|configuration)`,
    )
    for (const each of [...functions, ...bindings])
      parts.push(
        client(
          `${name} ${each}`,
          'Kafka Streams',
          layer([
            ...STREAMS,
            `${STREAMS_BINDER}(binder\\.functions|bindings)\\.${each}\\.(consumer\\.)?(configuration\\.)?`,
          ]),
        ),
      )
    if (parts.length === 0) parts.push(client(`${name} streams`, 'Kafka Streams', layer(STREAMS)))
  }
  const usesBinder =
    matching('cloud\\.stream\\.kafka\\.(?!streams)').length > 0 ||
    (!hasStreams &&
      matching('cloud\\.stream\\.').length > 0 &&
      (matching('.*kafka').length > 0 || matching('.*rabbit').length === 0))
  if (usesBinder) {
    const bindings = namesAfter(
      'cloud\\.stream\\.(?:kafka\\.)?bindings\\.(.+?)\\.(destination$|group$|(producer|consumer)\\.(?!(in|out)\\.\\d))',
    )
    for (const binding of bindings.length > 0 ? bindings : ['']) {
      const group = matching(`cloud\\.stream\\.(default|bindings\\.${binding})\\.group$`).map((entry) =>
        renameEntry(entry, 'group.id'),
      )
      // A named group starts at the earliest offset, an anonymous one at the latest.
      const reset =
        group.length > 0 ? productDefaults(location, 'Spring Cloud Stream', { 'auto.offset.reset': 'earliest' }) : []
      const own = layer([
        ...CLOUD,
        `cloud\\.stream\\.kafka\\.bindings\\.${binding}\\.${SIDE}(configuration\\.)?`,
        TRANSACTION,
      ])
      parts.push(
        client(`${name} ${binding.replaceAll('.', '-')}`.trim(), 'Spring Cloud Stream', [
          ...reset,
          ...own,
          ...group,
          noteAt(location, { assumption: 'the binding uses the Kafka binder' }),
        ]),
      )
    }
  } else if (matching(hasStreams ? `kafka\\.${SIDE}` : 'kafka\\.').length > 0) {
    // Applications keep the group ids of their listeners under keys of their own.
    const groups = keys.filter(({ prefix, entry }) => entry.name === 'group.id' && !prefix.startsWith('spring.'))
    const consumer = [
      ...matching('kafka\\.(consumer|listener)\\.').slice(0, 1),
      ...groups.map(({ entry }) => entry),
    ].map((entry) => ({ ...entry, name: 'group.id', text: '(set by the listener)', isDerived: true }))
    const own = layer(BOOT)
    parts.push(
      client(name, 'Spring for Apache Kafka', [
        ...(own.some((entry) => CONSUMER_SETTINGS.includes(entry.name)) ? consumer.map(ignoreEntry) : consumer),
        ...own,
      ]),
    )
  }
  for (const factor of matching('(kafka\\.streams|cloud\\.stream\\.kafka)\\..*replication\\.factor$'))
    parts.push(
      factor.text === '-1'
        ? createPart(location, 'ignored', [ignoreEntry(factor)])
        : createTopic(location, `created by ${name}`, [renameEntry(factor, 'replication.factor')], {
            isSpecialCase: true,
            platform: 'spring',
          }),
    )
  return parts
}

/** Spring Boot has fields for some settings only. The others take effect only below `properties`. */
function isBoundBySpring(prefix: string, name: string): boolean {
  const side = /(producer|consumer)\.(properties\.|configuration\.)?$/.exec(prefix)?.[1]
  if (side !== undefined && (side === 'producer' ? CONSUMER_SETTINGS : PRODUCER_SETTINGS).includes(name)) return false
  if (prefix === 'spring.kafka.streams.') return name === 'application.id'
  return prefix !== 'spring.kafka.producer.' || ['acks', 'retries', 'transactional.id'].includes(name)
}
