/** Collects everything that one configuration declares and its check did not exercise. */

import type { AnyProtocol } from '../../kernel/index.js'
import { modelKind } from '../../kernel/index.js'
import { buildCluster, type ClusterOptions } from '../../kernel/system/index.js'
import { rolesWithoutFault, unexercisedFaults } from './faults.js'
import { unexercisedOperations } from './operations.js'
import type { ObservedActivity, Unexercised } from './unexercised.js'

/**
 * Covers faults, operations and roles. Without `observations`, it finds only what the declarations rule out. Calls no handler.
 * @throws ModelError if the protocol cannot be set up
 */
export function findUnexercised(
  protocol: AnyProtocol,
  options: ClusterOptions,
  observations: ObservedActivity | undefined,
): Unexercised[] {
  // A plain machine has only actions, which the coverage reports.
  if (!modelKind(protocol).hasFaults) return []
  const cluster = buildCluster(protocol, options)
  const overrides = options.faults ?? {}
  return [
    ...unexercisedFaults(cluster, overrides, observations),
    ...(observations === undefined ? [] : unexercisedOperations(cluster, observations)),
    ...rolesWithoutFault(cluster, overrides),
  ]
}
