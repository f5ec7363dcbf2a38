/** Resolves the option `setup` of `postgres` to a list of steps. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ModelError } from '../../../../../kernel/index.js'
import { watchInVitest } from '../../../../../runner/host/index.js'
import { MigrationFolder } from './folder.js'
import { plainStep } from './plain.js'
import { fileSteps, folderSteps } from './recognize.js'
import type { SetupStep, SqlStep } from './steps.js'

/** A shell command that migrates the database which `DATABASE_URL` and the `PG*` variables name. */
export interface SetupCommand {
  readonly command: string
  /** Default: the working directory. */
  readonly cwd?: URL | string
}

/** SQL text, the URL of an SQL file or of a folder of migrations, or a command. */
export type PostgresSetup = string | URL | SetupCommand

/** A migration in one of these forms cannot be run, and must not be skipped. */
const CODE_FILE = /\.([cm]?[jt]s|go|py|rb|java|kt|cs|rs|php|exs|fizz|sh|ps1|xml|ya?ml|sql\.(gz|xz|zst|bz2|tmpl|j2))$/i

function readMigrations(url: URL): SqlStep[] {
  const path = fileURLToPath(url)
  const status = statSync(path, { throwIfNoEntry: false })
  if (status === undefined)
    throw new ModelError('postgres', `expected setup to name a file or a folder, got ${path}, which does not exist`)
  const folder = status.isDirectory() ? MigrationFolder.ofDirectory(path) : MigrationFolder.ofFile(path)
  watchInVitest(folder.names.map((name) => join(folder.path, name)))
  const code = folder.names.filter((name) => CODE_FILE.test(name))
  const migration = code.find((name) => /(^|\/)V?\d/.test(name))
  if (folder.sqlNames.length === 0 || migration !== undefined)
    throw new ModelError(
      'postgres',
      `expected setup to name SQL files, got ${code.length > 0 ? join(folder.path, migration ?? code[0]!) : path}. For migrations in code, give the command that runs them: setup: { command: 'npx knex migrate:latest' }`,
    )
  return status.isDirectory() ? folderSteps(folder) : fileSteps(folder)
}

export function resolveSetup(setup: PostgresSetup | readonly PostgresSetup[]): SetupStep[] {
  return [setup].flat().flatMap((step): SetupStep[] => {
    if (step instanceof URL) return readMigrations(step)
    if (typeof step === 'string') {
      if (!/^(file:\S+|[\w.@/\\-]*[./\\][\w.@/\\-]*)$/.test(step)) return [plainStep(step, 'setup')]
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
