/** Splits SQL and CQL scripts into statements, for the dialects' readers to match. */
import type { ConfigEntry } from './entry.js'
import { blankOut, type ConfigText, createLineIndex, lineInFile } from './text.js'

export interface SqlStatement {
  /** Comments are blanked, except optimizer hints. */
  readonly text: string
  /** Creates an entry located at an offset in `text`. */
  readonly entryAt: (offset: number, name: string, text: string) => ConfigEntry
}

export const stripSqlComments = (script: string): string =>
  script.replace(
    /'[^'\n]*'|(?:--(?![a-z-]+[= ])|^[ \t]*(?:--|#)|(?<=[;,)][ \t]{0,40})--|(?<![:/])\/\/).*|\/\*(?![+!])[\s\S]*?(?:\*\/|$(?![\s\S]))/gm,
    (part) => (part.startsWith("'") ? part : blankOut(part)),
  )

export function splitStatements(source: ConfigText): SqlStatement[] {
  const script = stripSqlComments(source.text)
  const lineAt = createLineIndex(script)
  return [...script.matchAll(/(?=\S)(?:'[^'\n]*'|[^;']+|')+/g)].map(({ 0: statement, index }) => ({
    text: statement.trimEnd(),
    entryAt: (offset, name, text) => ({
      name,
      text,
      file: source.file,
      line: lineInFile(source, lineAt(index + offset)),
      syntax: 'sql',
    }),
  }))
}

/** Returns an entry for each match of a global pattern whose first two groups are name and value. */
export const matchAssignments = ({ text, entryAt }: SqlStatement, pattern: RegExp): ConfigEntry[] =>
  [...text.matchAll(pattern)].map(({ 0: all, 1: name, 2: value = '', index }) =>
    entryAt(index + all.indexOf(name!), name!, value.replace(/^(['"])(.*)\1$/s, '$2')),
  )
