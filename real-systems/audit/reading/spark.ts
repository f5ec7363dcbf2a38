/** Splits the Spark properties of a unit into those of the session and those of each table or catalog defined in SQL. */
import { type ConfigUnit, flattenUnit } from '../deploy/unit.js'
import { type ConfigEntry, PRECEDENCE, renameEntry, withRank } from '../files/entry.js'
import { readAssignmentOptions, type ShellWord } from '../files/shell.js'
import { parseSparkProperties } from '../files/spark.js'
import { splitStatements } from '../files/sql.js'
import { type ConfigText, createLineIndex, lineInFile, parseText, stripCommentLines } from '../files/text.js'
import { nodeToText, walkNodes } from '../files/tree.js'
import { type ConfigPart, createPart } from './reader.js'

export interface SparkSettings {
  readonly session: readonly ConfigEntry[]
  readonly objects: readonly ConfigPart[]
}

const DEFINITION =
  /\b(CREATE|REPLACE|ALTER)\s+(?:EXTERNAL\s+)?(TABLE|CATALOG)\s+(?:IF\s+NOT\s+EXISTS\s+)?((?:`[^`]*`|[^\s(`])+)/i

/** `format` is the name in `USING`. Tables of other formats are left out. */
export function readSparkSettings(unit: ConfigUnit, format: string): SparkSettings {
  if (unit.type === 'text') return readSparkText(unit.source, format)
  const keys = flattenUnit(unit).map((entry) =>
    renameEntry(entry, entry.name.replace(/^.*\.(?=spark\.(sql|delta|databricks|hadoop)\.)/, '')),
  )
  const blocks = (unit.type === 'document' ? walkNodes(unit.root) : unit.env).filter(({ text = '' }) =>
    /spark\.[\w.-]+[ ="']/.test(text),
  )
  const flags = unit.type === 'container' ? readAssignmentOptions(unit.args, '--conf') : []
  return {
    session: [
      ...keys,
      ...blocks.flatMap((node) => parseText(nodeToText(node), 'conf', parseSparkProperties)),
      ...flags,
    ],
    objects: [],
  }
}

function readSparkText(source: ConfigText, format: string): SparkSettings {
  const syntax = source.name.endsWith('.properties') ? 'properties' : 'conf'
  if (!DEFINITION.test(source.text)) return { session: parseText(source, syntax, parseSparkProperties), objects: [] }
  const [session, objects]: [ConfigEntry[], ConfigPart[]] = [[], []]
  // In a program, statements are separate strings without semicolons.
  const text = source.text.replace(/["' ](?=(CREATE(\s+OR\s+REPLACE)?|ALTER)\s+TABLE\b)/gi, ';')
  for (const statement of splitStatements({ ...source, text })) {
    const start = statement.entryAt(0, '', '')
    const lines = statement.text.split('\n').map((_, i) => start.line + i)
    const entries = parseText({ ...source, text: statement.text, lines }, syntax, parseSparkProperties).filter(
      (entry) => entry.syntax !== syntax || entry.name.includes('.'),
    )
    const [, verb, object = '', written = ''] = DEFINITION.exec(statement.text) ?? []
    const own = verb === undefined ? [] : entries.filter(({ name }) => !name.startsWith('spark.'))
    session.push(...entries.filter((entry) => !own.includes(entry)))
    const using = /\bUSING\s+(\w+)|'connector'\s*=\s*'([\w-]+)/i.exec(statement.text)
    if (verb === undefined || (using?.[1] ?? using?.[2] ?? format).toLowerCase() !== format) continue
    const name = written.replaceAll('`', '')
    const path = /\bLOCATION\s+'([^']*)/i.exec(statement.text)?.[1] ?? /^\w+\.(\w+:\/.*)/.exec(name)?.[1]
    if (path !== undefined) own.push({ ...start, name: 'location', text: path })
    if (/catalog/i.test(object))
      objects.push(createPart(start, 'server', own, { scope: { kind: 'catalog', name }, id: name }))
    else
      objects.push(
        createPart(start, 'data', withRank(own, PRECEDENCE.runtime), {
          scope: { kind: 'table', name },
          parent: name.split('.')[0],
          isAmendment: /alter/i.test(verb),
        }),
      )
  }
  return { session, objects }
}

export function findArtifactVersion(source: ConfigText, pattern: RegExp): ShellWord | undefined {
  const text = stripCommentLines(source.text)
  const match = pattern.exec(text)
  return match === null
    ? undefined
    : { file: source.file, line: lineInFile(source, createLineIndex(text)(match.index)), text: match[1]! }
}
