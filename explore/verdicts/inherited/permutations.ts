/**
 * Permutes the nodes of a role in a scenario and in its steps. A base that breaks ties by name has an anomaly only if the right
 * node gets the right operation. A variant that breaks them another way has the same anomaly at another node, and is no worse.
 */
import { hasPlainPrototype } from '../../../kernel/base/index.js'
import { type AnyProtocol, canonicalText, type NodeId, type System, toJson } from '../../../kernel/index.js'

/** From a node of the changed model's run to the node that takes its steps in the base. It lists only those that move. */
export type NodePermutation = Readonly<Record<NodeId, NodeId>>

/** A role with more nodes has too many orders to try them all. */
const ALL_ORDERS_NODES_MAX = 4

/** Replaces the names of nodes in plain data, also within a label such as `retry(to: replica1)`. */
export function permuted<T>(value: T, permutation: NodePermutation): T {
  const names = new RegExp(`(?<![\\w-])(?:${Object.keys(permutation).map(RegExp.escape).join('|')})(?!\\w)`, 'g')
  const inText = (text: string): string => text.replaceAll(names, (name) => permutation[name]!)
  const inValue = (each: unknown): unknown => {
    if (typeof each === 'string') return inText(each)
    if (Array.isArray(each)) return each.map(inValue)
    if (typeof each !== 'object' || each === null || !hasPlainPrototype(each)) return each
    return Object.fromEntries(Object.entries(each).map(([key, field]) => [inText(key), inValue(field)]))
  }
  return inValue(value) as T
}

function allOrdersOf(ids: readonly NodeId[]): NodeId[][] {
  if (ids.length < 2) return [[...ids]]
  return ids.flatMap((first, i) => allOrdersOf(ids.toSpliced(i, 1)).map((rest) => [first, ...rest]))
}

/** The reverse order mirrors every comparison of names, and the rotations keep a ring as it is. */
const reversalAndRotationsOf = (ids: readonly NodeId[]): NodeId[][] => [
  ids.toReversed(),
  ...ids.map((_, i) => [...ids.slice(i), ...ids.slice(0, i)]),
]

/** The permutations to try, each within one role. Those that move the fewest nodes come first. */
export function permutationsIn({ cluster: { nodes, config } }: System): NodePermutation[] {
  const permutations = [...Map.groupBy(nodes, ({ role }) => role).values()].flatMap((group) => {
    const ids = group.map(({ id }) => id)
    const orders = ids.length > ALL_ORDERS_NODES_MAX ? reversalAndRotationsOf(ids) : allOrdersOf(ids)
    return orders.map((order) => ids.flatMap((id, i) => (order[i] === id ? [] : [[id, order[i]!] as const])))
  })
  // A node that is named in, say, an Immutable set would keep its place there, and the scenario would be another one.
  const reachesAllNames = (permutation: NodePermutation): boolean =>
    canonicalText(toJson(permuted(config, permutation))) === canonicalText(permuted(toJson(config), permutation))
  return permutations
    .filter((moves) => moves.length > 0)
    .toSorted((a, b) => a.length - b.length)
    .map((moves) => Object.fromEntries(moves))
    .filter(reachesAllNames)
}

/** Returns the protocol of `system`, in whose only configuration and workload the nodes have changed places. */
export function permutedProtocol({ cluster }: System, permutation: NodePermutation): AnyProtocol {
  const { protocol, config } = cluster
  const { definition } = protocol
  const permutedOption = (option: unknown) => () =>
    permuted(typeof option === 'function' ? option(config) : option, permutation)
  return {
    ...protocol,
    definition: {
      ...definition,
      configs: { compared: permuted(config, permutation) },
      workload: permutedOption(definition.workload),
      ...(definition.clock && { clock: permutedOption(definition.clock) }),
    },
  }
}
