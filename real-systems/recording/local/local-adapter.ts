/** Connects a built-in database adapter to a local cluster, and adds the cluster's faults to it. */
import { warn } from '../../../runner/platform/index.js'
import { hostList, type LocalCluster, type LocalSystem } from '../../servers/index.js'
import type { Adapter } from '../adapter.js'
import { databaseAdapter } from '../databases/index.js'
import type { DatabaseFlags } from '../plan.js'
import type { InjectedFault } from '../result.js'
import { createNemeses } from './nemeses.js'

export function createLocalAdapter(
  system: LocalSystem,
  cluster: LocalCluster,
  flags: DatabaseFlags,
  injected: InjectedFault[],
): Adapter {
  // Stopping the cluster removes all data.
  const { teardown: _, ...database } = databaseAdapter(cluster.url, flags)
  const names = new Map(cluster.clientPorts.map((port, i) => [hostList([port]), cluster.servers[i]!.name]))
  const nodeOf: NonNullable<Adapter['nodeOf']> = (operation, client) => names.get(database.nodeOf!(operation, client))!
  const settings = Object.entries(cluster.settings).map(
    ([name, value]) => `${name}=${/^[\w.-]+$/.test(value) ? value : `'${value}'`}`,
  )
  const note = `local cluster of ${database.name} ${cluster.version}, ${cluster.layout}: ${settings.join(', ')}`
  const findLeader = system.hasStaleLeaders ? watchForEarlyFailover(cluster, injected) : cluster.findLeader
  let finalLeader: string | undefined
  return {
    ...database,
    nodeOf,
    faults: createNemeses({ ...cluster, findLeader }, system, injected),
    guarantee(workload) {
      const guarantee = database.guarantee!(workload)
      return { ...guarantee, notes: [...(guarantee.notes ?? []), note] }
    },
    storage: () => ({
      location: `a temporary cluster in ${cluster.folder}`,
      removal: `the cluster in ${cluster.folder} stops and removes itself`,
    }),
    invoke(operation, client, context) {
      if (!operation.final || !system.hasStaleLeaders || nodeOf(operation, client) === finalLeader)
        return database.invoke(operation, client, context)
      // A deposed leader still has the writes that it is about to lose, so reading them there would hide the loss.
      return findLeader().then((leader) => {
        finalLeader = leader?.name
        if (nodeOf(operation, client) === finalLeader) return database.invoke(operation, client, context)
        return { type: 'fail', error: `not the elected ${system.roles[0]}`, reconnect: true }
      })
    },
  }
}

/** Returns `findLeader`, with one warning if the first node was deposed before any fault was injected. */
function watchForEarlyFailover(
  { findLeader, servers }: LocalCluster,
  injected: readonly InjectedFault[],
): LocalCluster['findLeader'] {
  let hasWarned = false
  return async () => {
    const leader = await findLeader()
    if (!hasWarned && injected.length === 0 && leader !== undefined && leader !== servers[0]) {
      hasWarned = true
      warn(
        `the cluster failed over to ${leader.name} without an injected fault, probably because this machine is overloaded`,
      )
    }
    return leader
  }
}
