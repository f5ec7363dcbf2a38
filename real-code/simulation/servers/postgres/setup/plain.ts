/** SQL that identifies no migration tool. Tools disagree on order and scope, so a note states each choice that matters. */
import { ASSUMPTIONS } from '../assumptions.js'
import { beginsTransaction, type PostgresStatement, splitQuery } from '../statements.js'
import type { MigrationFolder } from './folder.js'
import { orderMigrations } from './order.js'
import { withOwnDatabase } from './psql-script.js'
import { forwardMigrationsOf, forwardSqlOf } from './reverse.js'
import type { SqlStep } from './steps.js'
import { expectAbsent } from './tool.js'

/** The settings that decide where objects are created, and who owns them. */
const SESSION_SETTINGS = {
  search_path: /^(re)?set (session )?(search_path|schema)\b/,
  role: /^(re)?set (session )?(role|authorization)\b/,
}

/** Timeouts and memory limits do not affect the resulting schema. */
const setsLocally = ({ code, sql }: PostgresStatement): boolean =>
  /^set local (?!\w*(_timeout|_mem|_messages)\b)/.test(code) ||
  (/^select .*\bset_config ?\(.*, ?true ?\)/.test(code) && !/_timeout'/i.test(sql))

/** Whether the text has another effect in a transaction than without one, although it may succeed in both. */
export function dependsOnTransaction(sql: string): boolean {
  const statements = splitQuery(sql)
  return !statements.some(beginsTransaction) && statements.some(setsLocally)
}

export function plainStep(sql: string, source: string): SqlStep {
  const transaction = splitQuery(sql).some(beginsTransaction) ? 'none' : 'implicit'
  const notes = dependsOnTransaction(sql) ? [ASSUMPTIONS.localSetting(source)] : []
  return { migrations: [{ source, queries: [sql], transaction }], notes }
}

export function plainFileStep(folder: MigrationFolder, name: string): SqlStep {
  const source = folder.sourceOf(name)
  // Play's evolutions also escape semicolons, so dropping the reverse would not be enough.
  expectAbsent(folder, name, /^(--|#).*!Downs\s*$/m)
  return plainStep(withOwnDatabase(folder, name, forwardSqlOf(folder.read(name), source)), source)
}

/** Notes a setting that one step leaves changed, and that a later step would inherit in a shared session. */
export function resetSettingNotesOf(steps: readonly SqlStep[]): string[] {
  const migrations = steps.flatMap((step) => step.migrations)
  return Object.entries(SESSION_SETTINGS).flatMap(([setting, pattern]) => {
    const lastChanges = migrations.map(({ queries }) =>
      queries.flatMap(splitQuery).findLast(({ code }) => pattern.test(code)),
    )
    const index = lastChanges.findIndex(
      (change, i) =>
        change !== undefined &&
        !/^reset|\b(default|none|(to|=) ?public)$/.test(change.code) &&
        i + 1 < migrations.length &&
        lastChanges[i + 1] === undefined,
    )
    return index < 0 ? [] : ASSUMPTIONS.resetSetting(setting, migrations[index]!.source)
  })
}

function orderNotesOf(folder: MigrationFolder, names: readonly string[]): string[] {
  // The name of a subfolder that only groups files is not part of the order.
  const groupOf = (name: string): string => /^\D[^/]*\//.exec(name)?.[0] ?? ''
  const i = names.findIndex((name, i) => i > 0 && groupOf(name) === groupOf(names[i - 1]!) && name < names[i - 1]!)
  return i < 0 ? [] : [ASSUMPTIONS.numericOrder(folder.sourceOf(names[i - 1]!), names[i]!)]
}

/** yoyo-migrations orders files by the dependencies that they declare. */
function expectDependenciesFirst(folder: MigrationFolder, names: readonly string[]): void {
  for (const [i, name] of names.entries()) {
    const dependencies = /^--\s*depends:(.*)/m.exec(folder.read(name))?.[1]?.trim().split(/\s+/) ?? []
    const later = dependencies.find((each) => names.includes(`${each}.sql`, i + 1))
    if (later !== undefined)
      throw folder.refusal(name, `depends on ${later}, whose name comes later`, 'List the files in their order')
  }
}

/** Runs the forward migrations by version, each in a session and a transaction of its own. */
export function plainFolderSteps(folder: MigrationFolder): SqlStep[] {
  const names = orderMigrations(forwardMigrationsOf(folder.sqlNames))
  expectDependenciesFirst(folder, names)
  const steps = names.map((name) => plainFileStep(folder, name))
  const reverses = folder.sqlNames.filter((name) => !names.includes(name)).map((name) => folder.sourceOf(name))
  const notes = [
    ...(reverses.length > 0 ? [ASSUMPTIONS.skippedReverses(reverses)] : []),
    ...orderNotesOf(folder, names),
    ...resetSettingNotesOf(steps),
    ...steps.flatMap((step) => step.notes).slice(0, 1),
  ]
  return steps.map((step, i) => ({ ...step, notes: i === 0 ? notes : [] }))
}
