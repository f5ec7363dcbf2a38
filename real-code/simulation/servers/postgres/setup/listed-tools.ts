/** The tools that a journal, a lock file or the layout of the folder identifies. */
import { basename, dirname } from 'node:path'
import type { MigrationFolder } from './folder.js'
import { byLeadingNumber, sortedBy } from './order.js'
import { dependsOnTransaction } from './plain.js'
import { withOwnDatabase } from './psql-script.js'
import type { MigrationScript } from './steps.js'
import { expectAbsent, leadingDigitsOf, leadingNumberOf, type MigrationTool, oneQuery, sessionPerFile } from './tool.js'

const JOURNAL = 'meta/_journal.json'
const MIGRATION_IN_FOLDER = /^[^/]+\/migration\.sql$/
const NUMBERED = /^\d+_[^/]*\.sql$/

function expectListedFiles(folder: MigrationFolder, list: string, names: string[]): string[] {
  const missing = names.find((name) => !folder.exists(name))
  if (missing !== undefined) throw folder.refusal(list, `lists ${missing}, which does not exist`, 'Restore the file')
  return names
}

function journalOf(folder: MigrationFolder): string[] {
  const text = folder.read(JOURNAL)
  try {
    return (JSON.parse(text) as { entries: { tag: string }[] }).entries.map(({ tag }) => `${tag}.sql`)
  } catch {
    throw folder.refusal(JOURNAL, 'is not JSON with a list of entries', 'Repair it')
  }
}

const byFolderInLocale = (names: readonly string[]): string[] =>
  names.toSorted((a, b) => dirname(a).localeCompare(dirname(b), 'en'))

export const DRIZZLE: MigrationTool = {
  name: 'Drizzle',
  // Version 1 has no journal, and keeps a snapshot beside each migration.
  recognizes: (folder) =>
    folder.names.includes(JOURNAL) ||
    folder.matching(MIGRATION_IN_FOLDER).some((name) => folder.exists(`${dirname(name)}/snapshot.json`)),
  list: (folder) => [
    folder.exists(JOURNAL)
      ? expectListedFiles(folder, JOURNAL, journalOf(folder))
      : byFolderInLocale(folder.matching(MIGRATION_IN_FOLDER)),
  ],
  parse: (folder, name) => ({ queries: folder.read(name).split('--> statement-breakpoint'), transaction: 'explicit' }),
  sharesTransaction: true,
}

export const PRISMA: MigrationTool = {
  name: 'Prisma',
  recognizes: (folder) =>
    folder.matching(MIGRATION_IN_FOLDER).length > 0 &&
    (folder.exists('migration_lock.toml') ||
      folder.sqlNames.every((name) => /^[^/]+\/(migration|down)\.sql$/.test(name))),
  list(folder) {
    // Prisma's engine sorted by code point; its command line now sorts by locale. They differ for `1_a` and `10_b`.
    const names = sortedBy(folder.matching(MIGRATION_IN_FOLDER), dirname)
    const moved = byFolderInLocale(names).find((name, i) => name !== names[i])
    if (moved === undefined) return [names]
    throw folder.refusal(moved, "has a position that depends on Prisma's version", 'List the files in their order')
  },
  parse(folder, name) {
    // Older versions send a file as one query, and newer ones send each statement.
    if (!dependsOnTransaction(folder.read(name))) return oneQuery(folder, name)
    throw folder.refusal(
      name,
      'has a SET LOCAL, which only some versions of Prisma apply',
      'Put BEGIN and COMMIT around its statements',
    )
  },
}

/** The folder may be the project, or its `deploy`. */
const planOf = (folder: MigrationFolder): { readonly plan: string; readonly prefix: string } =>
  basename(folder.path) === 'deploy'
    ? { plan: '../sqitch.plan', prefix: '' }
    : { plan: 'sqitch.plan', prefix: 'deploy/' }

export const SQITCH: MigrationTool = {
  name: 'Sqitch',
  recognizes: (folder) => folder.exists(planOf(folder).plan),
  list(folder) {
    const { plan, prefix } = planOf(folder)
    // Other lines are pragmas, comments and tags.
    const changes = [...folder.read(plan).matchAll(/^[ \t]*\+?[ \t]*([^\s%#@]\S*)/gm)].map(([, change]) => change!)
    const reworked = changes.find((change, i) => change.startsWith('-') || changes.indexOf(change) < i)
    if (reworked !== undefined) throw folder.refusal(plan, `reworks or reverts the change ${reworked}`)
    const names = changes.map((change) => `${prefix}${change}.sql`)
    return sessionPerFile(expectListedFiles(folder, plan, names))
  },
  parse: (folder, name) => ({ queries: [folder.read(name)], transaction: 'none' }),
}

/** golang-migrate accepts any extension. */
const UP_FILE = /^\d+_[^/]*\.up\.\w+$/
/** Pop names its files alike, but runs only those of the current database. */
const OTHER_DIALECT = /\.(mysql|mariadb|sqlite3?|cockroach)\.up\./
const undirectedOf = (folder: MigrationFolder): string[] =>
  folder.matching(NUMBERED).filter((name) => !/\.(up|down)\.sql$/.test(name))

/** The two name their files alike. Each file is one transaction, which golang-migrate's `x-multi-statement` turns off. */
export const GOLANG_MIGRATE: MigrationTool = {
  name: 'golang-migrate or sqlx',
  recognizes: (folder) => folder.matching(UP_FILE).length >= Math.max(1, undirectedOf(folder).length),
  list(folder) {
    const [undirected] = undirectedOf(folder)
    if (undirected !== undefined)
      throw folder.refusal(
        undirected,
        'is run by sqlx, but not by golang-migrate',
        'End its name with .up.sql if it runs',
      )
    const [foreign] = folder.matching(UP_FILE).filter((name) => OTHER_DIALECT.test(name))
    if (foreign !== undefined) throw folder.refusal(foreign, 'is named for another database', 'List the files to run')
    return [byLeadingNumber(folder.matching(UP_FILE))]
  },
  versionOf: leadingNumberOf,
  otherFiles: UP_FILE,
  parse: oneQuery,
}

const DIESEL_FILE = /^[^./][^/]*\/up\.sql$/

const dieselVersionOf = (name: string): string => name.split(/[_/]/)[0]!.replaceAll('-', '')

export const DIESEL: MigrationTool = {
  name: 'Diesel',
  recognizes: (folder) =>
    folder
      .matching(DIESEL_FILE)
      .some((name) => /^\d{4}-\d\d-\d\d-\d{6}|_diesel_initial_setup\//.test(name) || folder.exists('../diesel.toml')),
  list: (folder) => [sortedBy(folder.matching(DIESEL_FILE), dieselVersionOf)],
  versionOf: dieselVersionOf,
  keepsQueriesWhole: true,
  parse(folder, name): MigrationScript {
    const metadata = `${dirname(name)}/metadata.toml`
    const isDisabled = folder.exists(metadata) && !/^\s*run_in_transaction\s*=\s*true/m.test(folder.read(metadata))
    return { queries: [folder.read(name)], transaction: isDisabled ? 'implicit' : 'explicit' }
  },
}

export const SUPABASE: MigrationTool = {
  name: 'Supabase',
  recognizes: (folder) =>
    /(^|[/\\])supabase[/\\]migrations[/\\]?$/.test(folder.path) && folder.matching(NUMBERED).length > 0,
  list(folder) {
    const isLegacyInit = (name: string): boolean => /^\d{14}_init\.sql$/.test(name) && name < '20211209'
    return sessionPerFile(folder.matching(NUMBERED).filter((name, i) => i > 0 || !isLegacyInit(name)))
  },
  versionOf: leadingDigitsOf,
  parse: oneQuery,
}

/** The entry point of the official image gives each file to psql, in the order of a shell's pattern. */
export const DOCKER_IMAGE: MigrationTool = {
  name: 'the PostgreSQL image',
  recognizes: (folder) => basename(folder.path) === 'docker-entrypoint-initdb.d',
  list(folder) {
    // The Debian image sorts in the locale en_US, and the Alpine image by code point.
    const names = folder.matching(/^[^./][^/]*\.sql$/)
    const moved = names.toSorted((a, b) => a.localeCompare(b, 'en')).find((name, i) => name !== names[i])
    if (moved === undefined) return sessionPerFile(names)
    throw folder.refusal(moved, "has a position that depends on the image's locale", 'List the files in their order')
  },
  otherFiles: /^[^/]*\.(sh|sql\.(gz|xz|zst))$/,
  parse: (folder, name) => ({ queries: [withOwnDatabase(folder, name, folder.read(name))], transaction: 'none' }),
}

export const ATLAS: MigrationTool = {
  name: 'Atlas',
  recognizes: (folder) => folder.names.includes('atlas.sum'),
  list(folder) {
    const names = folder.matching(/^[^/]*\.sql$/)
    const unlisted = names.find((name) => !folder.read('atlas.sum').includes(`\n${name} h1:`))
    if (unlisted !== undefined) throw folder.refusal(unlisted, 'is missing from atlas.sum', 'Update atlas.sum')
    return sessionPerFile(names)
  },
  parse(folder, name) {
    expectAbsent(folder, name, /^-- atlas:(checkpoint|txtar|delimiter|import)\b/m)
    const sql = folder.read(name)
    return { queries: [sql], transaction: /^-- atlas:txmode none\b/m.test(sql) ? 'none' : 'implicit' }
  },
  mayKeepSettings: true,
}
