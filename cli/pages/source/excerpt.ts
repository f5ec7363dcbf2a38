/**
 * Selects the source excerpt for a function: whole lines, with the comment above it, and the enclosing statement if
 * that is short.
 */
import { codePieces } from '../../../traces/report/index.js'

/** Zero-based line and column. */
export interface Position {
  readonly line: number
  readonly column: number
}

export interface Excerpt {
  /** 1-based line numbers: `line` and `last` delimit the function, and `from` is the first line of the excerpt. */
  readonly line: number
  readonly last: number
  readonly from: number
  readonly text: string
  /** Number of trailing lines that are omitted. */
  readonly more?: number
}

/**
 * The enclosing statement is shown if it has at most `STATEMENT_MAX` lines and starts at most `LINES_ABOVE_MAX` lines above
 * the function.
 */
const STATEMENT_MAX = 16
const LINES_ABOVE_MAX = 4
const LINES_MAX = 200
/** Longer lines are assumed to be minified, and only the function itself is shown. */
const WIDTH_MAX = 400
const LENGTH_MAX = 8_000

/** `end` is a position within the function's last token. */
export function excerptOf(lines: readonly string[], start: Position, end: Position): Excerpt {
  const closed = findBalancedEnd(lines, start, end)
  const { line: last } = closed
  if (lines.slice(start.line, last + 1).some(({ length }) => length > WIDTH_MAX))
    return narrowExcerpt(lines, start, closed)
  const [from, to] = statementAround(lines, start.line, last)
  const first = commentAbove(lines, from)
  const left = Math.max(0, to + 1 - first - LINES_MAX)
  const shown = lines.slice(first, to + 1 - left).join('\n')
  return { line: start.line + 1, last: last + 1, from: first + 1, text: shown, ...(left === 0 ? {} : { more: left }) }
}

/** What precedes the first parameter of an arrow function, or its body if it has none. */
const ARROW_OPENING = /(?:<[^()]*>)?\((?:\s*(?:[{[]\s*)?|\)(?::[^=]*)? =>[\s(]*)$/

/** The source maps of the build omit the opening parenthesis of an arrow function. This finds it from the first mapped position. */
export function arrowStartBefore(lines: readonly string[], mapped: Position): Position {
  const first = Math.max(0, mapped.line - 2)
  const before = [...lines.slice(first, mapped.line), lines[mapped.line]!.slice(0, mapped.column)].join('\n')
  const opening = ARROW_OPENING.exec(before)
  if (opening === null) return mapped
  const kept = before.slice(0, opening.index).split('\n')
  return { line: first + kept.length - 1, column: kept.at(-1)!.length }
}

function narrowExcerpt(lines: readonly string[], start: Position, { line: last, column }: Position): Excerpt {
  const rows = lines.slice(start.line, last + 1)
  rows[rows.length - 1] = rows.at(-1)!.slice(0, column)
  const text = rows.join('\n').slice(start.column)
  const line = start.line + 1
  return { line, last: last + 1, from: line, text: text.length <= LENGTH_MAX ? text : `${text.slice(0, LENGTH_MAX)}…` }
}

/**
 * Returns the end of the first token, at or after the given position, at which all brackets opened since `start` are
 * closed.
 */
function findBalancedEnd(lines: readonly string[], start: Position, { line, column }: Position): Position {
  let [at, along, depth] = [start.line, start.column, 0]
  const rest = [lines[at]!.slice(along), ...lines.slice(at + 1, line + 1 + LINES_MAX)].join('\n')
  for (const { kind, text } of codePieces(rest))
    for (const [i, character] of [...text].entries()) {
      if (kind === 'other') {
        if ('([{'.includes(character)) depth++
        else if (')]}'.includes(character)) depth--
      }
      if (depth <= 0 && (at > line || (at === line && along >= column))) {
        const left = kind === 'other' ? 1 : text.length - i
        return { line: at, column: along + left }
      }
      if (character === '\n') [at, along] = [at + 1, 0]
      else along += character.length
    }
  return at > line ? { line: at, column: along } : { line, column: lines[line]!.length }
}

/** Returns the line range of the enclosing top-level statement, or the given range if the statement is too long. */
function statementAround(lines: readonly string[], from: number, to: number): readonly [number, number] {
  let top = from
  while (top > 0 && from - top < LINES_ABOVE_MAX && CONTINUATION_LINE.test(lines[top]!)) top--
  if (CONTINUATION_LINE.test(lines[top]!)) return [from, to]
  const { line: bottom } = findBalancedEnd(lines, { line: top, column: 0 }, { line: to, column: lines[to]!.length - 1 })
  return bottom - top < STATEMENT_MAX ? [top, bottom] : [from, to]
}

/** Matches lines that cannot start a top-level statement. */
const CONTINUATION_LINE = /^(?:[\s)\]}]|$)/

function commentAbove(lines: readonly string[], from: number): number {
  let first = from
  while (first > 0 && from - first < STATEMENT_MAX && /^\s*(?:\/[/*]|\*)/.test(lines[first - 1]!)) first--
  return first
}
