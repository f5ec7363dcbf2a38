/** Resolves the option `setup` of `postgres` to a list of steps. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { decodeFile } from '../../../../checkers/history/bytes/index.js'
import { ModelError } from '../../../../kernel/index.js'
import { orderMigrations } from './migration-order.js'
import { forwardMigrationsOf, forwardSqlOf } from './migrations.js'

/** A shell command that migrates the database which `DATABASE_URL` and the `PG*` variables name. */
export interface SetupCommand {
  readonly command: string
  /** Default: the working directory. */
  readonly cwd?: URL | string
}

/** SQL text, the URL of an SQL file or of a folder of migrations, or a command. */
export type PostgresSetup = string | URL | SetupCommand

export type SetupStep =
  | { readonly sql: string; readonly source: string }
  | { readonly command: string; readonly cwd: string }

/** A migration in one of these forms cannot be run, and must not be skipped. */
const CODE_FILE = /\.([cm]?[jt]s|go|py|rb|java|kt|cs|rs|php|exs|sh|xml|ya?ml|sql\.(gz|tmpl|j2))$/i
/** Lines with which pg_dump guards its output for psql. */
const PSQL_GUARD = /^\\(un)?restrict \S+\r?$/gm

function readSql(path: string): SetupStep {
  const source = relative('.', path)
  const text = decodeFile(readFileSync(path), source)
  return { sql: forwardSqlOf(text, source).replace(PSQL_GUARD, ''), source }
}

function readMigrations(url: URL): SetupStep[] {
  const path = fileURLToPath(url)
  const status = statSync(path, { throwIfNoEntry: false })
  if (status === undefined)
    throw new ModelError('postgres', `expected setup to name a file or a folder, got ${path}, which does not exist`)
  const isSql = (name: string) => /\.(sql|ddl|psql|pgsql)$/i.test(name)
  const [folder, names] = status.isDirectory()
    ? [path, readdirSync(path, { recursive: true, encoding: 'utf8' }).sort()]
    : [dirname(path), [basename(path)]]
  const code = names.map((name) => join(folder, name)).filter((name) => CODE_FILE.test(name))
  const migration = code.find((name) => /[/\\]V?\d[^/\\]*$/.test(name))
  const files = status.isDirectory() ? orderMigrations(forwardMigrationsOf(names.filter(isSql))) : names.filter(isSql)
  if (files.length === 0 || migration !== undefined)
    throw new ModelError(
      'postgres',
      `expected setup to name SQL files, got ${migration ?? code[0] ?? path}. For migrations in code, give the command that runs them: setup: { command: 'npx knex migrate:latest' }`,
    )
  return files.map((name) => readSql(join(folder, name)))
}

export function resolveSetup(setup: PostgresSetup | readonly PostgresSetup[]): SetupStep[] {
  return [setup].flat().flatMap((step): SetupStep[] => {
    if (step instanceof URL) return readMigrations(step)
    if (typeof step === 'string') {
      if (!/^(file:\S+|[\w.@/\\-]*[./\\][\w.@/\\-]*)$/.test(step)) return [{ sql: step, source: 'setup' }]
      throw new ModelError(
        'postgres',
        `expected setup to be SQL, got the path ${step}; write new URL('${step}', import.meta.url)`,
      )
    }
    if (typeof step?.command !== 'string')
      throw new ModelError(
        'postgres',
        `expected setup to be SQL, the URL of a file or folder, or { command }, got ${typeof step === 'function' ? 'a function' : JSON.stringify(step)}`,
      )
    const { command, cwd = process.cwd() } = step
    return [{ command, cwd: cwd instanceof URL ? fileURLToPath(cwd) : cwd }]
  })
}
