/** Finds the tool that a folder of migrations belongs to, and turns the folder into steps as that tool would run it. */
import { ASSUMPTIONS } from '../assumptions.js'
import { splitQuery } from '../statements.js'
import { DBMATE, GOOSE, LIQUIBASE, MYBATIS, NODE_PG_MIGRATE, SQL_MIGRATE, TERN } from './annotated-tools.js'
import { FLYWAY } from './flyway.js'
import type { MigrationFolder } from './folder.js'
import { ATLAS, DIESEL, DOCKER_IMAGE, DRIZZLE, GOLANG_MIGRATE, PRISMA, SQITCH, SUPABASE } from './listed-tools.js'
import { expectOnlySql, otherFileNotesOf } from './other-files.js'
import { plainFileStep, plainFolderSteps, resetSettingNotesOf } from './plain.js'
import { hasReverseSection, isNamedReverse } from './reverse.js'
import type { Migration, SqlStep } from './steps.js'
import type { MigrationTool } from './tool.js'

/** The first match wins. Atlas and Supabase may hold the files of another tool, and node-pg-migrate has the vaguest marker. */
const TOOLS: readonly MigrationTool[] = [
  DOCKER_IMAGE,
  DRIZZLE,
  PRISMA,
  SQITCH,
  DIESEL,
  LIQUIBASE,
  FLYWAY,
  GOLANG_MIGRATE,
  DBMATE,
  GOOSE,
  SQL_MIGRATE,
  TERN,
  MYBATIS,
  ATLAS,
  SUPABASE,
  NODE_PG_MIGRATE,
]

/** The tools that one file can identify by its own name or text. */
const FILE_TOOLS = [LIQUIBASE, FLYWAY, DBMATE, GOOSE, SQL_MIGRATE, TERN, MYBATIS]

/** Files that govern the migrations of their own folder. */
const MANIFEST = /(^|\/)(meta\/_journal\.json|migration_lock\.toml|sqitch\.plan|atlas\.sum)$/
const SQITCH_TEST = /^verify\//
const FORBIDS_TRANSACTION =
  /^((create|drop)( unique)? index|reindex \w+) concurrently\b|^(vacuum|(create|drop) database)\b/

function migrationOf(tool: MigrationTool, folder: MigrationFolder, name: string): Migration {
  const script = tool.parse(folder, name)
  // The folder may only imitate the tool's layout.
  if (script.queries.some(hasReverseSection))
    throw folder.refusal(
      name,
      `has a section marked as a reverse, which ${tool.name} would run`,
      'Remove that section or its marker',
    )
  return { ...script, source: folder.sourceOf(name) }
}

function expectDistinctVersions(
  { name: tool, versionOf }: MigrationTool,
  folder: MigrationFolder,
  names: string[],
): void {
  const namesByVersion = new Map<string, string>()
  for (const name of versionOf === undefined ? [] : names) {
    const earlier = namesByVersion.get(versionOf!(name))
    if (earlier !== undefined)
      throw folder.refusal(name, `has the same version as ${earlier}, which ${tool} rejects`, 'Rename one')
    namesByVersion.set(versionOf!(name), name)
  }
}

/** The runner divides such a query, as a setting of the tool does. */
function splitTransactionNotesOf(tool: MigrationTool, migrations: readonly Migration[]): string[] {
  const isMixed = (query: string): boolean =>
    splitQuery(query).length > 1 && splitQuery(query).some(({ code }) => FORBIDS_TRANSACTION.test(code))
  const mixed = migrations.find(({ queries, transaction }) => transaction === 'implicit' && queries.some(isMixed))
  return mixed === undefined ? [] : [ASSUMPTIONS.splitTransaction(tool.name, mixed.source)]
}

function toolSteps(tool: MigrationTool, folder: MigrationFolder): SqlStep[] {
  const { sharesTransaction = false, afterEach = '', keepsQueriesWhole } = tool
  const sessions = tool.list(folder).filter((names) => names.length > 0)
  if (sessions.length === 0)
    throw folder.refusal('.', `has no migration that ${tool.name} runs`, 'List the files to run')
  expectDistinctVersions(tool, folder, sessions.flat())
  const steps = sessions.map((names) => {
    const migrations = names.map((name) => migrationOf(tool, folder, name))
    return {
      migrations,
      tool: tool.name,
      sharesTransaction,
      afterEach,
      ...(keepsQueriesWhole && { keepsQueriesWhole }),
      notes: [] as string[],
    }
  })
  const listed = new Set(sessions.flat())
  const skipped = folder.sqlNames.filter(
    (name) => !listed.has(name) && !isNamedReverse(name) && !SQITCH_TEST.test(name),
  )
  const { notes } = steps[0]!
  if (skipped.length > 0)
    notes.push(ASSUMPTIONS.skippedMigrations(tool.name, folder.sourceOf(skipped[0]!), skipped.length))
  notes.push(
    ...splitTransactionNotesOf(
      tool,
      steps.flatMap((step) => step.migrations),
    ),
  )
  if (tool.assumption !== undefined) notes.push(tool.assumption)
  if (tool.mayKeepSettings) notes.push(...resetSettingNotesOf(steps))
  return steps
}

/** Descends while one subfolder has all SQL files, as `prisma/migrations` does in `prisma`. */
function findTool(folder: MigrationFolder): [MigrationTool, MigrationFolder] | undefined {
  const tool = TOOLS.find((each) => each.recognizes(folder))
  if (tool !== undefined) return [tool, folder]
  const [subfolder] = folder.sqlNames[0]!.split('/')
  const hasAll = folder.sqlNames.every((name) => name.startsWith(`${subfolder}/`))
  return hasAll ? findTool(folder.subfolder(subfolder!)) : undefined
}

function plainSteps(folder: MigrationFolder): SqlStep[] {
  const manifest = folder.names.find((name) => MANIFEST.test(name))
  if (manifest === undefined) return plainFolderSteps(folder)
  throw folder.refusal(
    manifest,
    'covers only a part of the SQL files',
    'List its folder and the other files separately',
  )
}

export function folderSteps(folder: MigrationFolder): SqlStep[] {
  const [tool, root] = findTool(folder) ?? [undefined, folder]
  expectOnlySql(root, tool)
  const steps = tool === undefined ? plainSteps(folder) : toolSteps(tool, root)
  return steps.map((step, i) => (i > 0 ? step : { ...step, notes: [...step.notes, ...otherFileNotesOf(folder)] }))
}

/** `folder` has one file, which runs even if its tool would skip it. */
export function fileSteps(folder: MigrationFolder): SqlStep[] {
  const name = folder.sqlNames[0]!
  const tool = FILE_TOOLS.find((each) => each.recognizes(folder))
  if (tool === undefined) return [plainFileStep(folder, name)]
  const { keepsQueriesWhole } = tool
  const migrations = [migrationOf(tool, folder, name)]
  const notes = splitTransactionNotesOf(tool, migrations)
  return [{ migrations, tool: tool.name, ...(keepsQueriesWhole && { keepsQueriesWhole }), notes }]
}
