/** Runs the steps of `setup` on the private server. */
import { resolve } from 'node:path'
import { LOOPBACK, type Supervisor } from '../../../../systems/servers/index.js'
import { missingClock } from '../clock.js'
import { ServerRefusal } from '../driver.js'
import { afterReady, type Backend, type PostgresAddress, resultRowsOf, type SqlError } from './backend.js'
import { DATABASE_NAME, SUPERUSER } from './database.js'
import { abbreviate, SchemaFeatures } from './features.js'
import type { SetupStep } from './setup.js'
import { splitQuery } from './statements.js'
import { encodeFrame, encodeQuery } from './wire.js'

/** The data of `COPY … FROM stdin` follows the statement, as pg_dump writes it. */
const COPY_BLOCK = /^(copy\s[^;]*\sfrom\s+stdin\b[^;]*;)[^\n]*\n([\s\S]*?)^\\\.\r?$/im
/** Variables that could lead a migration tool to another server. */
const CONNECTION_VARIABLE = /^PG|^POSTGRES|^DB_|DATABASE|^DIRECT_URL$/i

export async function runSetup(
  steps: readonly SetupStep[],
  address: PostgresAddress,
  backend: Backend,
  supervisor: Supervisor,
  hasClock: boolean,
): Promise<void> {
  for (const step of steps)
    if ('sql' in step) await runSql(step.sql, step.source, backend, hasClock)
    else await runCommand(step.command, step.cwd, address, backend, supervisor)
}

/** One statement at a time, like psql, since some cannot run in a transaction. */
async function runSql(text: string, source: string, backend: Backend, hasClock: boolean): Promise<void> {
  const features = new SchemaFeatures([])
  // The pieces are SQL, a COPY statement and its data, in turn.
  const pieces = text.split(COPY_BLOCK)
  for (let i = 0; i < pieces.length; i += 3) {
    const statements = splitQuery(`${pieces[i]}\n;${pieces[i + 1] ?? ''}`)
    for (const statement of statements) {
      const { sql, code } = statement
      const isWrite = /^(insert|update|with|select)\b/.test(code)
      const clockUse = isWrite && !hasClock ? features.clockUseOf(statement) : undefined
      if (clockUse !== undefined) throw missingClock(`${clockUse} in ${source}`)
      if (isWrite || code.startsWith('create subscription')) expectNoRemoteAccess(code, source)
      const isCopy = /^copy\b.*\bfrom stdin\b/.test(code)
      const data = isCopy ? [encodeFrame('d', pieces[i + 2] ?? ''), encodeFrame('c')] : []
      backend.write(Buffer.concat([encodeQuery(sql), ...data]))
      const frames = await backend.receive(afterReady())
      try {
        resultRowsOf(frames)
      } catch (error) {
        const { message } = error as SqlError
        throw new ServerRefusal(`${source} fails: ${message}, in: ${abbreviate(sql, 120)}${adviceFor(message, sql)}`)
      }
    }
  }
  // A file may leave a transaction open, and pg_dump empties the search path.
  await backend.run('commit; reset all; reset role')
}

function adviceFor(message: string, sql: string): string {
  if (/^\s*\\/m.test(sql))
    return `. Only psql runs commands that start with a backslash. Dump without --create, or use setup: { command: 'psql -v ON_ERROR_STOP=1 -f FILE' }`
  const [, kind, name] = /^(role|database) (".*") does not exist/.exec(message) ?? []
  if (kind === 'role') return `. A dump has no roles, so begin setup with: create role ${name}`
  return kind === 'database' ? `. The database of a simulation is named ${DATABASE_NAME}` : ''
}

function expectNoRemoteAccess(code: string, source: string): void {
  const use = /\b(dblink\w*(?=\s*\()|^create subscription)/.exec(code)?.[1]
  if (use !== undefined) throw new ServerRefusal(`${use} in ${source} is not supported in a simulation; remove it`)
}

async function runCommand(
  command: string,
  cwd: string,
  { port, password }: PostgresAddress,
  backend: Backend,
  supervisor: Supervisor,
): Promise<void> {
  const inherited = Object.entries(process.env).filter(([name]) => !CONNECTION_VARIABLE.test(name))
  const url = `postgresql://${SUPERUSER}:${password}@${LOOPBACK}:${port}/${DATABASE_NAME}`
  const env = {
    ...(Object.fromEntries(inherited) as Record<string, string>),
    PATH: `${resolve(cwd, 'node_modules/.bin')}:${process.env.PATH}`,
    DATABASE_URL: url,
    DIRECT_URL: url,
    POSTGRES_URL: url,
    PGHOST: LOOPBACK,
    PGPORT: String(port),
    PGUSER: SUPERUSER,
    PGPASSWORD: password,
    PGDATABASE: DATABASE_NAME,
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
      `the setup command "${command}" wrote nothing to the private server. It must take its connection from DATABASE_URL or from PGHOST, PGPORT, PGUSER, PGPASSWORD and PGDATABASE`,
    )
}
