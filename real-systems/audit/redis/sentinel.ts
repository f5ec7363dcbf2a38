/** Reads the quorum and the number of sentinels for each monitored master. */
import type { DeployedServer } from '../deploy/server.js'
import { type ConfigEntry, deriveEntry, formatSettingLocation, noteAt, productDefaults } from '../files/entry.js'
import { SettingsError } from '../files/limits.js'
import { nodeToEntry, selectNode } from '../files/tree.js'
import { type ConfigPart, createPart } from '../reading/reader.js'
import type { SettingLocation } from '../subject.js'

export const unknownQuorum = (location: SettingLocation, cause: string): ConfigEntry =>
  noteAt(location, { name: 'quorum', rank: -200, unknown: `${cause}: pass sentinel.conf, or use --assume quorum=…` })

export function readSentinelDirectives(location: SettingLocation, entries: readonly ConfigEntry[]): ConfigPart[] {
  const lines = entries
    .filter(({ name }) => name === 'sentinel')
    .map((entry) => ({ entry, words: entry.text.replace(/\{\{.*?\}\}|<%.*?%>|\$\(.*?\)/g, '$TEMPLATE').split(/\s+/) }))
  const withOption = (option: string): typeof lines => lines.filter(({ words }) => words[0]!.toLowerCase() === option)
  const masters = withOption('monitor').map(({ entry, words }) => {
    if (words.length !== 5)
      throw new SettingsError(
        `expected sentinel monitor <name> <host> <port> <quorum>, got ${words.length - 1} arguments ${formatSettingLocation(entry)}`,
      )
    const peers = withOption('known-sentinel').filter((peer) => peer.words[1] === words[1])
    const count = peers
      .slice(0, 1)
      .map((peer) => deriveEntry(peer.entry, 'sentinels', new Set(peers.map((each) => each.entry.text)).size + 1))
    return createPart(location, 'data', [deriveEntry(entry, 'quorum', words[4]!), ...count], {
      scope: { kind: 'master', name: words[1]! },
    })
  })
  return masters.length > 0
    ? masters
    : [createPart(location, 'data', [unknownQuorum(location, 'no sentinel monitor line was found')])]
}

export function readSentinelServer(server: DeployedServer, entries: readonly ConfigEntry[]): ConfigPart[] {
  // Compose files commonly write sentinel.conf with `echo`, or with a here-document whose lines arrive as separate words.
  const texts = server.args.map(({ text }) => text)
  const echoed = server.args
    .map((word, i) => (word.text === 'sentinel' ? { ...word, text: texts.slice(i, i + 6).join(' ') } : word))
    .filter(({ text }) => /^sentinel monitor( \S+){4}$/.test(text))
    .map((word) => ({ ...word, name: 'sentinel', text: word.text.slice('sentinel '.length) }))
  const variables = server.env
    .filter(({ key }) => key.endsWith('SENTINEL_QUORUM'))
    .map((node) => nodeToEntry(node, 'quorum'))
  const defaults = server.product.includes('bitnami') ? productDefaults(server, "Bitnami's image", { quorum: 2 }) : []
  return readSentinelDirectives(server, [...entries, ...echoed]).map((part) => ({
    scope: { kind: 'master', name: server.env.find(({ key }) => key.endsWith('_MASTER_SET'))?.text ?? 'mymaster' },
    ...part,
    platform: server.platform,
    replicas: server.replicas,
    entries: [...defaults, ...part.entries, ...variables],
  }))
}

/** The operator's quorum is a majority of its sentinels. Other deployments have their sentinels in containers. */
export function readOperatorSentinel(server: DeployedServer): ConfigEntry[] {
  if (server.platform !== 'redis-operator') return [unknownQuorum(server, 'the deployment has no Sentinel')]
  const count = selectNode(server.root, 'sentinel.replicas')
  const entry = count && nodeToEntry(count, 'sentinels')
  return entry ? [deriveEntry(entry, 'quorum', Math.floor(Number(entry.text) / 2) + 1), entry] : []
}

/** Counts the containers of one file that monitor the same master. */
export const countSentinels = (parts: readonly ConfigPart[]): ConfigPart[] =>
  parts.map((part) => {
    if (part.role !== 'data' || !part.replicas) return part
    const count = parts
      .filter(({ role, file, scope }) => role === 'data' && file === part.file && scope?.name === part.scope?.name)
      .reduce((sum, { replicas = 0 }) => sum + replicas, 0)
    const unknown = 'the file starts one sentinel: if the service is scaled, use --assume sentinels=…'
    return {
      ...part,
      entries: [
        noteAt(part, { name: 'sentinels', text: String(count), isDerived: true, ...(count === 1 && { unknown }) }),
        ...part.entries,
      ],
    }
  })
