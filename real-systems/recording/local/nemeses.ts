/** The faults of a local cluster. A `start` hook returns only once it has seen its fault take effect. */
import { setTimeout } from 'node:timers/promises'
import { ClusterError, type LocalCluster, type LocalServer, type LocalSystem } from '../../servers/index.js'
import type { FaultHooks } from '../adapter.js'
import type { InjectedFault } from '../result.js'

const POLL_MS = 50
/** Nodes that have just restarted need some time to reconnect. */
const LINK_TIMEOUT_MS = 30_000
const ELECTION_TIMEOUT_MS = 3_000

interface Nemesis {
  /** Resolves with false if the fault had no effect. */
  inject(server: LocalServer, cluster: LocalCluster): Promise<boolean>
  heal(server: LocalServer, cluster: LocalCluster): unknown
}

const NEMESES = {
  kill: {
    inject: async (server) => server.isRunning && server.crash().then(() => true),
    heal: (server) => server.isRunning || server.start(),
  },
  pause: {
    inject: async (server) => (await server.pause()) > 0,
    heal: (server) => server.resume(),
  },
  partition: {
    inject: async (server, { network, failure }) => {
      await network.isolate(server.name)
      const isCut = async () => (await network.countCutConnections()) > 0
      await pollBriefly(LINK_TIMEOUT_MS, async () => (await isCut()) || failure.aborted || undefined)
      return isCut()
    },
    heal: (_, { network }) => network.heal(),
  },
} satisfies Record<string, Nemesis>

export const NEMESIS_NAMES: readonly string[] = Object.keys(NEMESES)

/** Returns the first result other than `undefined`, or `undefined` after the timeout. */
async function pollBriefly<T>(timeoutMs: number, probe: () => Promise<T | undefined>): Promise<T | undefined> {
  for (const deadline = performance.now() + timeoutMs; ; await setTimeout(POLL_MS)) {
    const result = await probe()
    if (result !== undefined || performance.now() > deadline) return result
  }
}

/**
 * Each fault hits the leader and a random follower in turn, so that even a short run tests the leader.
 * @param injected receives every fault that took effect
 */
export function createNemeses(
  cluster: LocalCluster,
  { roles }: LocalSystem,
  injected: InjectedFault[],
): Record<string, FaultHooks> {
  const hooksOf = (fault: string, nemesis: Nemesis): FaultHooks => {
    let victim: LocalServer | undefined
    let isLeadersTurn = true
    return {
      async start({ random }) {
        const leader = await pollBriefly(ELECTION_TIMEOUT_MS, () => cluster.findLeader().catch(() => undefined))
        const followers = cluster.servers.filter((server) => server !== leader)
        const follower = followers[Math.floor(random() * followers.length)]
        victim = ((isLeadersTurn ? leader : undefined) ?? follower ?? leader)!
        isLeadersTurn = victim !== leader
        if (!(await nemesis.inject(victim, cluster))) {
          cluster.failure.throwIfAborted()
          throw new ClusterError(`it had no effect on ${victim.name}`)
        }
        const role = leader === undefined ? 'node' : roles[victim === leader ? 0 : 1]
        injected.push({ fault, node: victim.name, role })
        return `${role} ${victim.name}`
      },
      async stop() {
        if (victim === undefined) return undefined
        await nemesis.heal(victim, cluster)
        return victim.name
      },
    }
  }
  return Object.fromEntries(Object.entries<Nemesis>(NEMESES).map(([name, nemesis]) => [name, hooksOf(name, nemesis)]))
}
