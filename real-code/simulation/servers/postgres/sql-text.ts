/** Puts SQL on one line for traces and messages, without changing what it means. */
import { splitQuery, tokensOf } from './statements.js'

/** In these statements, text in dollar quotes is code and not a constant. */
const HAS_BODY = /^(do|create (or replace )?(function|procedure))\b/
const ENDS_IN_OPERATOR = /[-+*/<>=~!@#%^&|`?]$/

export const truncate = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, width - 1)}…`

/** Puts prose on one line, and then truncates it. */
export const abbreviate = (text: string, width: number): string => truncate(text.replace(/\s+/g, ' ').trim(), width)

/** @param show gives the text of a token that is neither space nor a comment, given the line so far and the SQL after it */
function joinLines(sql: string, hasBody: boolean, show = (text: string, _line: string, _rest: string) => text): string {
  let [line, start] = ['', 0]
  for (const [code, end] of tokensOf(sql)) {
    const text = sql.slice(start, end)
    start = end
    const [, quote, body] = (hasBody && /^(\$[^$]*\$)(.*)\1$/s.exec(text)) || []
    if (/^(\s|--)/.test(text)) line += line.endsWith(' ') ? '' : ' '
    else if (code === ' ') line += abbreviate(text, Infinity)
    else if (body !== undefined) line += quote + joinLines(body, false) + quote
    else line += show(text, line, sql.slice(end))
  }
  return line
}

const hasBody = (sql: string): boolean => HAS_BODY.test(splitQuery(sql)[0]?.code ?? '')

/** For notes and errors. Leaves out line comments, and escapes the line breaks of constants. */
export const abbreviateSql = (sql: string, width: number): string =>
  truncate(joinLines(sql, hasBody(sql)).trim().replaceAll('\r', '\\r').replaceAll('\n', '\\n'), width)

/**
 * For traces, which escape the line breaks of constants themselves. Leaves out line comments and needless quotes around names.
 * @param values the text that replaces each parameter
 */
export const fillStatement = (sql: string, values: readonly string[]): string =>
  joinLines(sql, hasBody(sql), (text, line, rest) => {
    if (/^"[a-z_][a-z\d_]*"$/.test(text)) return text.slice(1, -1)
    const value = /^\$\d+$/.test(text) ? values[Number(text.slice(1)) - 1] : undefined
    // A sign would join the operator before it, or apply only after the cast.
    const needsParentheses = value?.startsWith('-') && (ENDS_IN_OPERATOR.test(line) || /^\s*::/.test(rest))
    return needsParentheses ? `(${value})` : (value ?? text)
  }).trim()
