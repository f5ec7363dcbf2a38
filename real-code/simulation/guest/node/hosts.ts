/** Finds the node or role that a host names. */
import type { NodeInput } from '../../wire.js'

const LOOPBACK = /^(localhost|127\.0\.0\.1|::1|\[::1\])$/

/** `ownPorts` are those on which the node listens. */
export function resolveHostOf(
  { self, nodes, hosts = {} }: Extract<NodeInput, { kind: 'start' }>,
  ownPorts: readonly number[],
  given: string,
  port: number,
): string | undefined {
  const host = given.toLowerCase()
  const key = [`${host}:${port}`, host].find((each) => Object.hasOwn(hosts, each))
  if (LOOPBACK.test(host) && ownPorts.includes(port) && (key ?? host) === host) return self
  const names = Object.entries(nodes).flatMap(([role, own]) => (own.length === 0 ? [] : [role, ...own]))
  return key === undefined ? names.find((name) => name.toLowerCase() === host) : hosts[key]
}
