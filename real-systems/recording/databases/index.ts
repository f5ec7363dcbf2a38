/** The built-in databases, selected by the scheme of a URL. */
import { UsageError, unknownName } from '../../../runner/platform/index.js'
import type { Adapter } from '../adapter.js'
import { type DatabaseFlags, toKebabCase } from '../plan.js'
import type { DatabaseKind } from './database.js'
import { createDatabaseAdapter } from './database-adapter.js'
import { etcdKind } from './etcd.js'
import { mongodbKind } from './mongodb.js'
import { mysqlKind } from './mysql.js'
import { postgresqlKind } from './postgresql.js'
import { redisKind } from './redis.js'
import { parseDatabaseUrl, schemeOfUrl } from './url.js'

const KINDS = new Map<string, DatabaseKind>([
  ['postgresql', postgresqlKind],
  ['postgres', postgresqlKind],
  ['mysql', mysqlKind],
  ['mariadb', mysqlKind],
  ['mongodb', mongodbKind],
  ['redis', redisKind],
  ['rediss', redisKind],
  ['valkey', redisKind],
  ['valkeys', redisKind],
  ['etcd', etcdKind],
  ['etcds', etcdKind],
])

const SCHEME_HINTS = new Map([
  ['mongodb+srv', 'name the members of the replica set with mongodb://, because only named hosts are contacted'],
  ['http', 'for etcd, write etcd://'],
  ['https', 'for etcd with TLS, write etcds://'],
])

/**
 * Returns the adapter for a URL, with its driver loaded. Connects to nothing.
 * @throws UsageError for a malformed URL, a missing driver, or flags that the database does not support
 */
export function databaseAdapter(text: string, flags: DatabaseFlags): Adapter {
  const scheme = schemeOfUrl(text) ?? ''
  const kind = KINDS.get(scheme)
  if (kind === undefined) {
    const schemes = [...KINDS.keys()].map((each) => `${each}://`).join(', ')
    const hint = SCHEME_HINTS.get(scheme) ?? 'the argument is not shown, because it may contain a password'
    throw new UsageError(`expected an adapter file (.ts or .js), or a URL that starts with one of ${schemes} (${hint})`)
  }
  const url = parseDatabaseUrl(text, kind)
  const password = url.password ?? (kind.passwordVariable && process.env[kind.passwordVariable])
  return createDatabaseAdapter(kind, {
    url: { ...url, password: password || undefined },
    level: selectLevel(kind, flags.isolation),
    readsReplicas: readsReplicas(kind, flags.readFrom, url.addresses.length),
  })
}

function selectLevel({ name, levels, defaultLevel }: DatabaseKind, given: string | undefined): string | undefined {
  if (given === undefined) return defaultLevel
  if (levels.length === 0) throw new UsageError(`expected no --isolation for ${name}, which has no isolation levels`)
  const letters = (level: string) => toKebabCase(level).replaceAll('-', '')
  const level = levels.find((each) => letters(each) === letters(given))
  if (level !== undefined) return level
  if (name === 'PostgreSQL' && letters(given).startsWith('snapshot'))
    throw new UsageError('PostgreSQL calls snapshot isolation REPEATABLE READ: pass --isolation repeatable-read')
  throw unknownName('isolation level', given, levels, { where: `in ${name}` })
}

function readsReplicas({ name, isSymmetric }: DatabaseKind, given: string | undefined, servers: number): boolean {
  if (given === undefined) return false
  if (isSymmetric)
    throw new UsageError(
      `expected no --read-from for ${name}: with --isolation serializable, each member answers reads itself`,
    )
  const source = toKebabCase(given)
  if (source === 'primary' || source === 'master') return false
  if (!['replica', 'standby', 'secondary'].includes(source))
    throw unknownName('source', given, ['primary', 'replica'], { where: 'for --read-from' })
  if (servers > 1) return true
  throw new UsageError(
    'expected the URL to name the primary and its replicas, as in host:port,host:port, to read from replicas',
  )
}
