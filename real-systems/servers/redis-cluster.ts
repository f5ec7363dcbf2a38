/**
 * A Redis master with replicas, and a Sentinel on every node.
 *
 * Replicas and Sentinels learn each other's addresses by gossip, so a server can advertise only one proxy to all of
 * them. To tell the senders apart, each node logs in under its own user name, which the proxy reads.
 */
import { plural } from '../../checkers/tally/index.js'
import { ClusterError } from './errors.js'
import { LOOPBACK } from './proxy.js'
import { findRedisTool, RedisProcess } from './redis-server.js'
import type { SenderRule } from './supervisor-protocol.js'
import { type ClusterSettings, hostList, type LaunchContext, type LocalSystem, type Topology } from './topology.js'

export const SENTINEL_MASTER_NAME = 'faultline'

const SENTINEL_PREFIX = 'sentinel.'
/** Without persistence, a killed master restarts empty and wipes its replicas. */
const SERVER_DEFAULTS: ClusterSettings = { appendonly: 'yes', save: '' }
/** The defaults of 30 s and 3 min would outlast a run. */
const SENTINEL_DEFAULTS: ClusterSettings = { 'down-after-milliseconds': '1000', 'failover-timeout': '3000' }
const REPORTED = ['appendonly', 'appendfsync', 'min-replicas-to-write', 'min-replicas-max-lag']

/** A Sentinel logs in first, and a replica after one PING. */
const SENDER: SenderRule = { pattern: /\r\nAUTH\r\n\$\d+\r\n(n\d+)\r\n/.source, withinBytes: 64 }

function splitSettings({ names, settings }: LaunchContext): Record<'server' | 'sentinel', Record<string, string>> {
  const server = { ...SERVER_DEFAULTS }
  const sentinel: Record<string, string> = { quorum: `${Math.floor(names.length / 2) + 1}`, ...SENTINEL_DEFAULTS }
  for (const [name, value] of Object.entries(settings)) {
    const option = name.slice(SENTINEL_PREFIX.length)
    if (!name.startsWith(SENTINEL_PREFIX)) server[name] = value
    else if (Object.hasOwn(sentinel, option)) sentinel[option] = value
    else {
      const known = Object.keys(sentinel).map((each) => SENTINEL_PREFIX + each)
      throw new ClusterError(`expected one of the Sentinel settings ${known.join(', ')}, got ${name}`)
    }
  }
  return { server, sentinel }
}

async function launch(context: LaunchContext): Promise<Topology<RedisProcess>> {
  const { names, network, password } = context
  const settings = splitSettings(context)
  const { quorum, ...monitoring } = settings.sentinel
  const users = names.map((name) => `user ${name} on >${password} ~* &* +@all`)
  const create = async (node: string, mode: 'redis' | 'sentinel') => {
    const options = await context.serverOptions(mode === 'redis' ? node : `${node}-sentinel`)
    const server = new RedisProcess({ ...options, password }, mode)
    return { node, server, advertised: await network.expose(node, server.port, SENDER) }
  }
  const data = await Promise.all(names.map((node) => create(node, 'redis')))
  const watchers = await Promise.all(names.map((node) => create(node, 'sentinel')))
  const masterAddress = `${LOOPBACK} ${data[0]!.advertised}`
  for (const { node, server, advertised } of data)
    server.initialize(
      [
        ...users,
        `masteruser ${node}`,
        `masterauth ${password}`,
        `replica-announce-ip ${LOOPBACK}`,
        `replica-announce-port ${advertised}`,
        ...(node === names[0] ? [] : [`replicaof ${masterAddress}`]),
        ...Object.entries(settings.server).map(([name, value]) => `${name} ${value === '' ? '""' : value}`),
      ].join('\n'),
    )
  for (const { node, server, advertised } of watchers)
    server.initialize(
      [
        ...users,
        `sentinel announce-ip ${LOOPBACK}`,
        `sentinel announce-port ${advertised}`,
        `sentinel sentinel-user ${node}`,
        `sentinel sentinel-pass ${password}`,
        `sentinel monitor ${SENTINEL_MASTER_NAME} ${masterAddress} ${quorum}`,
        ...Object.entries({ 'auth-user': node, 'auth-pass': password, ...monitoring }).map(
          ([name, value]) => `sentinel ${name} ${SENTINEL_MASTER_NAME} ${value}`,
        ),
      ].join('\n'),
    )
  const servers = data.map(({ server }) => server)
  const sentinels = watchers.map(({ server }) => server)
  await startInOrder(servers, sentinels)

  const reported: Record<string, string> = {}
  for (const name of new Set([...REPORTED, ...Object.keys(settings.server)]))
    reported[name] = (await servers[0]!.execute(`CONFIG GET ${name}`)).split('\n')[1] ?? settings.server[name] ?? ''
  for (const [name, value] of Object.entries(settings.sentinel)) reported[SENTINEL_PREFIX + name] = value
  // Clients use the advertised addresses, because those are the ones that Sentinel names.
  const clientPorts = data.map(({ advertised }) => advertised)
  const discovery = `sentinels=${hostList(sentinels.map(({ port }) => port))}&master=${SENTINEL_MASTER_NAME}`
  return {
    servers,
    clientPorts,
    url: `redis://:${password}@${hostList(clientPorts)}?${discovery}&sentinelPassword=${password}`,
    sentinels,
    layout: `a master, ${plural(servers.length - 1, 'replica')} and ${plural(sentinels.length, 'Sentinel')}`,
    version: /redis_version:(\S+)/.exec(await servers[0]!.execute('INFO server'))?.[1] ?? 'of unknown version',
    settings: reported,
    findLeader: async () => {
      const views = await Promise.all(sentinels.map(masterPortAccordingTo))
      return data.find(({ advertised }) => 2 * views.filter((port) => port === advertised).length > views.length)
        ?.server
    },
  }
}

/** Returns `undefined` while the Sentinel considers the master down, or is replacing it. */
async function masterPortAccordingTo(sentinel: RedisProcess): Promise<number | undefined> {
  const fields = await sentinel.execute(`SENTINEL MASTER ${SENTINEL_MASTER_NAME}`)
  return /^flags\nmaster$/m.test(fields) ? Number(/^port\n(\d+)$/m.exec(fields)![1]) : undefined
}

/** Sentinels start last: they look for replicas at once, and then only every 10 s. */
async function startInOrder(servers: readonly RedisProcess[], sentinels: readonly RedisProcess[]): Promise<void> {
  const [master, ...replicas] = servers
  await master!.start()
  await Promise.all(replicas.map((replica) => replica.start().then(() => replica.waitForReplication())))
  await Promise.all(
    sentinels.map(async (sentinel) => {
      await sentinel.start()
      await sentinel.waitUntil('to discover the replicas and the other Sentinels', async () =>
        (await sentinel.execute('INFO sentinel')).includes(`slaves=${replicas.length},sentinels=${sentinels.length}`),
      )
    }),
  )
}

export const LOCAL_REDIS: LocalSystem<RedisProcess> = {
  roles: ['master', 'replica'],
  hasStaleLeaders: true,
  reservedSettings:
    /^(bind.*|port|tls-.*|cluster-.*|unixsocket.*|requirepass|user|aclfile|master(user|auth)|(replica|slave)(of|-announce.*)|dir|daemonize|supervised|include|(log|pid)file|rename-command|sentinel)$/,
  findPrograms: () => {
    for (const tool of ['redis-server', 'redis-cli']) findRedisTool(tool)
  },
  launch,
}
