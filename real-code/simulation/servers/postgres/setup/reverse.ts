/** Filters out down migrations by common conventions. Ambiguous input is refused, since a wrong guess would check a different schema. */
import { basename, dirname } from 'node:path'
import { ModelError } from '../../../../../kernel/index.js'
import { splitQuery, tokensOf } from '../statements.js'
import type { MigrationFolder } from './folder.js'

/** A whole part of the path, as with golang-migrate, Diesel, sqlx and Postgrator, or Flyway's prefix. */
const REVERSE_FILE = /(^|[/\\.])(down|undo|rollback|revert)[/\\.]|(^|[/\\])U\d[\d._]*__[^/\\]*$/i
const FORWARD_FILE = /\d\.do\.|\.up\.\w+$/i
/** It may also end a description, as in `002_slim_down.sql`. */
const REVERSE_SUFFIX = /[_-](down|undo|rollback|revert)(?=\.\w+$)/i
const FORWARD_SUFFIX = /[._-](up|do)(?=\.\w+$)/i

/** The directives of dbmate, goose, sql-migrate, MyBatis and tern. */
const DIRECTIVE =
  /^[ \t]*--[ \t-]*(?:migrate:|\+goose |\+migrate |\/\/[ \t]*@|create above \/ )(up|down|undo|drop below)\b/gim
/** Section headings of node-pg-migrate, or a comment with only a direction. An ordinary comment can match them too. */
const HEADING = /^[ \t]*--[^\w\n]*(up|down|undo|rollback|revert)(?:[ \t]+migration\b|(?=[^\w\n]*$))/gim

const REVERSE_WORD = /(?<![a-z])(downs?|(down|back)(grade|wards?)|teardown|undo|roll ?back|rever(t|se))(?![a-z])/i

const versionOf = (path: string): string => `${dirname(path)} ${/^V?(\d[\d._-]*)?/.exec(basename(path))![0]}`

export const isNamedReverse = (path: string): boolean => REVERSE_FILE.test(path) && !FORWARD_FILE.test(path)

/** What a migration shares with its reverse: the version, or else the path without its direction. */
const identityOf = (path: string): string =>
  /(?:^|[/\\])[UV]?(\d+(?:[._-]\d+)*)/.exec(path)?.[1] ??
  path.replace(/\b(up|do|deploy|migration|down|undo|rollback|revert)\b|\W/gi, '')

const ambiguousFile = (name: string): ModelError =>
  new ModelError(
    'postgres',
    `cannot tell whether ${name} in setup is a migration or the reverse of one. Name a pair like 1_a.up.sql and 1_a.down.sql, or list the URLs of the files to run`,
  )

function isReverse(name: string, names: readonly string[]): boolean {
  const others = names.filter((other) => other !== name && !isNamedReverse(other))
  if (isNamedReverse(name)) {
    if (others.some((other) => identityOf(other) === identityOf(name))) return true
    throw ambiguousFile(name)
  }
  if (!REVERSE_SUFFIX.test(name)) return false
  if (others.some((other) => other.replace(FORWARD_SUFFIX, '') === name.replace(REVERSE_SUFFIX, ''))) return true
  const hasVersion = /^V?\d/.test(basename(name))
  if (hasVersion && others.every((other) => versionOf(other) !== versionOf(name))) return false
  throw ambiguousFile(name)
}

/** `names` are the paths of SQL files, relative to their folder. */
export const forwardMigrationsOf = (names: readonly string[]): string[] =>
  names.filter((name) => !isReverse(name, names))

/** For a tool that runs every file. The folder may only imitate its layout, so neither running nor skipping is safe. */
export function expectNoReverse(folder: MigrationFolder, names: readonly string[], tool: string): readonly string[] {
  const reverse = names.find((name) => isReverse(name, names))
  if (reverse === undefined) return names
  throw folder.refusal(reverse, `is named as a reverse, but ${tool} would run it`, 'List the files to run')
}

const hasSql = (section: { readonly text: string }): boolean => splitQuery(section.text).length > 0

function sectionsOf(text: string, marker: RegExp): { readonly isReverse: boolean; readonly text: string }[] {
  const marks = [...text.matchAll(marker)]
  return [
    { isReverse: false, text: text.slice(0, marks[0]?.index) },
    ...marks.map((mark, i) => ({
      isReverse: mark[1]!.toLowerCase() !== 'up',
      text: text.slice(mark.index, marks[i + 1]?.index),
    })),
  ]
}

/** Whether the text has SQL that the markers of some tool declare as a reverse. */
export function hasReverseSection(text: string): boolean {
  const directionsOf = (marker: RegExp): boolean[] =>
    sectionsOf(text, marker)
      .slice(1)
      .flatMap((section) => (hasSql(section) ? section.isReverse : []))
  return directionsOf(DIRECTIVE).includes(true) || new Set(directionsOf(HEADING)).size > 1
}

/** Returns the text without the sections that reverse it. */
export function forwardSqlOf(text: string, source: string): string {
  const hasDirectives = text.search(DIRECTIVE) >= 0
  const sections = sectionsOf(text, hasDirectives ? DIRECTIVE : HEADING)
  const [preamble, ...marked] = sections
  const forward = sections.flatMap((section) => (section.isReverse ? [] : section.text)).join('')
  if (hasDirectives || !marked.some((section) => section.isReverse && hasSql(section))) return forward
  if (marked.some((section) => !section.isReverse && hasSql(section))) return forward
  // A header comment such as "Down migration: none" does not start a section.
  if (!hasSql(preamble!) && marked.every((section) => section.isReverse)) return text
  throw new ModelError(
    'postgres',
    `cannot tell whether the SQL after a comment such as "down" or "rollback" in ${source} is the reverse of the migration. If it is, start it with the line -- migrate:down; otherwise reword the comment`,
  )
}

/**
 * The comment lines before statements that may be the reverse marker of an unknown migration tool.
 * A line that ends with a semicolon holds the reverse itself, as with Liquibase.
 */
export function possibleReverseMarkersIn(text: string): string[] {
  return splitQuery(text).flatMap(({ sql }) => {
    let commentsEnd = 0
    for (const [token, end] of tokensOf(sql)) {
      if (token !== ' ') break
      commentsEnd = end
    }
    const lines = sql
      .slice(0, commentsEnd)
      .split('\n')
      .map((line) => line.trim())
    return lines.filter((line) => REVERSE_WORD.test(line) && !line.endsWith(';'))
  })
}
