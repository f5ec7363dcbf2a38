/** The database of a simulation: its copies, Faultline's own connections to it, and the idle connections for sessions. */
import { afterReady, Backend, type PostgresAddress, SqlError } from './backend.js'
import { Baseline } from './baseline.js'
import { unsupported } from './features.js'
import { PreemptionGates } from './gates.js'
import { FIRST_XID, SCHEMA_CHANGES } from './instrumentation.js'
import { isNearExpiry } from './real-timers.js'
import { type DatabaseSchema, quoteLiteral, readSchema } from './schema.js'
import { PublishedSessions } from './session-views.js'
import { parseDuration, type TimeoutSettings } from './timeouts.js'
import { encodeFrame, type Frame, readErrorFields, readStrings, SYNC } from './wire.js'

export const DATABASE_NAME = 'faultline'
export const SUPERUSER = 'postgres'
const TEMPLATE = 'faultline_template'
/** The same for every copy, since programs can read it. Before version 15, the server chooses it. */
const DATABASE_OID = 1_000_000_000
/** Each truncation leaves dead rows in the catalogs, which a new copy does not have. */
const RESTORES_PER_COPY = 500
const TOO_MANY_CONNECTIONS = '53300'
const TIMEOUTS = ['lock', 'statement', 'idle_in_transaction_session', 'idle_session', 'transaction']

/** Overrides what `setup` may have set for the database or the role. */
const OWN_SETTINGS = {
  user: SUPERUSER,
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  statement_timeout: '0',
  lock_timeout: '0',
}

export interface PooledBackend {
  readonly backend: Backend
  /** The startup parameters, as text. */
  readonly key: string
  readonly timeouts: TimeoutSettings
  /** The default isolation level of its transactions. */
  readonly isolation: string
}

export class Database {
  /** The connection for internal queries that never wait for a session's lock. */
  monitor!: Backend
  /** Reads the users' tables while transactions are open. */
  reader!: Backend
  gates!: PreemptionGates
  published!: PublishedSessions
  /** The schema as it was read when no transaction was last open. */
  schema: DatabaseSchema
  /** The value of the counter of schema changes to which `schema` belongs. */
  private schemaChanges: string
  private spare: (PooledBackend & { readonly releasedAt: number })[] = []
  private restoreCount = 0

  private constructor(
    private readonly address: PostgresAddress,
    /** Connected to another database. It holds much memory, so it stays open only while each reset needs a copy. */
    private admin: Backend | undefined,
    private readonly initialSchema: DatabaseSchema,
    readonly baseline: Baseline,
    private readonly roles: readonly string[],
    /** The greatest id of a type that `setup` created. */
    readonly lastTypeOid: number,
  ) {
    this.schema = initialSchema
    this.schemaChanges = baseline.schemaChanges
  }

  /** Turns the database in which `setup` ran into the template. `admin` is connected to another one. */
  static async adopt(address: PostgresAddress, admin: Backend): Promise<Database> {
    await disconnectAll(admin)
    const backend = await openMonitor(address)
    const schema = await readSchema(backend)
    const baseline = await Baseline.capture(backend, schema)
    const lastTypeOid = Number((await backend.run('select max(oid) from pg_type'))[0]![0])
    const roles = await backend.run(`select rolname, quote_ident(rolname) from pg_roles where rolname !~ '^pg_'`)
    for (const [, role] of roles)
      await backend.run(`alter role ${role} login password ${quoteLiteral(address.password)}`)
    backend.close()
    await admin.run(`alter database ${DATABASE_NAME} rename to ${TEMPLATE}`)
    const database = new Database(
      address,
      admin,
      schema,
      baseline,
      roles.map(([name]) => name!),
      lastTypeOid,
    )
    await database.copyTemplate(admin)
    return database
  }

  hasRole(name: string): boolean {
    return this.roles.includes(name)
  }

  /** A user that `setup` created keeps its privileges and policies. Any other name connects as the superuser. */
  async acquire({ user = '', database: _, ...settings }: Readonly<Record<string, string>>): Promise<PooledBackend> {
    if ('replication' in settings) throw unsupported('a replication connection', 'replication is not simulated')
    const parameters = { ...settings, user: this.hasRole(user) ? user : SUPERUSER, database: DATABASE_NAME }
    const key = JSON.stringify(parameters)
    const index = this.spare.findIndex((each) => each.key === key)
    if (index >= 0) {
      const pooled = this.spare.splice(index, 1)[0]!
      if (!isNearExpiry(pooled.timeouts.idle_session, pooled.releasedAt)) return pooled
      await this.release(pooled, false)
    }
    const backend = await Backend.open(this.address, parameters).catch((error: unknown) => {
      // Faultline's own connections and the spare ones count too, so the program must not get this error.
      if (!(error instanceof SqlError) || error.fields.C !== TOO_MANY_CONNECTIONS) throw error
      throw unsupported(
        'a limit on connections',
        `${error.fields.M}; look for connections that are never closed, or a limit in setup`,
      )
    })
    await this.gates.add(backend.pid)
    const names = [...TIMEOUTS.map((name) => `${name}_timeout`), 'default_transaction_isolation']
    const [values] = await backend.run(
      `select ${names.map((name) => `coalesce(current_setting('${name}', true), '0')`)}`,
    )
    return {
      backend,
      key,
      timeouts: Object.fromEntries(TIMEOUTS.map((name, i) => [name, parseDuration(values![i]!)!])),
      isolation: values!.at(-1)!,
    }
  }

  /** A reusable connection must have been reset. Any other is closed. */
  async release(pooled: PooledBackend, isReusable: boolean): Promise<void> {
    if (isReusable) this.spare.push({ ...pooled, releasedAt: performance.now() })
    else {
      await this.gates.remove(pooled.backend.pid)
      pooled.backend.close()
    }
  }

  /** The server parses a whole query before it runs any statement. Parse does the same, and then refuses several. */
  async parses({ body }: Frame): Promise<boolean> {
    const { reader } = this
    reader.write(Buffer.concat([encodeFrame('P', `\0${readStrings(body, 1).strings[0]}\0\0\0`), SYNC]))
    const error = (await reader.receive(afterReady())).find(({ type }) => type === 'E')
    return error !== undefined && readErrorFields(error).R === 'exec_parse_message'
  }

  /** From now on, transaction ids count from that of the oldest open transaction. */
  async startXids(): Promise<void> {
    await this.monitor.query(`select setval('${FIRST_XID}', txid_snapshot_xmin(original_txid_current_snapshot()))`)
  }

  async noteSchemaChange(): Promise<void> {
    await this.monitor.query(`select setval('${SCHEMA_CHANGES}', last_value + 1) from ${SCHEMA_CHANGES}`)
  }

  /** Reads the schema again if it has changed, and resolves with the counter. No transaction may be open. */
  async refreshSchema(): Promise<string> {
    const count = (await this.monitor.query(`select last_value from ${SCHEMA_CHANGES}`))[0]![0]!
    if (count !== this.schemaChanges) this.schema = await readSchema(this.monitor)
    this.schemaChanges = count
    return count
  }

  /** Whether the schema is that of `baseline`, and the database may be kept for another run. */
  async mayRestore(baseline: Baseline): Promise<boolean> {
    return ++this.restoreCount < RESTORES_PER_COPY && (await this.refreshSchema()) === baseline.schemaChanges
  }

  /** No session may be left. `isDamaged` if a connection may be in an unknown state. */
  async reset(isDamaged: boolean): Promise<void> {
    if (!isDamaged && ++this.restoreCount < RESTORES_PER_COPY && (await this.baseline.restore(this.monitor))) {
      this.admin?.close()
      this.admin = undefined
      return
    }
    this.admin ??= await openAdmin(this.address)
    for (const backend of [this.monitor, this.reader, ...this.spare.map((each) => each.backend)]) backend.close()
    this.spare = []
    await disconnectAll(this.admin)
    await this.admin.run(`drop database ${DATABASE_NAME}`)
    await this.copyTemplate(this.admin)
  }

  private async copyTemplate(admin: Backend): Promise<void> {
    const oidOf = (name: string) => `(select oid from pg_database where datname = '${name}')`
    const choosesOid = Number((await admin.run('show server_version_num'))[0]![0]) >= 150_000
    await admin.run(`create database ${DATABASE_NAME} template ${TEMPLATE} ${choosesOid ? `oid ${DATABASE_OID}` : ''}`)
    // A copy lacks the settings of ALTER DATABASE.
    await admin.run(`insert into pg_db_role_setting
      select ${oidOf(DATABASE_NAME)}, setrole, setconfig from pg_db_role_setting where setdatabase = ${oidOf(TEMPLATE)}`)
    this.monitor = await openMonitor(this.address)
    this.gates = new PreemptionGates(this.monitor)
    this.published = new PublishedSessions(this.monitor)
    this.reader = await openOwn(this.address, {
      database: DATABASE_NAME,
      default_transaction_read_only: 'on',
    })
    this.schema = this.initialSchema
    this.schemaChanges = this.baseline.schemaChanges
    this.restoreCount = 0
  }
}

/** Opens a connection without timeouts. Older servers lack some of them, and would refuse them as startup parameters. */
async function openOwn(address: PostgresAddress, parameters: Record<string, string>): Promise<Backend> {
  const backend = await Backend.open(address, { ...OWN_SETTINGS, ...parameters })
  await backend.run(
    `select set_config(name, '0', false) from unnest('{${TIMEOUTS.map((name) => `${name}_timeout`)}}'::text[]) as name
     where current_setting(name, true) <> '0'`,
  )
  return backend
}

export const openAdmin = (address: PostgresAddress): Promise<Backend> => openOwn(address, { database: 'template1' })

/** As a replica, it fires no triggers and checks no foreign keys while it restores rows. */
const openMonitor = (address: PostgresAddress): Promise<Backend> =>
  openOwn(address, {
    database: DATABASE_NAME,
    session_replication_role: 'replica',
    search_path: 'pg_catalog,public',
  })

/** Ends all connections to the database and polls for their exit, which the server would do only every 100 ms. */
async function disconnectAll(admin: Backend): Promise<void> {
  const terminate = `select pg_terminate_backend(pid) from pg_stat_activity where datname = '${DATABASE_NAME}'`
  while ((await admin.run(terminate)).length > 0) await new Promise((done) => setTimeout(done, 1))
}
