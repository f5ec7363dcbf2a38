/** Kafka settings that contradict an assumption: an upgraded cluster, a controller that fails with its broker, a mixed group. */

import { type ConfigEntry, findEffective, noteAt } from '../files/entry.js'
import { markDisagreements } from '../reading/hazards.js'
import type { ConfigPart } from '../reading/reader.js'
import { isVersionAtLeast } from '../setting.js'
import type { SettingLocation } from '../subject.js'

export const AVAILABILITY = ['writes-available', 'commits-available', 'transactions-available']
const OLD_PROTOCOL = ['inter.broker.protocol.version', 'log.message.format.version']

/** Features that only new clusters enable by default, each with the release that began to. */
const FEATURES = [
  ['eligible.leader.replicas.version', '4.1', ['no-loss', 'survives-disk-loss']],
  ['transaction.version', '4.0', ['no-aborted-reads', 'atomic', 'atomic-markers', 'no-hanging']],
] as const

/** Deployments mark the settings that no model reads as ignored, so those count here. */
const findLast = (entries: readonly ConfigEntry[], ...names: string[]): ConfigEntry | undefined =>
  entries.findLast(({ name, text }) => names.includes(name) && text !== '')

/** Kafka 4.0 removed these settings, so they are left from an older cluster. */
export function findUpgrade(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const old = findLast(entries, ...OLD_PROTOCOL)
  if (old === undefined) return []
  return FEATURES.filter(([name]) => !findEffective(entries, name)).map(([name, since, promises]) =>
    noteAt(old, {
      hazard: `${old.name} indicates a cluster created before 4.0, where ${name} keeps its old level: add the output of kafka-features describe`,
      promises,
      appliesIn: (version) => isVersionAtLeast(version, since),
    }),
  )
}

/** `count` is the number of controllers, of which some are brokers too. */
export const checkQuorum = (location: SettingLocation, count: number): ConfigEntry[] =>
  count === 1 || count === 2
    ? [
        noteAt(location, {
          hazard: `a broker is also ${count === 1 ? 'the only controller' : 'one of two controllers'}, so no leader is elected while it is down`,
          promises: AVAILABILITY,
        }),
      ]
    : []

export function findFragileQuorum(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const roles = findLast(entries, 'process.roles')?.text ?? ''
  const voters =
    findLast(entries, 'controller.quorum.voters') ?? findLast(entries, 'controller.quorum.bootstrap.servers')
  const isCombined = roles.includes('broker') && roles.includes('controller')
  return voters && isCombined && !voters.text.startsWith('$') ? checkQuorum(voters, voters.text.split(',').length) : []
}

/** Spring's profiles are alternatives, not members of one group. */
export const markMixedGroups = (parts: readonly ConfigPart[]): ConfigPart[] =>
  markDisagreements(parts, {
    keyOf: ({ entries, platform, id }) =>
      platform === 'spring' || id !== undefined ? undefined : findEffective(entries, 'group.id')?.text,
    names: ['auto.offset.reset', 'enable.auto.commit', 'isolation.level'],
    groupDescription: 'consumers of this group',
    promises: ['no-skips', 'no-replay', 'at-least-once', 'processed-once'],
  })
