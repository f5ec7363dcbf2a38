/**
 * The symmetry group of a cluster: the permutations of nodes within symmetric roles that preserve the configuration and
 * the initial state.
 */
import { canonicalText, ModelError, protocolName, type System, toJson } from '../../../../kernel/index.js'
import { NodeRenaming } from '../../../state-space/node-renaming.js'
import { normalise } from '../../../state-space/normal.js'
import { countWithin, isIdentity, type Permutation, withinGroups } from '../../../state-space/permutations.js'
import { type EventRestriction, preservesRestriction } from '../event-restriction.js'

/** Maximum group size. Beyond it, canonicalisation costs more than symmetry saves. */
const RENAMINGS_MAX = 5_040

export interface NodeSymmetry {
  /** The whole group, starting with the identity. */
  readonly renamings: readonly NodeRenaming[]
  /** Roles that are declared symmetric and have several nodes. */
  readonly roles: readonly string[]
  /** Number of permutations excluded because the configuration distinguishes the nodes. */
  readonly excluded: number
}

/**
 * Throws `ModelError` if there are too many permutations. A restricted search proves nothing, so it may permute nodes
 * that the configuration names, for example as the targets of operations that it omits.
 */
export function nodeSymmetryOf(system: System, restriction?: EventRestriction): NodeSymmetry {
  const { nodes, protocol } = system.cluster
  const roles = [...new Set(nodes.filter(({ definition }) => definition.symmetric).map(({ role }) => role))]
  const groups = roles
    .map((role) => [...nodes.keys()].filter((i) => nodes[i]!.role === role))
    .filter(({ length }) => length > 1)
  const count = countWithin(groups)
  if (count > RENAMINGS_MAX)
    throw new ModelError(
      protocolName(protocol),
      `expected at most ${RENAMINGS_MAX} permutations of the nodes of symmetric roles (${roles.join(', ')}), got ${count}: search without symmetry, or with fewer nodes`,
    )
  const renamings = withinGroups(nodes.length, groups)
    .filter((permutation) => restriction === undefined || preservesRestriction(restriction, permutation))
    .map((permutation) => renamingFor(system, permutation, restriction !== undefined))
    .filter((renaming) => renaming !== undefined)
  const shown = groups.map(([first]) => nodes[first!]!.role)
  return { renamings, roles: shown, excluded: count - renamings.length }
}

function renamingFor(system: System, permutation: Permutation, ignoresConfig: boolean): NodeRenaming | undefined {
  const renaming = NodeRenaming.of(system, permutation)
  if (renaming === undefined || isIdentity(permutation)) return renaming
  return preservesConfig(system, renaming, ignoresConfig) && preservesInitialState(system, renaming)
    ? renaming
    : undefined
}

/** Whether the configuration and the workload are invariant under the renaming, including the order of lists. */
function preservesConfig(
  { cluster, reactions }: System,
  { rename, permutation }: NodeRenaming,
  isWorkloadOnly: boolean,
): boolean {
  const isSame = (value: unknown) => canonicalText(toJson(rename(value))) === canonicalText(toJson(value))
  const preservesTargets = reactions.operations.every(({ nodes }) =>
    nodes.every((node) => nodes.includes(permutation[node]!)),
  )
  return (
    (isWorkloadOnly || isSame(cluster.config)) &&
    preservesTargets &&
    reactions.operations.every(({ invocation }) => isSame(invocation))
  )
}

function preservesInitialState(system: System, renaming: NodeRenaming): boolean {
  const before = Int32Array.from(system.initial)
  normalise(system, before, before.length)
  const after = new Int32Array(before.length)
  renaming.apply([...before], after, before.length)
  return before.every((word, i) => word === after[i])
}
