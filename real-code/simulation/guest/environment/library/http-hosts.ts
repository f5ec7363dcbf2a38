/** The targets of HTTP requests, for `fetch` and `node:http`. */
import { refuseUse, running } from '../core.js'

/** Returns the node or role that a URL names. `use` begins the refusal of any other host. */
export function httpTargetOf(url: { readonly href: string }, use: string): string {
  const { protocol, host, hostname, port } = url as URL
  const target = running.node.resolveHost(hostname, Number(port) || (protocol === 'https:' ? 443 : 80))
  if (target !== undefined && /^https?:$/.test(protocol)) return target
  // The path and the query stay out of the message, because they may hold a secret.
  return refuseUse(
    `${use} ${protocol}//${host} is not simulated. ` +
      `Use an http URL whose host is a node: ${running.node.addresses().join(', ')}. ` +
      `Or add a role that answers for this host, and name it in the options of the simulation: hosts: { '${host}': 'mock' }`,
  )
}

export const refuseUpgrade = (): never =>
  refuseUse(
    'HTTP upgrades and tunnels, such as WebSocket, are not simulated. Use plain requests, or a fake of the client',
    'http',
  )
