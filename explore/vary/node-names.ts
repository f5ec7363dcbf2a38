/** Keeps the nodes that a configuration names in step with the size of its cluster. */
import type { Cluster } from '../../kernel/system/index.js'
import { type ClientLists, isOperation } from './workloads.js'

type Nodes = Pick<Cluster, 'nodes'>

/** The nodes that have the same role as the one that `at` names. Without such a node, those of the role whose name it starts with. */
export function peersOf(at: unknown, { nodes }: Nodes): string[] {
  const role = nodes.find(({ id }) => id === at)?.role ?? String(at).replace(/\d+$/, '')
  return nodes.filter((node) => node.role === role).map(({ id }) => id)
}

/** The node itself if the cluster has it, and otherwise the last node of its role. */
export function existingNode(id: string, cluster: Nodes): string {
  const peers = peersOf(id, cluster)
  return peers.includes(id) ? id : (peers.at(-1) ?? id)
}

/** Moves the operations that name a missing node to the last node of its role. */
export const withExistingNodes = (lists: ClientLists, cluster: Nodes): ClientLists =>
  lists.map((items) =>
    items.map((item) =>
      isOperation(item) && typeof item.at === 'string' ? { ...item, at: existingNode(item.at, cluster) } : item,
    ),
  )

/** The ids of the cluster's nodes that occur anywhere in the value of a setting. */
export function nodesNamedIn(value: unknown, cluster: Nodes): string[] {
  if (typeof value === 'string') return cluster.nodes.some(({ id }) => id === value) ? [value] : []
  if (typeof value !== 'object' || value === null) return []
  return Object.values(value).flatMap((each) => nodesNamedIn(each, cluster))
}

/** Replaces ids anywhere in the value of a setting. A list does not gain a second copy of an id that it already has. */
export function renameNodes(value: unknown, names: ReadonlyMap<unknown, string>): unknown {
  if (typeof value !== 'object' || value === null) return names.get(value) ?? value
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, renameNodes(each, names)]))
  const renamed = value.map((each) => renameNodes(each, names))
  const ids = new Set<unknown>(names.values())
  return renamed.filter((each, i) => !ids.has(each) || renamed.indexOf(each) === i)
}
