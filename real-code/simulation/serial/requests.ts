/** The requests that serial runs put in order. */
import type { System } from '../../../kernel/index.js'
import type { WorkloadOperation } from '../../../kernel/internal.js'
import type { Cluster } from '../../../kernel/system/index.js'
import { listedOperationsOf } from '../../../kernel/system/workload/index.js'

type Requests = readonly (readonly WorkloadOperation[])[]

const knownRequests = new WeakMap<Cluster, Requests>()

export const requestsOf = ({ cluster }: System): Requests =>
  knownRequests.getOrInsertComputed(cluster, () => listedOperationsOf(cluster, 'serial runs'))
