/** Resolves the option `setup` of `postgres` to a list of steps. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ModelError } from '../../../../kernel/index.js'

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

/** The names that golang-migrate, Diesel, sqlx and Flyway give to the reverse of a migration. */
const DOWN_FILE = /(^|[/\\._-])(down|undo|rollback)\.sql$|(^|[/\\])U\d[\d._]*__[^/\\]*$/
/** Where dbmate, goose, sql-migrate and node-pg-migrate start the reverse inside a file. */
const DOWN_SECTION = /^\s*--\s*(migrate:down|\+goose down|\+migrate down|down migration)\b[\s\S]*/im
/** Lines with which pg_dump guards its output for psql. */
const PSQL_GUARD = /^\\(un)?restrict \S+\r?$/gm

function readSql(path: string): SetupStep {
  const bytes = readFileSync(path)
  const text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes)
  return { sql: text.replace(DOWN_SECTION, '').replace(PSQL_GUARD, ''), source: relative('.', path) }
}

/** Numbers compare by value, and a shorter version comes first: `V1__a`, `V1.1__b`, `V2__c`, `V10__d`. */
function compareMigrations(a: string, b: string): number {
  const keyOf = (name: string) =>
    name
      .replace(/^R__/, 'W')
      .replace('__', ' ')
      .replace(/\d+/g, (digits) => digits.padStart(24, '0'))
  return keyOf(a) < keyOf(b) ? -1 : 1
}

function readMigrations(url: URL): SetupStep[] {
  const path = fileURLToPath(url)
  const status = statSync(path, { throwIfNoEntry: false })
  if (status === undefined)
    throw new ModelError('postgres', `expected setup to name a file or a folder, got ${path}, which does not exist`)
  const isSql = (name: string) => /\.(sql|ddl|psql|pgsql)$/i.test(name)
  const files = status.isDirectory()
    ? readdirSync(path, { recursive: true, encoding: 'utf8' })
        .filter((name) => !DOWN_FILE.test(name))
        .sort(compareMigrations)
        .map((name) => join(path, name))
    : [path]
  const code = files.find((name) => /\.[cm]?[jt]s$/.test(name))
  if (!files.some(isSql) || (code !== undefined && /[/\\]\d[^/\\]*$/.test(code)))
    throw new ModelError(
      'postgres',
      `expected setup to name SQL files, got ${code ?? path}. For migrations in code, give the command that runs them: setup: { command: 'npx knex migrate:latest' }`,
    )
  return files.filter(isSql).map(readSql)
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
