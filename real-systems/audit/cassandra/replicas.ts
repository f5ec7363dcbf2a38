/** Replica counts for replication strategies and consistency levels. Source: Cassandra documentation, "Dynamo". */
import type { SettingType } from '../setting.js'

/** Replication when no keyspace definition is given: `cassandra.yaml` does not contain it. */
export const UNKNOWN_REPLICATION = 'unknown'

const CENTER = /["']?([\w.-]+)["']?\s*:\s*["']?(\d+)["']?/g

/** `3`, or `dc1: 3, dc2: 3`; CQL has it as `{'class': 'NetworkTopologyStrategy', 'dc1': '3', 'dc2': '3'}`. */
export const replication: SettingType<string> = {
  expected: "a number of replicas such as 3, or a map such as {'class': 'NetworkTopologyStrategy', 'dc1': '3'}",
  values: ['1'],
  read: (text) => {
    if (text === UNKNOWN_REPLICATION || /^[1-9]\d*$/.test(text)) return text
    const centers = [...text.matchAll(CENTER)].filter(([, , count]) => Number(count) > 0)
    if (centers.length === 0) return undefined
    const [, name, count] = centers[0]!
    return name === 'replication_factor' ? count : centers.map(([, each, of]) => `${each}: ${of}`).join(', ')
  },
}

const replicasPerDataCenter = (text: string): number[] =>
  text.split(', ').map((each) => Number(each.replace(/^.*: /, '')))

export const READ_LEVELS = ['ONE', 'TWO', 'THREE', 'QUORUM', 'ALL', 'LOCAL_QUORUM', 'LOCAL_ONE', 'EACH_QUORUM'] as const
export const WRITE_LEVELS = [...READ_LEVELS, 'ANY'] as const

export const countReplicas = (replicated: string): number =>
  replicasPerDataCenter(replicated).reduce((sum, copies) => sum + copies)

const quorumOf = (copies: number): number => Math.floor(copies / 2) + 1

/** Returns the number of acknowledgements that a level needs from `copies` replicas. */
function requiredAcknowledgements(level: string, copies: number): number {
  if (level.endsWith('QUORUM')) return quorumOf(copies)
  return level === 'ALL' ? copies : ({ TWO: 2, THREE: 3 }[level] ?? 1)
}

export interface ReplicaCounts {
  readonly replicas: number
  readonly readLevel: number
  readonly writeLevel: number
}

/** Returns the counts for clients in one data center, or the reason why they cannot be determined. */
export function replicaCountsOf(replicated: string, read: string, write: string): ReplicaCounts | string {
  if (replicated === UNKNOWN_REPLICATION)
    return 'the replication factor is unknown: add the output of DESCRIBE KEYSPACE, or --assume replication=3'
  if (write === 'ANY') return 'consistency ANY, which acknowledges a write once a hint is stored, is not modelled'
  const centers = replicasPerDataCenter(replicated)
  const isLocal = (level: string) => level.startsWith('LOCAL') || level.startsWith('EACH')
  if (centers.length > 1 && isLocal(read) !== isLocal(write))
    return `the model has one data center: it cannot compare reads at ${read} with writes at ${write}`
  const replicas = isLocal(read) ? centers[0]! : countReplicas(replicated)
  const reach = {
    replicas,
    readLevel: requiredAcknowledgements(read, replicas),
    writeLevel: requiredAcknowledgements(write, replicas),
  }
  const most = Math.max(reach.readLevel, reach.writeLevel)
  return most > replicas ? `requests wait for ${most} replicas, and there are ${replicas}: they all fail` : reach
}
