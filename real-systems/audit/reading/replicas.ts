/** Tells primaries, replicas and single servers apart. */
import type { ServerProfile } from '../deploy/server.js'
import { type ConfigEntry, noteAt } from '../files/entry.js'
import { type ConfigFileSet, folderOf, splitPath } from '../files/file-set.js'
import { addEntries, type ConfigPart } from './reader.js'

const READ_AS_REPLICA =
  "read as a replica's configuration: its settings count once it is promoted, so audit it by itself too"

/** The name takes priority over the content, because a promoted server often keeps the line that made it a replica. */
function isReplica(part: ConfigPart, all: readonly ConfigPart[]): boolean {
  const ownPath = splitPath(part.file).filter((name, i) => all.some(({ file }) => splitPath(file)[i] !== name))
  const word = (part.scope?.name ?? ownPath.slice(-3).join('/'))
    .toLowerCase()
    .match(/(?<![a-z])(primary|master|source|standby|replica|secondary|slave)(?![a-z])/g)
    ?.at(-1)
  return word === undefined ? part.isReplica === true : !['primary', 'master', 'source'].includes(word)
}

/** Turns each replica into an overlay with the entries that `convert` keeps. A replica without a primary is audited as one. */
export function demoteReplicas(
  parts: readonly ConfigPart[],
  files: ConfigFileSet,
  convert = (part: ConfigPart): ConfigEntry[] => [noteAt(part, { remark: READ_AS_REPLICA })],
): ConfigPart[] {
  const servers = parts.filter(({ role }) => role === 'server' || role === 'overlay')
  const replicas = new Set(servers.filter((part) => isReplica(part, servers)))
  const isRelated = (replica: ConfigPart, { file }: ConfigPart): boolean =>
    replica.platform === 'compose'
      ? file === replica.file
      : !files.isDiscovered(file) || folderOf(folderOf(file)) === folderOf(folderOf(replica.file))
  return parts.map((part) =>
    replicas.has(part) &&
    servers.some((other) => other.role === 'server' && !replicas.has(other) && isRelated(part, other))
      ? { file: part.file, line: part.line, role: 'overlay', isReplica: true, entries: convert(part), demoted: part }
      : { ...part, isReplica: false },
  )
}

/** What the members of a cluster share: the name without its last number or letter, and the version. */
const stemOf = ({ scope, version }: ConfigPart): string | undefined =>
  scope && `${scope.name.replace(/[-_]?\d+$|[-_][a-z]$/, '')} ${version?.text}`

/** Leaves out the promises about replicas where a deployment has one server, and nothing hints at another. */
export function markSingleServers(parts: readonly ConfigPart[], profile: ServerProfile | undefined): ConfigPart[] {
  const { promises, evidence } = profile?.replication ?? {}
  const deploymentOf = ({ file, platform }: ConfigPart): string => (platform === 'kubernetes' ? folderOf(file) : file)
  const hasPeer = (part: ConfigPart): boolean =>
    parts.some((other) => {
      const isPeer =
        other.demoted ||
        other.scope?.kind === 'master' ||
        (other.role === 'server' && stemOf(other) === stemOf(part) && other.scope?.name !== part.scope?.name)
      return isPeer && deploymentOf(other.demoted ?? other) === deploymentOf(part)
    })
  return parts.map((part) => {
    const isSingle =
      evidence &&
      part.role === 'server' &&
      part.replicas === 1 &&
      !hasPeer(part) &&
      !part.entries.some(({ name, text, isIgnored }) => !isIgnored && evidence.test(`${name}=${text}`))
    const note = {
      omission: 'the server has no replica',
      assumption: 'a replica is added: the deployment has none',
      promises,
    }
    return isSingle ? addEntries(part, [noteAt(part, note)]) : part
  })
}
