/**
 * Object versions and their causal order: dotted version vectors.
 *
 * Source: DeCandia et al., Dynamo (2007), section 4.4, for versions with causal histories; Preguiça, Baquero, Almeida,
 * Fonte & Gonçalves, "Brief Announcement: Efficient Causality Tracking in Distributed Storage Systems With Dotted
 * Version Vectors" (2012), as used by Riak, for separating a version's id from its history. The Dynamo paper's vector
 * conflates the two, so a version supersedes all earlier ones from its coordinator, even those that the writer never
 * read (planted bug `node-counters`).
 */
import { Map, Record, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import type { Item } from './configs.js'

/** Version vector: the highest known version number of each node. A read returns it as the next write's context. */
export type History = Map<NodeId, number>

/** The result of one write, identified by its dot: the coordinator, or its actor epoch, and a version number. */
export const Version = Record({
  items: Set<Item>(),
  by: '' as NodeId,
  number: 0,
  /** The history that the writer had read, which this version supersedes. */
  past: Map<NodeId, number>() as History,
})
export type Version = ReturnType<typeof Version>
/** An object's stored versions, none of which supersedes another. Multiple versions are siblings. */
export type Versions = Set<Version>

const knows = (history: History, { by, number }: Version): boolean => history.get(by, 0) >= number

/** The union of both sets, without superseded versions. */
export function merge(a: Versions, b: Versions): Versions {
  const all = a.union(b)
  return all.filter((version) => !all.some((other) => knows(other.past, version)))
}

/** Whether `a` contains or supersedes every version in `b`. */
export const includes = (a: Versions, b: Versions): boolean => merge(a, b).equals(a)

/** Whether `versions` contains or supersedes `version`. */
export const accountsFor = (versions: Versions, version: Version): boolean =>
  versions.has(version) || versions.some(({ past }) => knows(past, version))

export const joined = (a: History, b: History): History => a.mergeWith((x, y) => Math.max(x, y), b)

/** The causal history obtained by reading these versions. */
export const historyOf = (versions: Versions): History =>
  versions.reduce<History>(
    (history, { by, number, past }) => joined(joined(history, past), Map([[by, number]])),
    Map<NodeId, number>(),
  )

/** The union of all siblings' items: the shopping cart's reconciliation (section 4.4). */
export const unionOf = (versions: Versions): Set<Item> =>
  versions.reduce((items, version) => items.union(version.items), Set<Item>())
