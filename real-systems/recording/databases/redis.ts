/** Redis and Valkey, through `redis`, with optional discovery of the primary by Sentinel. */
import { lookup } from 'node:dns/promises'
import type * as redis from 'redis'
import type { Value } from '../../../kernel/base/index.js'
import { UsageError } from '../../../runner/platform/index.js'
import type { AdapterContext, AdapterOperation, OperationOutcome, SystemGuarantee, WorkloadName } from '../adapter.js'
import { callWithTimeout, describeThrown } from '../calls.js'
import {
  type DatabaseConnector,
  type DatabaseKind,
  type DatabaseSettings,
  REPLICA_READS_NOTE,
  requireDriver,
  type ServerConnection,
} from './database.js'
import { type DatabaseUrl, formatAddress, parseAddresses, type ServerAddress } from './url.js'

const SENTINEL_PORT = 26_379
/** Errors with which the server rejects a command or a whole MULTI before it writes anything. */
const REJECTED = /^(READONLY|LOADING|MASTERDOWN|NOREPLICAS|MISCONF|OOM|BUSY|NOPERM|EXECABORT) /
const COMPARE_AND_SET = `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2]) return 1`
const TRANSFER = `if tonumber(redis.call('HGET', KEYS[1], ARGV[1])) < tonumber(ARGV[3]) then return 0 end
redis.call('HINCRBY', KEYS[1], ARGV[1], '-' .. ARGV[3]) redis.call('HINCRBY', KEYS[1], ARGV[2], ARGV[3]) return 1`

interface RedisSocket {
  send<Reply>(...command: readonly (string | number)[]): Promise<Reply>
  close(): void
}

type Credentials = Pick<DatabaseUrl, 'user' | 'password' | 'database'>
type Dial = (address: ServerAddress, credentials: Credentials, timeoutMs: number) => Promise<RedisSocket>

export const redisKind: DatabaseKind = {
  name: 'Redis',
  defaultPort: 6379,
  parameters: ['sentinels', 'master', 'sentinelPassword'],
  levels: [],
  passwordVariable: 'REDISCLI_AUTH',
  guarantee,
  storage: (namespace) => ({
    location: `the keys ${namespace}:*`,
    removal: `delete the keys that redis-cli --scan --pattern '${namespace}:*' lists`,
  }),
  isLoginError: (error) => /WRONGPASS|NOAUTH|ERR.*AUTH|invalid password/.test(describeThrown(error)),
  connector({ url }) {
    if (!/^\d*$/.test(url.database)) throw new UsageError('expected the path of a Redis URL to be a database number')
    const dial = dialer(
      requireDriver<typeof redis>('redis', 5, 'Redis'),
      url.scheme.endsWith('ss') || url.scheme === 'valkeys',
    )
    return {
      connect: async (address, context) => connectionOf(await dial(address, url, context.timeoutMs), context),
      ...sentinelDiscovery(url, dial),
    }
  },
}

function guarantee(workload: WorkloadName, { url, readsReplicas }: DatabaseSettings): SystemGuarantee {
  const failover = 'Redis replicates asynchronously: a failover may lose acknowledged writes'
  const notes = url.addresses.length > 1 ? [failover] : []
  if (workload === 'list-append') return { check: readsReplicas ? 'serializable' : 'strict-serializable', notes }
  const isStale = readsReplicas && (workload === 'register' || workload === 'compare-and-set')
  return { notes: isStale ? [REPLICA_READS_NOTE, ...notes] : notes }
}

function dialer(driver: typeof redis, tls: boolean): Dial {
  return async ({ host, port }, { user, password, database }, timeoutMs) => {
    const socket = { host, port, connectTimeout: timeoutMs, reconnectStrategy: false as const }
    const client = driver.createClient({
      socket: tls ? { ...socket, tls } : socket,
      // RESP2 has the same reply types in every version, and no notifications that redirect a client.
      RESP: 2,
      disableOfflineQueue: true,
      // The recorder has its own timeout.
      commandOptions: { timeout: 0 },
      ...(user === undefined ? {} : { username: user }),
      ...(password === undefined ? {} : { password }),
      ...(database === '' ? {} : { database: Number(database) }),
    })
    // Pending commands are rejected with the same error.
    client.on('error', () => {})
    const close = (): void => {
      if (client.isOpen) client.destroy()
    }
    try {
      // Without a password, only a command reveals that the server wants one.
      await callWithTimeout(timeoutMs, () => client.connect().then(() => client.sendCommand(['PING'])))
    } catch (error) {
      close()
      throw error
    }
    return { send: (...command) => client.sendCommand(command.map(String)), close }
  }
}

/** Sentinel only chooses among the servers of the URL. An address that the user did not name is never contacted. */
function sentinelDiscovery(
  { parameters, addresses }: DatabaseUrl,
  dial: Dial,
): Pick<DatabaseConnector, 'locatePrimary'> {
  const { sentinels: list, master, sentinelPassword: password } = parameters
  if (list === undefined && master === undefined) return {}
  const sentinels = parseAddresses(list ?? '', SENTINEL_PORT)
  if (sentinels === undefined || !master)
    throw new UsageError('expected both Sentinel parameters, as in ?sentinels=host:26379,host:26380&master=mymaster')
  const ask = async (sentinel: ServerAddress, timeoutMs: number): Promise<ServerAddress> => {
    const socket = await dial(sentinel, { user: undefined, password, database: '' }, timeoutMs)
    const query = () => socket.send<[string, string] | null>('SENTINEL', 'get-master-addr-by-name', master)
    const reply = await callWithTimeout(timeoutMs, query).finally(socket.close)
    if (reply === null) throw new Error(`it does not monitor a master named ${master}`)
    return { host: reply[0], port: Number(reply[1]) }
  }
  return {
    async locatePrimary({ timeoutMs }, index) {
      const errors: string[] = []
      for (const offset of sentinels.keys()) {
        const sentinel = sentinels[(index + offset) % sentinels.length]!
        const reported = await ask(sentinel, timeoutMs / sentinels.length).catch((error: unknown) => {
          errors.push(`Sentinel at ${formatAddress(sentinel)}: ${describeThrown(error)}`)
        })
        if (reported !== undefined) return findNamed(reported, addresses)
      }
      throw new UsageError(errors.join('; '))
    },
  }
}

async function findNamed(reported: ServerAddress, addresses: readonly ServerAddress[]): Promise<ServerAddress> {
  for (const named of addresses.filter(({ port }) => port === reported.port)) {
    if (named.host === reported.host) return named
    const resolved = await lookup(named.host, { all: true }).catch(() => [])
    if (resolved.some(({ address }) => address === reported.host)) return named
  }
  throw new UsageError(
    `Sentinel reports the primary ${formatAddress(reported)}, which the URL does not name: add it to the hosts`,
  )
}

function connectionOf({ send, close }: RedisSocket, { namespace, balances }: AdapterContext): ServerConnection {
  const marker = `${namespace}:created`
  return {
    isPrimary: async () => /^role:master/m.test(await send<string>('INFO', 'replication')),
    async create() {
      if (/^cluster_enabled:1/m.test(await send<string>('INFO', 'cluster')))
        throw new Error('Redis Cluster is not supported')
      const accounts = Object.entries(balances).flat()
      if (accounts.length > 0) await send('HSET', `${namespace}:balances`, ...accounts)
      await send('SET', marker, 1)
    },
    isCreated: async () => (await send('EXISTS', marker)) === 1,
    async remove() {
      let cursor = '0'
      do {
        const [next, keys] = await send<[string, string[]]>('SCAN', cursor, 'MATCH', `${namespace}:*`, 'COUNT', 1000)
        if (keys.length > 0) await send('DEL', ...keys)
        cursor = next
      } while (cursor !== '0')
    },
    execute: (operation) =>
      execute(send, namespace, operation).catch((error: unknown) =>
        REJECTED.test(describeThrown(error)) ? { type: 'fail', error, reconnect: true } : { type: 'info', error },
      ),
    close,
  }
}

async function execute(
  send: RedisSocket['send'],
  namespace: string,
  operation: AdapterOperation,
): Promise<OperationOutcome> {
  const ok = (value: Value = null): OperationOutcome => ({ type: 'ok', value })
  const key = `${namespace}:${'key' in operation ? operation.key : 'balances'}`
  switch (operation.f) {
    case 'read': {
      const value = await send<string | null>('GET', key)
      return ok(value === null ? null : Number(value))
    }
    case 'write':
      await send('SET', key, operation.value)
      return ok()
    case 'cas':
      return ok((await send('EVAL', COMPARE_AND_SET, 1, key, ...operation.value)) === 1)
    case 'add':
      await send('SADD', key, operation.value)
      return ok()
    case 'read-set':
      return ok((await send<string[]>('SMEMBERS', key)).map(Number))
    case 'read-balances': {
      const fields = await send<string[]>('HGETALL', key)
      return ok(Object.fromEntries(fields.flatMap((field, i) => (i % 2 === 0 ? [[field, Number(fields[i + 1])]] : []))))
    }
    case 'transfer': {
      const { from, to, amount } = operation.value
      const isDone = (await send('EVAL', TRANSFER, 1, key, from, to, amount)) === 1
      return isDone ? ok() : { type: 'fail', error: 'insufficient funds' }
    }
    case 'txn': {
      // If MULTI were refused, pipelined commands would run one by one.
      await send('MULTI')
      for (const [f, number, element] of operation.value) {
        const list = `${namespace}:${number}`
        // The reply to EXEC alone decides the outcome.
        ;(f === 'r' ? send('LRANGE', list, 0, -1) : send('RPUSH', list, element)).catch(() => {})
      }
      const replies = await send<unknown[]>('EXEC')
      if (replies.length !== operation.value.length) return { type: 'info', error: 'EXEC skipped a command' }
      // EXEC does not roll back, so an error among its replies leaves the outcome unknown.
      const error = replies.find((reply) => reply instanceof Error)
      if (error !== undefined) return { type: 'info', error }
      return ok(
        operation.value.map((step, i) =>
          step[0] === 'r' ? ['r', step[1], (replies[i] as string[]).map(Number)] : step,
        ),
      )
    }
  }
}
