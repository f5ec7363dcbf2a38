/** MySQL and MariaDB with InnoDB, through `mysql2`. */
import type * as mysql from 'mysql2/promise'
import { UsageError } from '../../../runner/platform/index.js'
import type { AdapterContext, SystemGuarantee, WorkloadName } from '../adapter.js'
import { checksIsolation } from '../workloads.js'
import {
  type DatabaseKind,
  type DatabaseSettings,
  errorCodeOf,
  notPromisedNote,
  REPLICA_READS_NOTE,
  requireDriver,
  type ServerConnection,
  type ServerFacts,
} from './database.js'
import { executeInTransaction, levelNote, SQL_LEVELS, type SqlSession, sqlLevelName, tableStatements } from './sql.js'
import type { ServerAddress } from './url.js'

/** ER_LOCK_DEADLOCK, and ER_CHECKREAD, with which MariaDB enforces snapshot isolation. */
const CONFLICTS: readonly unknown[] = [1213, 1020]
/** Access denied to the database, with a password, and without one. */
const LOGIN_ERRORS: readonly unknown[] = [1044, 1045, 1698]
/** Unknown database, unknown table, and access denied to a database or table, which then cannot have been created. */
const ABSENT_ERRORS: readonly unknown[] = [1049, 1146, 1044, 1142]
/** Frees the locks of a client whose connection was lost unnoticed. */
const IDLE_TIMEOUT_MIN_S = 30

const SSL_MODES = new Map<string, Pick<mysql.ConnectionOptions, 'ssl'>>([
  ['DISABLED', {}],
  ['REQUIRED', { ssl: { rejectUnauthorized: false } }],
  ['VERIFY_IDENTITY', { ssl: { rejectUnauthorized: true, verifyIdentity: true } }],
])

const LEVELS: Readonly<Record<string, { readonly formal: string; readonly note: string }>> = {
  'read-uncommitted': { formal: 'read-uncommitted', note: 'is the formal read-uncommitted: it allows dirty reads' },
  'read-committed': {
    formal: 'read-committed',
    note: 'is the formal read-committed: it allows lost updates, read skew and write skew',
  },
  'repeatable-read': {
    formal: 'read-committed',
    note: 'is only read-committed: reads use a snapshot but writes do not, so it allows lost updates, which snapshot-isolation and the formal repeatable-read forbid',
  },
  serializable: { formal: 'serializable', note: 'is the formal serializable' },
}

/** MariaDB's REPEATABLE READ, if the server detects write conflicts. */
const SNAPSHOT_ISOLATION = {
  formal: 'snapshot-isolation',
  note: 'is snapshot-isolation, because innodb_snapshot_isolation is on: it allows write skew',
}

const errnoOf = (error: unknown): unknown => (Object(error) as { errno?: unknown }).errno

export const mysqlKind: DatabaseKind = {
  name: 'MySQL',
  defaultPort: 3306,
  parameters: ['ssl-mode', 'allowPublicKeyRetrieval'],
  levels: SQL_LEVELS,
  defaultLevel: 'repeatable-read',
  passwordVariable: 'MYSQL_PWD',
  allowsSeveralWriters: true,
  hasRangeQueries: true,
  guarantee(workload, settings) {
    const { notes = [], ...rest } = guarantee(workload, settings)
    const { server } = settings
    return {
      ...rest,
      notes: server === undefined ? notes : [...notes, `the server is ${server.product} ${server.version}`],
    }
  },
  storage(namespace, { url }) {
    const object = url.database === '' ? 'database' : 'table'
    return { location: `the ${object} ${namespace}`, removal: `run DROP ${object.toUpperCase()} ${namespace}` }
  },
  isLoginError: (error) => LOGIN_ERRORS.includes(errnoOf(error)),
  connector(settings) {
    const { user = '', password = '', database, parameters } = settings.url
    const tls = SSL_MODES.get(parameters['ssl-mode']?.toUpperCase() ?? 'DISABLED')
    if (tls === undefined) throw new UsageError(`expected ssl-mode to be one of ${[...SSL_MODES.keys()].join(', ')}`)
    const keyRetrieval = parameters.allowPublicKeyRetrieval === 'true' ? { allowPublicKeyRetrieval: true } : {}
    const driver = requireDriver<typeof mysql>('mysql2', 3, 'MySQL', 'mysql2/promise')
    const open = (address: ServerAddress, connectTimeout: number): Promise<mysql.Connection> =>
      driver
        .createConnection({ ...address, ...tls, ...keyRetrieval, user, password, database, connectTimeout })
        .catch((error: unknown) => {
          if (errorCodeOf(error) !== 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED') throw error
          throw new Error(
            'the login needs TLS. Add ?ssl-mode=REQUIRED to the URL, or on a trusted network ?allowPublicKeyRetrieval=true',
          )
        })
    return {
      connect: async (address, context) => prepare(await open(address, context.timeoutMs), settings, context),
      inspect: async (address, timeoutMs) => inspect(await open(address, timeoutMs)),
    }
  },
}

async function inspect(client: mysql.Connection): Promise<ServerFacts> {
  client.on('error', () => {})
  try {
    const [rows] = await client.query<mysql.RowDataPacket[]>(
      "SHOW VARIABLES WHERE Variable_name IN ('version', 'innodb_snapshot_isolation')",
    )
    const valueOf = (name: string): string => String(rows.find((row) => row.Variable_name === name)?.Value ?? '')
    const version = valueOf('version')
    return {
      product: /MariaDB|TiDB/.exec(version)?.[0] ?? 'MySQL',
      version: /TiDB-v(\S+)/.exec(version)?.[1] ?? version.split('-')[0]!,
      detectsWriteConflicts: valueOf('innodb_snapshot_isolation') === 'ON',
    }
  } finally {
    client.destroy()
  }
}

function guarantee(workload: WorkloadName, { level, readsReplicas, server }: DatabaseSettings): SystemGuarantee {
  const { formal, note } =
    level === 'repeatable-read' && server?.detectsWriteConflicts ? SNAPSHOT_ISOLATION : LEVELS[level!]!
  const name = `${server?.product ?? 'MySQL'}'s ${sqlLevelName(level!)}`
  if (checksIsolation(workload)) {
    if (!readsReplicas || level !== 'serializable') return { check: formal, notes: [`${name} ${note}`] }
    return { check: 'read-committed', notes: [`${name} does not extend to reads from replicas`] }
  }
  const notes = [levelNote(level!)]
  if (workload === 'bank' && formal.startsWith('read-')) notes.push(notPromisedNote(`${name} allows lost updates`))
  if (workload === 'bank' || workload === 'set') return { notes }
  if (level === 'read-uncommitted') notes.push(notPromisedNote(`${sqlLevelName(level)} allows dirty reads`))
  return { notes: readsReplicas ? [...notes, REPLICA_READS_NOTE] : notes }
}

async function prepare(
  client: mysql.Connection,
  { url, level }: DatabaseSettings,
  context: AdapterContext,
): Promise<ServerConnection> {
  const { namespace, balances, timeoutMs } = context
  const ownsDatabase = url.database === ''
  // Pending queries are rejected with the same error.
  client.on('error', () => {})
  const close = (): void => {
    client.destroy()
    // `destroy` only half-closes the socket, which then waits for a server that may be paused.
    ;(client as { connection?: { stream?: { destroy(): void } } }).connection?.stream?.destroy()
  }
  const session: SqlSession = {
    table: ownsDatabase ? `${namespace}.data` : namespace,
    begin: 'START TRANSACTION',
    onConflict: 'ON DUPLICATE KEY UPDATE',
    async query(sql) {
      const [result] = await client.query<mysql.RowDataPacket[] | mysql.ResultSetHeader>(sql)
      return Array.isArray(result) ? { rows: result, changed: 0 } : { rows: [], changed: result.affectedRows }
    },
    isConflict: (error) => CONFLICTS.includes(errnoOf(error)),
  }
  try {
    await session.query(`SET SESSION TRANSACTION ISOLATION LEVEL ${sqlLevelName(level!)}`)
    const idleSeconds = Math.max(IDLE_TIMEOUT_MIN_S, Math.ceil(timeoutMs / 1000))
    await session.query(`SET SESSION autocommit = 1, wait_timeout = ${idleSeconds}`)
  } catch (error) {
    close()
    throw error
  }
  const scalar = async (sql: string) => (await session.query(sql)).rows[0]!.v
  const countRows = () =>
    scalar(`SELECT COUNT(*) AS v FROM ${session.table}`).then(Number, (error: unknown) => {
      if (ABSENT_ERRORS.includes(errnoOf(error))) return -1
      throw error
    })
  return {
    isPrimary: async () => ['0', 'OFF'].includes(String(await scalar('SELECT @@read_only AS v'))),
    async isReplicating() {
      // Older servers know only the second statement, and newer ones only the first. Both need a privilege.
      for (const sql of ['SHOW REPLICA STATUS', 'SHOW SLAVE STATUS']) {
        const result = await session.query(sql).catch(() => undefined)
        if (result !== undefined) return result.rows.length > 0
      }
      // TiDB has no replication status, and all of its servers accept writes.
      return /TiDB/.test(String(await scalar('SELECT VERSION() AS v'))) ? false : undefined
    },
    async create() {
      if (ownsDatabase) await session.query(`CREATE DATABASE ${namespace}`)
      for (const sql of tableStatements(session.table, context, ' ENGINE = InnoDB')) await session.query(sql)
    },
    isCreated: async () => (await countRows()) >= Object.keys(balances).length,
    async remove() {
      const exists = ownsDatabase
        ? (await session.query(`SHOW DATABASES LIKE '${namespace}'`)).rows.length > 0
        : (await countRows()) >= 0
      if (exists) await session.query(`DROP ${ownsDatabase ? 'DATABASE' : 'TABLE'} ${namespace}`)
    },
    execute: (operation) => executeInTransaction(session, operation),
    executeRowTransaction: (operation) => executeInTransaction(session, operation),
    close,
  }
}
