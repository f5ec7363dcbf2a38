/** The limit on the size of a cluster. It is checked before any work that grows with the number of nodes. */
import { ModelError } from '../base/errors.js'

export const NODES_MAX = 64

export const nodeCountError = (location: string, total: number): ModelError =>
  new ModelError(location, `expected 1 to ${NODES_MAX} nodes, got ${total}`)

/** Refuses a configuration with too many nodes. Other faults of `cluster` are reported when the cluster is built. */
export function expectFewNodes(location: string, cluster: unknown, config: object): void {
  let total = 0
  try {
    const counts: Readonly<Record<string, number>> = typeof cluster === 'function' ? cluster(config) : {}
    for (const count of Object.values(counts)) total += count
  } catch {
    return
  }
  if (total > NODES_MAX) throw nodeCountError(location, total)
}
