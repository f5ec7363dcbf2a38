/** Configuration text, either a whole file or a block embedded in one, and the mapping of its lines to the file. */
import type { SettingLocation, SettingSyntax } from '../subject.js'
import { type ConfigEntry, noteAt, type SettingLine } from './entry.js'
import { catchSettingsError, INPUT_LIMITS, SettingsError } from './limits.js'

export interface ConfigText extends SettingLocation {
  /** Base name of the file, or the key that holds the block. */
  readonly name: string
  readonly text: string
  /** For a mounted file: its path in the container. */
  readonly target?: string
  /** For an embedded block: the file's line number for each line of `text`. */
  readonly lines?: readonly number[]
}

export const lineInFile = ({ lines }: ConfigText, line: number): number => lines?.[line - 1] ?? lines?.at(-1) ?? line

/** Returns a function from offset to line number. It is fastest when offsets are close to each other. */
export function createLineIndex(text: string): (offset: number) => number {
  let [line, at] = [1, 0]
  return (offset) => {
    for (; at < offset; at++) if (text[at] === '\n') line += 1
    for (; at > offset; at--) if (text[at - 1] === '\n') line -= 1
    return line
  }
}

/** Maximum distance between consecutive pieces. It keeps the search linear when pieces are not found. */
const SEARCH_WINDOW = 2000

/** Finds the line of each piece of a decoded string in its source, where it may be folded, quoted or escaped. */
export function locatePieces(source: string, firstLine: number, pieces: readonly string[]): number[] {
  const lineAt = createLineIndex(source)
  let at = 0
  return pieces.map((piece) => {
    const window = source.slice(at, at + piece.length + SEARCH_WINDOW)
    const needle = [piece.trim(), /[\w.-]+/.exec(piece)?.[0] ?? ''].find((each) => window.includes(each)) ?? ''
    const start = at + window.indexOf(needle)
    at = start + needle.length
    return firstLine + lineAt(start) - 1
  })
}

/** Replaces everything except line breaks with spaces, which preserves offsets. */
export const blankOut = (text: string): string => text.replace(/[^\n]/g, ' ')

export const stripCommentLines = (text: string): string => text.replace(/^[ \t]*(#|;|\/\/|--(?=\s|$)|! ).*/gm, '')

/** Matches a reference to a variable, in the notation of shells and common template engines. */
export const PLACEHOLDER = /\$[{(]|(?<!\w)\$[A-Za-z_]|\{\{|<%|%\(|[%#]\{|^[@%]\w[\w.]*[@%]$|^__\w+__$/

/** Substitutes `$NAME`, `${NAME}` and `${NAME:-fallback}` where `lookUp` knows the variable. */
export const substituteVariables = (text: string, lookUp: (name: string) => string | undefined): string =>
  text.replace(
    /\$\{([\w.-]+?)(?:(?::|(?<=[A-Z\d])[-?])[^{}]*)?\}|\$\((\w+)\)|\$(\w+)/g,
    (all, a, b, c) => lookUp(a ?? b ?? c) || all,
  )

/** Replaces `${NAME:-fallback}` (shell) and `${NAME:fallback}` (Spring) with the fallback. */
export const applyFallbacks = (text: string, isSpring = false): string =>
  text.replace(isSpring ? /\$\{[\w.-]+:([^{}]*)\}/g : /\$\{[A-Z_][A-Z\d_]*(?::-|:=|-|:(?![?+]))([^{}]*)\}/g, '$1')

const TEMPLATE_LINE = /^\s*(\{\{.*\}\}|\{%.*%\}|<%.*%>|\{#.*#\}|%\{.*\})\s*$/

/** Runs a line-oriented parser. Settings inside a conditional block of a template get an unknown value. */
export function parseText(
  source: ConfigText,
  syntax: SettingSyntax,
  parse: (text: string, file: string) => readonly SettingLine[],
): ConfigEntry[] {
  const { file } = source
  const conditional = new Set<number>()
  const notes: ConfigEntry[] = []
  let depth = 0
  const rows = source.text.split('\n').map((row, i) => {
    const line = lineInFile(source, i + 1)
    if (row.length > INPUT_LIMITS.lineLength)
      throw new SettingsError(
        `expected lines of at most ${INPUT_LIMITS.lineLength} characters, got ${row.length} (${file}:${line})`,
      )
    if (depth > 0) conditional.add(i + 1)
    if (!TEMPLATE_LINE.test(row)) return row
    depth += row.match(/[{%][-~]?\s*(if|unless|for|range|with)\b/g)?.length ?? 0
    depth = Math.max(0, depth - (row.match(/[{%][-~]?\s*end(if|for)?\b/g)?.length ?? 0))
    notes[0] ??= noteAt({ file, line }, { assumption: 'template directives add no settings' })
    return ''
  })
  const parsed = catchSettingsError(() => parse(rows.join('\n'), file))
  if (parsed instanceof SettingsError)
    throw new SettingsError(parsed.message.replace(/:(\d+)\)$/, (_, line) => `:${lineInFile(source, Number(line))})`))
  const entries = parsed.map(
    (entry): ConfigEntry => ({
      syntax,
      ...entry,
      file,
      line: lineInFile(source, entry.line),
      ...(conditional.has(entry.line) && {
        unknown: `${entry.name} depends on a template condition: pass the rendered file`,
      }),
    }),
  )
  return [...entries, ...notes]
}
