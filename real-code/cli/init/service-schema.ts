/** Finds how a project creates its tables. */
import { join, posix, relative, sep } from 'node:path'
import { CONNECTION_VARIABLES } from '../../../real-systems/servers/index.js'
import { shellCommand } from '../../../runner/platform/index.js'
import type { ServiceProject } from './service-project.js'
import type { ConnectionPart, ServiceVariable } from './service-variables.js'

export type ServiceSchema =
  /** `call` is the code that migrates. */
  | { readonly type: 'self'; readonly call: string }
  /** From the project's root. A folder ends with a slash. */
  | { readonly type: 'files'; readonly paths: readonly string[] }
  /** A guess, which only the user may run: a migration can connect to any database that the project names. */
  | { readonly type: 'command'; readonly command: string }
  | { readonly type: 'unknown' }

const SELF_MIGRATION =
  /\bmigrate\s*\.latest\(|\.?\brunMigrations\(|\b(migrationsRun|synchronize): true|\bsequelize\s*\.sync\(|\.migrateToLatest\(|\b(umzug|migrator|getMigrator\(\))\.up\(|\bawait migrate\(/
const CREATES_TABLE = /\bcreate\s+table\b/i
const MIGRATIONS_FOLDER = /^(.*\/)?(migrations?|drizzle|migrate)\//
const CODE_MIGRATION = /(^|\/)migrations?\/[^/]+\.[cm]?[jt]s$/
const SCHEMA_FILE = /(^|\/)(schema|structure|init|database|db)\.sql$/

/** The values that `setup` gives a command. */
const SHELL_VALUES: Readonly<Record<ConnectionPart, string>> = {
  url: '"$DATABASE_URL"',
  host: '"$PGHOST"',
  port: '"$PGPORT"',
  user: '"$PGUSER"',
  password: '"$PGPASSWORD"',
  database: '"$PGDATABASE"',
  ssl: "''",
}

/** Also sets the project's connection variables that `setup` does not know. */
function withConnection(command: string, variables: readonly ServiceVariable[]): string {
  const assignments = variables.flatMap(({ name, part }) =>
    part === undefined || CONNECTION_VARIABLES.has(name) ? [] : `${name}=${SHELL_VALUES[part]}`,
  )
  return [...assignments, command].join(' ')
}

function knexCommand(project: ServiceProject, migration: string): string | undefined {
  const loader = ['tsx', 'ts-node'].find((name) => project.has(name))
  const runner = migration.endsWith('ts') ? loader : 'node'
  // Knex's command line would prefer the knexfile to its flags.
  const settings = `{ client: "pg", connection: process.env.DATABASE_URL, migrations: { directory: ${JSON.stringify(posix.dirname(migration))} } }`
  return (
    runner &&
    shellCommand([
      runner,
      '-e',
      `const db = require("knex")(${settings}); db.migrate.latest().finally(() => db.destroy())`,
    ])
  )
}

function commandOf(project: ServiceProject): string | undefined {
  const migration = project.files.find((name) => CODE_MIGRATION.test(name))
  const configWith = (pattern: RegExp) => [...project.sources].find(([, text]) => pattern.test(text))?.[0]
  if (migration === undefined) {
    const file = configWith(/\bbetterAuth\(/)
    if (file === undefined || !project.has('@better-auth/cli')) return undefined
    return shellCommand(['better-auth', 'migrate', '--yes', '--config', file])
  }
  const folder = posix.dirname(migration)
  if (project.has('knex')) return knexCommand(project, migration)
  if (project.has('sequelize-cli'))
    return `${shellCommand(['sequelize-cli', 'db:migrate', '--migrations-path', folder])} --url ${SHELL_VALUES.url}`
  if (project.has('node-pg-migrate')) return shellCommand(['node-pg-migrate', 'up', '--migrations-dir', folder])
  const file = configWith(/\bnew DataSource\(/)
  if (file === undefined || !project.has('typeorm')) return undefined
  const format = JSON.parse(project.read('package.json')!).type === 'module' ? 'esm' : 'commonjs'
  const program = file.endsWith('ts') ? `typeorm-ts-node-${format}` : 'typeorm'
  return shellCommand([program, 'migration:run', '-d', file])
}

/** The files that the PostgreSQL image of a Compose file runs, which are known to work. */
function mountedPathsOf(project: ServiceProject, sqlFiles: readonly string[]): string[] {
  const names = ['docker-compose.yml', 'docker-compose.yaml', 'compose.yml', 'compose.yaml']
  return ['.', '..'].flatMap((folder) =>
    names.flatMap((name) => {
      const mounts = project.read(`${folder}/${name}`)?.matchAll(/([^\s'":]+):\/docker-entrypoint-initdb\.d/g) ?? []
      return Array.from(mounts, ([, source]) => {
        const path = relative(project.root, join(project.root, folder, source!)).replaceAll(sep, '/')
        return sqlFiles.includes(path) ? path : sqlFiles.some((file) => file.startsWith(`${path}/`)) ? `${path}/` : []
      }).flat()
    }),
  )
}

/** The tables that packages expect their users to create. */
function packageFilesOf(project: ServiceProject): string[] {
  const needsSessions = project.has('connect-pg-simple') && !/\bcreateTableIfMissing: true/.test(project.importedText)
  return needsSessions ? ['node_modules/connect-pg-simple/table.sql'] : []
}

export function serviceSchema(project: ServiceProject, variables: readonly ServiceVariable[]): ServiceSchema {
  const call = SELF_MIGRATION.exec(project.importedText)?.[0]
  if (call !== undefined)
    return {
      type: 'self',
      call: call
        .replace(/\s*\./g, '.')
        .replace(/^(await |\.)/, '')
        .replace(/\($/, '()'),
    }
  const sqlFiles = project.files.filter((name) => name.endsWith('.sql'))
  const folder = sqlFiles.map((name) => MIGRATIONS_FOLDER.exec(name)?.[0]).find((name) => name !== undefined)
  const hasCode = project.files.some((name) => CODE_MIGRATION.test(name) && name.startsWith(folder ?? ''))
  if (folder !== undefined && !hasCode) return { type: 'files', paths: [folder] }
  const command = commandOf(project)
  if (command !== undefined) return { type: 'command', command: withConnection(command, variables) }
  const creating = sqlFiles.filter((name) => CREATES_TABLE.test(project.read(name)!))
  const mounted = mountedPathsOf(project, sqlFiles)
  const named = sqlFiles.filter((name) => SCHEMA_FILE.test(name))
  const own =
    mounted.length > 0
      ? mounted
      : [...named.filter((name) => creating.includes(name)), ...creating, ...named].slice(0, 1)
  const hasSessions = creating.some((name) => /\bsess\b/.test(project.read(name)!))
  const paths = [...own, ...(hasSessions ? [] : packageFilesOf(project))]
  if (paths.length > 0) return { type: 'files', paths }
  return CREATES_TABLE.test(project.importedText) ? { type: 'self', call: 'CREATE TABLE' } : { type: 'unknown' }
}
