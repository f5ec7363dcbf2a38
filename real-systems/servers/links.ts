/**
 * The proxies between the nodes of a local cluster. They run in the supervisor: in the recorder's process, every stall
 * of the event loop would act as a partition that nobody requested.
 */
import { TcpProxy } from './proxy.js'
import type { NetworkRequest, SenderRule } from './supervisor-protocol.js'

export class ProxyLinks {
  readonly #links: { readonly target: string; readonly proxy: TcpProxy }[] = []

  async handle(request: NetworkRequest): Promise<number | undefined> {
    if (request.type === 'expose') {
      const proxy = await TcpProxy.start(request.port, { identify: this.#identifier(request.sender) })
      this.#links.push({ target: request.target, proxy })
      return proxy.port
    }
    if (request.type === 'count') return this.#links.reduce((sum, { proxy }) => sum + proxy.cutConnections, 0)
    for (const { target, proxy } of this.#links) {
      if (request.type === 'heal') proxy.heal()
      else proxy.partition(target === request.node ? request.others : [request.node])
    }
    return undefined
  }

  #identifier(rule: SenderRule): (sent: string) => string | undefined {
    if ('node' in rule) return () => rule.node
    const pattern = new RegExp(rule.pattern, 'i')
    return (sent) => {
      const found = pattern.exec(sent)?.[1]
      if (found === undefined) return sent.length > (rule.withinBytes ?? Infinity) ? 'client' : undefined
      return this.#links.find(({ proxy }) => `${proxy.port}` === found)?.target ?? found
    }
  }
}
