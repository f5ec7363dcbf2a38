/**
 * Decides from the declarations of a cluster, without running it, why a fault with a budget cannot occur. An example is
 * a budget of crashes where every node is reliable. `faults.ts` reports these obstacles, and decides how grave each is.
 */
import {
  type BudgetName,
  type EventDefinition,
  eventOfBudget,
  prerequisitesOf,
} from '../../../kernel/base/events/index.js'
import { allSplits, type Cluster } from '../../../kernel/system/index.js'

export interface FaultObstacle {
  /**
   * `budget`: the prerequisite has no budget. `prerequisite`: it has one, but cannot occur either. `immunity`: the
   * declarations protect every node from the fault. `size`: the cluster is too small for it.
   */
  readonly cause: 'budget' | 'prerequisite' | 'immunity' | 'size'
  readonly reason: string
}

/** Returns `undefined` if only the behaviour of the nodes decides whether the fault occurs. */
export function findObstacle(cluster: Cluster, name: BudgetName): FaultObstacle | undefined {
  const prerequisites = prerequisitesOf(name)
  const budgeted = prerequisites.filter((fault) => cluster.budgets[fault] > 0)
  if (prerequisites.length > 0 && budgeted.length === 0)
    return { cause: 'budget', reason: `a ${prerequisites[0]} must come first, and ${prerequisites[0]} has no budget` }
  if (budgeted.length > 0 && budgeted.every((fault) => findObstacle(cluster, fault) !== undefined))
    return { cause: 'prerequisite', reason: `a ${budgeted[0]} must come first` }
  const event = eventOfBudget(name)
  const ids = cluster.nodes.map(({ id }) => id)
  if (event.of === 'split' && allSplits(ids, cluster.protocol.definition.network?.partitions).length === 0)
    return { cause: 'size', reason: 'there are too few nodes to separate, and clients reach every node' }
  const reason = event.isFault ? describeImmunity(cluster, event) : undefined
  return reason === undefined ? undefined : { cause: 'immunity', reason }
}

function describeImmunity(
  { nodes, clock, protocol }: Cluster,
  { of, node, requires }: EventDefinition,
): string | undefined {
  const roles = nodes.map(({ definition }) => definition)
  const exposed = roles.filter(({ reliable }) => !reliable)
  if (requires === 'log') return roles.some(({ runtime }) => runtime?.eviction) ? undefined : 'no node is a log'
  if (node?.effect.type === 'runtime')
    return roles.some(({ runtime }) => runtime) ? undefined : 'no node runs the program'
  if (of !== 'node' && of !== 'jump') return undefined
  if (exposed.length === 0)
    return protocol.definition.runtime === undefined ? 'every node is reliable' : 'every node is a service'
  if (requires === 'buffered role' && !exposed.some(({ buffered }) => buffered))
    return 'no node that can crash is buffered'
  if (of === 'jump' && !clock!.jumps.some((jump) => Math.abs(jump) <= clock!.skew))
    return "none of the clock's jumps is within its skew"
  return undefined
}
