/** The names of the servers of a simulation. Each has one address. Only `localhost` resolves besides them. */
import { afterMicrotasks, expectFunction, refuseUse, running } from '../core.js'
import type { ServerNode } from '../port.js'

type LookupOptions = number | { all?: boolean } | undefined
type LookupCallback = (error: null, address: unknown, family?: number) => void

const ROLE_BY_PORT: Readonly<Record<string, string>> = { 5432: 'db: postgres()', 6379: 'cache: redis()' }
const PROTOCOL_BY_PORT: Readonly<Record<string, ServerNode['protocol']>> = { 5432: 'postgres', 6379: 'redis' }
const BROKER_BY_PORT: Readonly<Record<string, string>> = {
  1883: 'MQTT',
  4222: 'NATS',
  5671: 'RabbitMQ',
  5672: 'RabbitMQ',
  9092: 'Kafka',
  9093: 'Kafka',
  29092: 'Kafka',
}
const LOOPBACK = /^(localhost|127\.0\.0\.1|::1|\[::1\])$/i

/**
 * The default address of a driver leads to the only server of its kind. Other hosts and ports do not: two of them may be a
 * primary and its replica, which one server would hide.
 */
export function resolveServer(host: string, port?: unknown): ServerNode {
  const servers = running.node.servers()
  const target = running.node.resolveHost(host, Number(port))
  const found = servers.find(({ node, ip }) => node === target || ip === host)
  if (found !== undefined) return found
  const broker = BROKER_BY_PORT[String(port)]
  if (broker !== undefined)
    refuseUse(
      `the program connects to ${host}:${port}, but message brokers such as ${broker} are not simulated. A fake of the client can pass each message to its consumer with fetch`,
      'net',
    )
  if (target !== undefined && port !== undefined && !servers.some(({ node }) => node.startsWith(target)))
    refuseUse(
      `the program opens a socket to ${host}:${port}, but ${target} is reached only with fetch or node:http`,
      'net',
    )
  const ofKind = servers.filter(({ protocol }) => protocol === PROTOCOL_BY_PORT[String(port)])
  if (LOOPBACK.test(host) && ofKind.length === 1) return ofKind[0]!
  const cause = `the program connects to ${host}${port === undefined ? '' : `:${port}`}, which is not a server of the simulation; real hosts are never reached`
  if (servers.length > 0)
    return refuseUse(
      `${cause}. Set the host in its connection settings to ${(ofKind.length > 0 ? ofKind : servers).map(({ node }) => node).join(' or ')}; the option env sets the variables that they read`,
    )
  const role = ROLE_BY_PORT[String(port)] ?? Object.values(ROLE_BY_PORT).join(', ')
  return refuseUse(
    `${cause}. For PostgreSQL or Redis, add roles: { ${role} }, and use the role's name as the host`,
    'net',
  )
}

/** The same text for every spelling of one host and port. */
export const addressOf = ({ node }: ServerNode, host: string, port: unknown): string =>
  `${LOOPBACK.test(host) ? 'localhost' : node}:${Number(port)}`

function lookup(host: string, ...rest: [LookupCallback] | [LookupOptions, LookupCallback]): void {
  const [callback, options] = rest.toReversed() as [LookupCallback, LookupOptions]
  expectFunction(callback)
  const isLocal = LOOPBACK.test(host) && !running.node.servers().some(({ node }) => node === host)
  const address = isLocal ? '127.0.0.1' : host === '0.0.0.0' ? host : resolveServer(String(host)).ip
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
