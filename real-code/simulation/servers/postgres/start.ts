/** Starts a private PostgreSQL, and runs `setup` in it. */

import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PostgresqlProcess, startOnFreePort, UNPRIVILEGED } from '../../../../real-systems/servers/index.js'
import { missingClock } from '../clock.js'
import type { ServerDriver } from '../driver.js'
import type { ServerHost } from '../host.js'
import { ASSUMPTIONS } from './assumptions.js'
import { Backend } from './backend.js'
import { DATABASE_NAME, Database, openAdmin, SUPERUSER } from './database.js'
import type { SchemaFeatures } from './features.js'
import { BEFORE_SETUP, CLOCK_FRACTION_MICROSECONDS } from './instrumentation.js'
import { DatabaseObserver } from './observer.js'
import { PostgresDriver } from './postgres-driver.js'
import { SessionTimeKeeper } from './session-time-keeper.js'
import type { SessionTime } from './session-times.js'
import { sessionViewsSql } from './session-views.js'
import { possibleReverseMarkersIn } from './setup/reverse.js'
import { runSetup } from './setup/run.js'
import type { SetupStep, SqlStep } from './setup/steps.js'
import { splitQuery } from './statements.js'

export interface PostgresSpec {
  readonly setup: readonly SetupStep[]
  readonly watch: Readonly<Record<string, string>>
  readonly sessionTimes?: readonly SessionTime[]
}

/** Nothing runs in the background or in parallel, nothing is durable, and Faultline finds deadlocks itself. */
const SETTINGS = `
  autovacuum = off
  jit = off
  max_parallel_workers_per_gather = 0
  max_parallel_maintenance_workers = 0
  max_logical_replication_workers = 0
  synchronize_seqscans = off
  deadlock_timeout = 24d
  fsync = off
  full_page_writes = off
  wal_level = minimal
  max_wal_senders = 0
  min_wal_size = 4MB
  max_wal_size = 16MB
  checkpoint_completion_target = 0
  checkpoint_warning = 0
  track_counts = off
  update_process_title = off
  log_min_messages = fatal
  log_min_error_statement = panic
  password_encryption = md5
  timezone = UTC
  datestyle = 'iso, mdy'
  default_text_search_config = 'pg_catalog.english'
`

class SimulationServer extends PostgresqlProcess {
  /** A reset may open connections, and SCRAM would cost more than the rest of it. */
  async prepare(): Promise<void> {
    const args = ['-A', 'md5', '--wal-segsize=1']
    // In the locale C, `lower`, `ILIKE` and regular expressions know only ASCII letters. Some systems lack C.UTF-8.
    await this.initialize(SETTINGS, [...args, '--lc-ctype=C.UTF-8']).catch(() => this.initialize(SETTINGS, args))
    this.writePrivateFile(join(this.folder, 'pg_hba.conf'), 'host all all 127.0.0.1/32 password\n')
  }

  protected override async ping(): Promise<void> {
    const backend = await Backend.open({ port: this.port, password: this.options.password! }, { user: SUPERUSER })
    backend.close()
  }
}

const sqlStepsOf = (setup: readonly SetupStep[]): SqlStep[] => setup.filter((step) => 'migrations' in step)

/** Notes each reverse marker once, since all migrations of a project use the same one. A tool's own markers are known. */
function setupNotesOf(setup: readonly SetupStep[]): string[] {
  const steps = sqlStepsOf(setup)
  const markerNotes = new Map<string, string>()
  for (const { queries, source } of steps.flatMap(({ tool, migrations }) => (tool === undefined ? migrations : [])))
    for (const marker of queries.flatMap(possibleReverseMarkersIn))
      if (!markerNotes.has(marker)) markerNotes.set(marker, ASSUMPTIONS.possibleReverse(marker, source))
  return [...steps.flatMap(({ notes }) => notes), ...markerNotes.values()]
}

/** A definition calls nothing until it is used. */
const EVALUATES =
  /^(insert|update|delete|merge|with|select|call|do|alter table)\b|^create (\w+ )?(table|materialized view) [^(]*\bas\b/

function varyingCallNotesOf({ setup, watch }: PostgresSpec, features: SchemaFeatures): string[] {
  const seeding = sqlStepsOf(setup)
    .flatMap(({ migrations }) => migrations)
    .flatMap(({ queries }) => queries.flatMap(splitQuery))
    .filter(({ code }) => EVALUATES.test(code))
  return [...seeding, ...Object.values(watch).flatMap(splitQuery)]
    .flatMap((statement) => features.varyingCallOf(statement) ?? [])
    .map(ASSUMPTIONS.varying)
}

export async function startPostgres(
  { setup, watch, sessionTimes = [] }: PostgresSpec,
  { supervisor, clock }: ServerHost,
): Promise<ServerDriver> {
  clock?.startWithFraction(CLOCK_FRACTION_MICROSECONDS)
  const password = randomBytes(16).toString('hex')
  const { port, folder } = await startOnFreePort(async (free) => {
    const server = new SimulationServer({
      supervisor,
      name: 'postgres',
      port: free,
      owner: UNPRIVILEGED,
      password,
      env: clock?.env,
    })
    await server.prepare()
    return server
  })
  clock?.unlinkSharedMemory(Number.parseInt(readFileSync(join(folder, 'postmaster.pid'), 'utf8'), 10))
  const address = { port, password }
  const admin = await openAdmin(address)
  const version = (await admin.run('show server_version'))[0]![0]!.split(' ')[0]
  await admin.run(`alter database postgres rename to ${DATABASE_NAME}`)
  const backend = await Backend.open(address, { user: SUPERUSER, database: DATABASE_NAME })
  await backend.run(BEFORE_SETUP + sessionViewsSql(sessionTimes))
  await runSetup(setup, address, backend, supervisor, clock !== undefined)
  backend.close()

  const database = await Database.adopt(address, admin)
  const observer = new DatabaseObserver(database, watch)
  const clockUse = Object.values(watch)
    .flatMap(splitQuery)
    .map((statement) => database.schema.features.clockUseOf(statement))
    .find(Boolean)
  if (clockUse !== undefined && clock === undefined) throw missingClock(clockUse)
  const driver = await PostgresDriver.create(
    [...setupNotesOf(setup), ...varyingCallNotesOf({ setup, watch }, database.schema.features)],
    `PostgreSQL ${version}`,
    database,
    observer,
    clock,
    clockUse !== undefined,
    new SessionTimeKeeper(sessionTimes),
  )
  await observer.expectReadableColumns()
  return driver
}
