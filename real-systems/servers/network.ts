/**
 * The network of a local cluster. Nodes advertise the ports of proxies instead of their own, so all traffic between them
 * can be cut, whoever learns an address from whom.
 */
import type { Supervisor } from './supervisor.js'
import type { NetworkRequest, SenderRule } from './supervisor-protocol.js'

export class ClusterNetwork {
  constructor(
    private readonly supervisor: Supervisor,
    private readonly nodes: readonly string[],
  ) {}

  /** Returns a port that leads to `port` of the node `target`. Connections that come from no node are never cut. */
  expose(target: string, port: number, sender: SenderRule): Promise<number> {
    return this.#send({ type: 'expose', target, port, sender }) as Promise<number>
  }

  /** Cuts `node` off from all other nodes, in both directions. Clients still reach every node. */
  async isolate(node: string): Promise<void> {
    await this.#send({ type: 'isolate', node, others: this.nodes.filter((name) => name !== node) })
  }

  countCutConnections(): Promise<number> {
    return this.#send({ type: 'count' }) as Promise<number>
  }

  async heal(): Promise<void> {
    await this.#send({ type: 'heal' })
  }

  #send(network: NetworkRequest): Promise<unknown> {
    return this.supervisor.request({ network })
  }
}
