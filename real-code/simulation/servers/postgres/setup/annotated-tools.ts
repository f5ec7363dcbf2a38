/** The tools that comments in their SQL files identify. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ASSUMPTIONS } from '../assumptions.js'
import { splitQuery } from '../statements.js'
import type { MigrationFolder } from './folder.js'
import { byLeadingNumber, orderMigrations } from './order.js'
import { expectNoReverse, forwardSqlOf } from './reverse.js'
import {
  expectAbsent,
  hasMarker,
  leadingDigitsOf,
  leadingNumberOf,
  type MigrationTool,
  sessionPerFile,
} from './tool.js'

const TOP_LEVEL = /^[^/]*\.sql$/
const STARTS_WITH_NUMBER = /^\d[^/]*\.sql$/
const NUMBERED = /^\d+_[^/]*\.sql$/

interface UpSection {
  /** The SQL above the first marker. */
  readonly preamble: string
  /** The rest of the marker's line. */
  readonly options: string
  readonly sql: string
}

/** `marker` captures the direction and the options. */
function upSectionOf(folder: MigrationFolder, name: string, marker: RegExp, example: string): UpSection {
  const [preamble, ...parts] = folder.read(name).split(marker)
  const ups = parts.flatMap((part, i) => (i % 3 === 0 && part.toLowerCase() === 'up' ? i : []))
  if (ups.length !== 1)
    throw folder.refusal(name, `has ${ups.length} lines "${example}", but its migration tool needs one`, 'Correct it')
  return { preamble: preamble!, options: parts[ups[0]! + 1]!, sql: parts[ups[0]! + 2]! }
}

/** Depending on the tool and its version, SQL above the marker is skipped or is an error. */
function expectNoPreamble(folder: MigrationFolder, name: string, { preamble }: UpSection): void {
  if (splitQuery(preamble).length > 0)
    throw folder.refusal(name, 'has SQL above its first marker, which its migration tool does not run', 'Move it below')
}

/** Each statement is a query, and so is each block between `StatementBegin` and `StatementEnd`. */
function queriesOf(folder: MigrationFolder, name: string, sql: string): string[] {
  const endsLine = /;[ \t]*(--.*)?\r?$/m
  return sql.split(/^--\s*\+\w+ Statement(?:Begin|End)\b.*/im).flatMap((part, i) => {
    if (i % 2 === 1) return part
    // These tools end a statement at each line that ends with a semicolon, and only there.
    const statements = splitQuery(part).map((statement) => statement.sql)
    if (statements.some((statement) => endsLine.test(statement.replace(/^\s*--.*/gm, ''))))
      throw folder.refusal(
        name,
        'has a statement that its migration tool would cut at a semicolon',
        'Put StatementBegin and StatementEnd around it',
      )
    if (statements.length > 0 && part.endsWith(statements.at(-1)!) && !part.endsWith(';'))
      throw folder.refusal(name, 'has a statement without a semicolon, which its migration tool rejects', 'Add one')
    return statements
  })
}

const DBMATE_MARKER = /^--\s*migrate:(up|down)(?!\S)(.*)/m

export const DBMATE: MigrationTool = {
  name: 'dbmate',
  recognizes: (folder) => hasMarker(folder, STARTS_WITH_NUMBER, /^--\s*migrate:up\b/m),
  list: (folder) => [folder.matching(STARTS_WITH_NUMBER)],
  versionOf: leadingDigitsOf,
  parse(folder, name) {
    const up = upSectionOf(folder, name, DBMATE_MARKER, '-- migrate:up')
    const directions = Array.from(folder.read(name).matchAll(new RegExp(DBMATE_MARKER, 'gm')), ([, each]) => each)
    if (directions.join() !== 'up,down')
      throw folder.refusal(
        name,
        'needs one line "-- migrate:down" below its up section, or dbmate rejects it',
        'Correct it',
      )
    if (/^\s*(?!--)\S/m.test(up.preamble))
      throw folder.refusal(
        name,
        'has more than line comments above its first marker, which dbmate rejects',
        'Move it below',
      )
    return { queries: [up.sql], transaction: /\stransaction:false(?!\S)/.test(up.options) ? 'implicit' : 'explicit' }
  },
  keepsQueriesWhole: true,
}

export const GOOSE: MigrationTool = {
  name: 'goose',
  recognizes: (folder) => hasMarker(folder, NUMBERED, /^--\s*\+goose\s+up\b/im),
  list: (folder) => [byLeadingNumber(folder.matching(NUMBERED))],
  parse(folder, name) {
    expectAbsent(folder, name, /^--\s*\+goose\s+envsub on/im)
    const up = upSectionOf(folder, name, /^--\s*\+goose\s+(up|down)\b(.*)/im, '-- +goose Up')
    expectNoPreamble(folder, name, up)
    const isDisabled = /^--\s*\+goose\s+no transaction/im.test(folder.read(name))
    return { queries: queriesOf(folder, name, up.sql), transaction: isDisabled ? 'implicit' : 'explicit' }
  },
  versionOf: leadingNumberOf,
  keepsQueriesWhole: true,
}

export const SQL_MIGRATE: MigrationTool = {
  name: 'sql-migrate',
  recognizes: (folder) => hasMarker(folder, TOP_LEVEL, /^-- \+migrate Up\b/m),
  list: (folder) => [byLeadingNumber(folder.matching(TOP_LEVEL))],
  parse(folder, name) {
    const { options, sql } = upSectionOf(folder, name, /^-- \+migrate (Up|Down)\b(.*)/m, '-- +migrate Up')
    return {
      queries: queriesOf(folder, name, sql),
      transaction: /\bnotransaction\b/.test(options) ? 'implicit' : 'explicit',
    }
  },
  keepsQueriesWhole: true,
}

const UP_HEADING = /^\s*--[\s-]*up\s+migration/im

/** Hand-written runners use its headings too, so a file that cannot run in a transaction runs without one. */
export const NODE_PG_MIGRATE: MigrationTool = {
  name: 'node-pg-migrate',
  recognizes: (folder) => hasMarker(folder, STARTS_WITH_NUMBER, /^-- Up Migration\r?$/m),
  list: (folder) => [byLeadingNumber(expectNoReverse(folder, folder.matching(/^[^./][^/]*\.sql$/), 'node-pg-migrate'))],
  otherFiles: /^[^/]*\.[cm]?[jt]s$/,
  parse(folder, name) {
    const text = folder.read(name)
    if (!UP_HEADING.test(text)) return { queries: [forwardSqlOf(text, folder.sourceOf(name))], transaction: 'implicit' }
    const up = upSectionOf(folder, name, /^\s*--[\s-]*(up|down)\s+migration(.*)/im, '-- Up Migration')
    expectNoPreamble(folder, name, up)
    return { queries: [up.sql], transaction: 'implicit' }
  },
  sharesTransaction: true,
}

export const TERN: MigrationTool = {
  name: 'tern',
  recognizes: (folder) => hasMarker(folder, NUMBERED, /^---- (create above \/ drop below|tern: disable-tx) ----/m),
  list(folder) {
    const names = byLeadingNumber(folder.matching(NUMBERED))
    const misplaced = names.find((name, i) => Number(leadingNumberOf(name)) > i + 1)
    if (misplaced === undefined) return sessionPerFile(names)
    throw folder.refusal(misplaced, 'follows a gap in the versions, which tern rejects', 'Number the files from 1')
  },
  versionOf: leadingNumberOf,
  parse(folder, name) {
    const sql = folder.read(name).split('---- create above / drop below ----')[0]!
    // An array constant such as '{{1,2}}' is not a template.
    expectAbsent(folder, name, /\{\{-?\s*(\.|\$|[a-z]+ ).*?\}\}/, sql)
    return { queries: [sql], transaction: /^---- tern: disable-tx ----/m.test(sql) ? 'none' : 'explicit' }
  },
}

export const MYBATIS: MigrationTool = {
  name: 'MyBatis Migrations',
  recognizes: (folder) => hasMarker(folder, NUMBERED, /^--\s*\/\/\s*@UNDO/im),
  list: (folder) => sessionPerFile(folder.matching(NUMBERED)),
  versionOf: leadingNumberOf,
  parse(folder, name) {
    const sql = forwardSqlOf(folder.read(name), folder.sourceOf(name))
    expectAbsent(folder, name, /\$\{[\w.]+\}|@DELIMITER/, sql)
    return { queries: [sql], transaction: 'implicit' }
  },
  mayKeepSettings: true,
}

/** A changelog in the folder, or one in its parent that refers to it. */
function changelogOf(folder: MigrationFolder): string | undefined {
  if (!folder.isWhole) return undefined
  const siblings = readdirSync(join(folder.path, '..')).map((name) => `../${name}`)
  return [...folder.names, ...siblings.sort()].find((name) => {
    if (!/(changelog|master)[^/]*\.(xml|ya?ml|json)$/i.test(name)) return false
    // An unrelated file may have any encoding.
    const bytes = readFileSync(join(folder.path, name))
    return bytes.includes('databaseChangeLog') && (!name.startsWith('../') || bytes.includes(basename(folder.path)))
  })
}

/** Only formatted SQL whose changesets always run. A changelog may choose any files, in any order. */
export const LIQUIBASE: MigrationTool = {
  name: 'Liquibase',
  recognizes: (folder) =>
    changelogOf(folder) !== undefined || hasMarker(folder, /\.sql$/, /^--\s*liquibase formatted sql/im),
  list(folder) {
    const changelog = changelogOf(folder)
    if (changelog !== undefined) throw folder.refusal(changelog, 'is a Liquibase changelog, which decides what runs')
    const names = orderMigrations(expectNoReverse(folder, folder.sqlNames, 'Liquibase'))
    const moved = names.find((name, i) => i > 0 && name < names[i - 1]!)
    if (moved === undefined) return sessionPerFile(names)
    throw folder.refusal(moved, "has a position that only Liquibase's changelog determines", 'List the files in order')
  },
  parse(folder, name) {
    expectAbsent(folder, name, /^--\s*(precondition|property|include|ignoreLines)\S*|\$\{[\w.]+\}/im)
    const attributes = folder.read(name).match(/^--\s*changeset\s+\S+.*/gim) ?? []
    const conditional = /\s(context\w*|labels|dbms(?!:postgresql(\s|$))|ignore|runWith|runOrder|runInTransaction):\S+/i
    expectAbsent(folder, name, conditional, attributes.join('\n'))
    return { queries: folder.read(name).split(/^--\s*changeset\s.*/im), transaction: 'implicit' }
  },
  mayKeepSettings: true,
  assumption: ASSUMPTIONS.noChangelog,
}
