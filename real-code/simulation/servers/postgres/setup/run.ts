/** Runs the steps of `setup` on the private server. */
import { resolve } from 'node:path'
import { CONNECTION_VARIABLES, LOOPBACK, type Supervisor } from '../../../../../real-systems/servers/index.js'
import { ServerRefusal } from '../../driver.js'
import { Backend, type PostgresAddress } from '../backend.js'
import { DATABASE_NAME, SUPERUSER } from '../database.js'
import { SqlRunner } from './sql-runner.js'
import type { SetupStep } from './steps.js'

/** Variables that could lead a migration tool to another server. */
const NOT_INHERITED = /^PG|^POSTGRES|^DB_|DATABASE|^DIRECT_URL$/i

export async function runSetup(
  steps: readonly SetupStep[],
  address: PostgresAddress,
  backend: Backend,
  supervisor: Supervisor,
  hasClock: boolean,
): Promise<void> {
  let session = backend
  try {
    for (const step of steps) {
      if ('migrations' in step) await new SqlRunner(step, session, hasClock).run()
      else await runCommand(step.command, step.cwd, address, session, supervisor)
      if (!changesDefaults(step)) continue
      if (session !== backend) session.close()
      session = await Backend.open(address, { user: SUPERUSER, database: DATABASE_NAME })
    }
  } finally {
    if (session !== backend) session.close()
  }
}

/** The settings of a database or a role apply only to sessions that begin afterwards. */
const changesDefaults = (step: SetupStep): boolean =>
  'migrations' in step &&
  step.migrations.some(({ queries }) =>
    queries.some((sql) => /\balter\s+(database|role|user)\b[^;]*\b(re)?set\b/i.test(sql)),
  )

async function runCommand(
  command: string,
  cwd: string,
  { port, password }: PostgresAddress,
  backend: Backend,
  supervisor: Supervisor,
): Promise<void> {
  const inherited = Object.entries(process.env).filter(([name]) => !NOT_INHERITED.test(name))
  const url = `postgresql://${SUPERUSER}:${password}@${LOOPBACK}:${port}/${DATABASE_NAME}`
  const parts = { url, host: LOOPBACK, port: String(port), user: SUPERUSER, password, database: DATABASE_NAME }
  const env = {
    ...(Object.fromEntries(inherited) as Record<string, string>),
    PATH: `${resolve(cwd, 'node_modules/.bin')}:${process.env.PATH}`,
    // Unsetting them is not enough: dotenv would fill them in with the developer's own database.
    ...Object.fromEntries(Array.from(CONNECTION_VARIABLES, ([name, part]) => [name, parts[part]])),
    // Go's lib/pq, which dbmate and golang-migrate use, requires TLS by default.
    PGSSLMODE: 'disable',
  }
  const horizon = async () => String(await backend.run('select pg_snapshot_xmax(pg_current_snapshot())'))
  const before = await horizon()
  await supervisor.run({ command: ['/bin/sh', '-c', command], cwd: resolve(cwd), env }).catch((error: Error) => {
    throw new ServerRefusal(
      error.message.replace(/^sh failed/, `the setup command "${command}" failed`).replaceAll(password, '***'),
    )
  })
  if ((await horizon()) === before)
    throw new ServerRefusal(
      `the setup command "${command}" wrote nothing to the private server, and may have changed another database. It must take its connection from DATABASE_URL or from PGHOST, PGPORT, PGUSER, PGPASSWORD and PGDATABASE`,
    )
}
