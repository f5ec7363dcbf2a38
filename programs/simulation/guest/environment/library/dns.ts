/** The names of the servers of a simulation. Each has one address, and no other name resolves. */
import { afterMicrotasks, expectFunction, refuseUse, running } from '../core.js'
import type { ServerNode } from '../port.js'

type LookupOptions = number | { all?: boolean } | undefined
type LookupCallback = (error: null, address: unknown, family?: number) => void

const ROLE_BY_PORT: Readonly<Record<string, string>> = { 5432: 'db: postgres()', 6379: 'cache: redis()' }

/** `port` only improves the advice. */
export function resolveServer(host: string, port?: unknown): ServerNode {
  const servers = running.node.servers()
  const found = servers.find(({ node, ip }) => node.toLowerCase() === host.toLowerCase() || ip === host)
  if (found !== undefined) return found
  const cause = `the program connects to ${host}${port === undefined ? '' : `:${port}`}, which is not a server of the simulation; real hosts are never reached`
  if (servers.length > 0)
    return refuseUse(
      `${cause}. Set the host in its connection settings to ${servers.map(({ node }) => node).join(' or ')}`,
    )
  const role = ROLE_BY_PORT[String(port)] ?? Object.values(ROLE_BY_PORT).join(', ')
  return refuseUse(
    `${cause}. For PostgreSQL or Redis, add roles: { ${role} }, and use the role's name as the host`,
    'net',
  )
}

function lookup(host: string, ...rest: [LookupCallback] | [LookupOptions, LookupCallback]): void {
  const [callback, options] = rest.toReversed() as [LookupCallback, LookupOptions]
  expectFunction(callback)
  const address = resolveServer(String(host)).ip
  const wantsAll = typeof options === 'object' && options?.all
  afterMicrotasks(() => (wantsAll ? callback(null, [{ address, family: 4 }]) : callback(null, address, 4)))
}

export const dnsPromisesModule = {
  lookup: (host: string, options?: LookupOptions) =>
    new Promise((resolve) =>
      lookup(host, options, (_, address, family) => resolve(family === undefined ? address : { address, family })),
    ),
}

Object.defineProperty(lookup, Symbol.for('nodejs.util.promisify.custom'), { value: dnsPromisesModule.lookup })

export const dnsMembers = { lookup }
