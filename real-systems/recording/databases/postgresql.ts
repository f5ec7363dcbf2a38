/** PostgreSQL, through `pg`. Levels: the manual's chapter "Transaction Isolation". */
import type pg from 'pg'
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
} from './database.js'
import { executeInTransaction, levelNote, SQL_LEVELS, type SqlSession, sqlLevelName, tableStatements } from './sql.js'
import type { DatabaseUrl, ServerAddress } from './url.js'

/** serialization_failure, deadlock_detected and lock_not_available. */
const CONFLICTS: readonly unknown[] = ['40001', '40P01', '55P03']
/** Ends deadlocks early: the server looks for them only after a second, and only superusers may change that. */
const LOCK_TIMEOUT_MS = 50
const DRIVER_PARAMETERS = [
  'sslmode',
  'sslrootcert',
  'sslcert',
  'sslkey',
  'ssl',
  'uselibpqcompat',
  'application_name',
  'options',
]

const LEVELS: Readonly<Record<string, { readonly formal: string; readonly note: string }>> = {
  'read-uncommitted': { formal: 'read-committed', note: "PostgreSQL's READ UNCOMMITTED behaves as READ COMMITTED" },
  'read-committed': {
    formal: 'read-committed',
    note: "PostgreSQL's READ COMMITTED is the formal read-committed: it allows lost updates, read skew and write skew",
  },
  'repeatable-read': {
    formal: 'snapshot-isolation',
    note: "PostgreSQL's REPEATABLE READ is snapshot-isolation: it allows write skew, which serializable forbids, as does the formal repeatable-read on existing rows",
  },
  serializable: {
    formal: 'serializable',
    note: "PostgreSQL's SERIALIZABLE is the formal serializable; it does not promise strict-serializable",
  },
}

export const postgresqlKind: DatabaseKind = {
  name: 'PostgreSQL',
  defaultPort: 5432,
  // The recorder finds the primary itself and has its own timeout, so the last two have no effect.
  parameters: [...DRIVER_PARAMETERS, 'host', 'port', 'target_session_attrs', 'connect_timeout'],
  levels: SQL_LEVELS,
  defaultLevel: 'read-committed',
  passwordVariable: 'PGPASSWORD',
  allowsSeveralWriters: true,
  hasRangeQueries: true,
  guarantee(workload, settings) {
    const { notes = [], ...rest } = guarantee(workload, settings)
    return {
      ...rest,
      notes: [...notes, `a transaction that waits ${LOCK_TIMEOUT_MS} ms for a lock is aborted (lock_timeout)`],
    }
  },
  storage: (namespace) => ({ location: `the schema ${namespace}`, removal: `run DROP SCHEMA ${namespace} CASCADE` }),
  // Without a password, the driver fails before the server can refuse.
  isLoginError: (error) => String(errorCodeOf(error)).startsWith('28') || /^Error: SASL/.test(String(error)),
  connector(settings) {
    const driver = requireDriver<typeof pg>('pg', 8, 'PostgreSQL')
    return {
      connect(address, context, role) {
        // A standby refuses SERIALIZABLE.
        const level = role === 'replica' && settings.level === 'serializable' ? 'repeatable-read' : settings.level!
        const connectionString = connectionStringOf(settings.url, address)
        return connect(
          new driver.Client({ connectionString, connectionTimeoutMillis: context.timeoutMs }),
          context,
          level,
        )
      },
    }
  },
}

function guarantee(workload: WorkloadName, { level, readsReplicas }: DatabaseSettings): SystemGuarantee {
  const { formal, note } = LEVELS[level!]!
  if (checksIsolation(workload)) {
    if (!readsReplicas || level !== 'serializable') return { check: formal, notes: [note] }
    const standby = 'a PostgreSQL standby runs at most at REPEATABLE READ, so reads from it get only snapshot-isolation'
    return { check: 'snapshot-isolation', notes: [standby] }
  }
  const notes = [levelNote(level!)]
  if (workload === 'bank' && formal === 'read-committed') notes.push(notPromisedNote('this level allows lost updates'))
  if (readsReplicas && workload !== 'bank') notes.push(REPLICA_READS_NOTE)
  return { notes }
}

/** Host and port are always explicit, so that PGHOST and PGPORT cannot redirect the connection. */
function connectionStringOf(
  { user, password, database, parameters }: DatabaseUrl,
  { host, port }: ServerAddress,
): string {
  const passed = Object.entries(parameters).filter(([name]) => DRIVER_PARAMETERS.includes(name))
  const fields = { application_name: 'faultline', ...Object.fromEntries(passed), host, port, user, password }
  const query = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`],
  )
  return `postgresql:///${encodeURI(database)}?${query.join('&')}`
}

async function connect(client: pg.Client, context: AdapterContext, level: string): Promise<ServerConnection> {
  const { namespace, timeoutMs } = context
  // Pending queries are rejected with the same error.
  client.on('error', () => {})
  const close = (): void => {
    client.end().catch(() => {})
    client.connection.stream.destroy()
  }
  await client.connect().catch((error: unknown) => {
    close()
    throw error
  })
  const session: SqlSession = {
    table: `${namespace}.data`,
    // The idle timeout frees the locks of a client whose connection was lost unnoticed.
    begin:
      `BEGIN ISOLATION LEVEL ${sqlLevelName(level)}; SET LOCAL lock_timeout = ${LOCK_TIMEOUT_MS}; ` +
      `SET LOCAL idle_in_transaction_session_timeout = ${Math.ceil(timeoutMs)}`,
    onConflict: 'ON CONFLICT (k) DO UPDATE SET',
    async query(sql) {
      const { rows, rowCount } = await client.query(sql)
      return { rows, changed: rowCount ?? 0 }
    },
    isConflict: (error) => CONFLICTS.includes(errorCodeOf(error)),
  }
  const holds = async (condition: string) => (await client.query(`SELECT ${condition} AS v`)).rows[0].v === true
  const run = async (...statements: string[]) => void (await client.query(statements.join('; ')))
  const exists = () => holds(`EXISTS (SELECT FROM pg_namespace WHERE nspname = '${namespace}')`)
  return {
    isPrimary: () => holds('NOT pg_is_in_recovery()'),
    // One query string is one transaction.
    create: () => run(`CREATE SCHEMA ${namespace}`, ...tableStatements(session.table, context)),
    isCreated: exists,
    async remove() {
      if (await exists()) await run(`DROP SCHEMA ${namespace} CASCADE`)
    },
    execute: (operation) => executeInTransaction(session, operation),
    executeRowTransaction: (operation) => executeInTransaction(session, operation),
    close,
  }
}
