/** The files of a folder that are not SQL. None is passed over silently, unless it is documentation or a tool's bookkeeping. */
import { ASSUMPTIONS } from '../assumptions.js'
import type { MigrationFolder } from './folder.js'
import type { MigrationTool } from './tool.js'

const INERT_FILE =
  /(^|\/)(\.|(readme|licen[cs]e)[^/]*$)|\.(md|rst|prisma|sql\.conf)$|(snapshot|_journal)\.json$|(migration_lock|metadata|diesel)\.toml$|(sqitch\.(plan|conf)|atlas\.sum)$/i
const COMPRESSED_SQL = /\.sql\.(gz|xz|zst|bz2)$/i
const RUNS_SQL = /\b(psql|pg_restore|createdb|createuser)\b/

const otherNamesOf = (folder: MigrationFolder): string[] =>
  folder.names.filter((name) => !folder.sqlNames.includes(name) && !INERT_FILE.test(name))

/** A folder of no known tool may be the image's, under another name. */
export function expectOnlySql(folder: MigrationFolder, tool: MigrationTool | undefined): void {
  const name = otherNamesOf(folder).find((each) =>
    tool === undefined
      ? COMPRESSED_SQL.test(each) || (/^[^/]*\.sh$/.test(each) && RUNS_SQL.test(folder.read(each)))
      : tool.otherFiles?.test(each),
  )
  if (name === undefined) return
  const problem = tool === undefined ? 'may change the database' : `is run by ${tool.name}`
  throw folder.refusal(name, `${problem}, but is not plain SQL`, 'List the SQL files, with a command for this one')
}

export function otherFileNotesOf(folder: MigrationFolder): string[] {
  const sources = otherNamesOf(folder).map((name) => folder.sourceOf(name))
  return sources.length === 0 ? [] : [ASSUMPTIONS.otherFiles(sources)]
}
