/** Wraps text to the width of the report. */
import { splitAroundCode, widthOf } from '../../traces/render/index.js'
import type { Style } from './style.js'

/** A command follows a label or a bracket, as in `again: npx faultline replay trace.json`. */
const HAS_COMMAND = /(: |\()(\w+ ){0,2}faultline [a-z]/
/**
 * A warning, a note on the model, or the reason for an unknown verdict. The notes on configurations that `--verbose`
 * adds, as in `note: raft (duel): …`, are long lists that call for no action, so they do not count.
 */
const IS_DIAGNOSTIC = /^warning: |^note: (?!\S+ \()|\bunknown: /
/** Indentation, and the columns of a table that precede its last. */
const LEADING_COLUMNS = /^.* {2}(?! )/

/**
 * Breaks every line that is wider than the report between words, and indents the rest below the text that it continues.
 * Two kinds of line stay whole. One has a command, which must survive being pasted. The other is a diagnostic in piped
 * output, which editors and scripts read line by line, as they read a compiler's.
 */
export function fitToWidth(text: string, { render: { width }, isTerminal }: Style): string {
  const fit = (line: string): string[] => {
    if (widthOf(line) <= width || HAS_COMMAND.test(line) || (!isTerminal && IS_DIAGNOSTIC.test(line))) return [line]
    const columns = LEADING_COLUMNS.exec(line)?.[0] ?? ''
    const lead = widthOf(columns) <= width / 2 ? columns : /^ */.exec(line)![0]
    const margin = ' '.repeat(widthOf(lead) + 2)
    const [first = ''] = wrapWords(line.slice(lead.length), width - widthOf(lead))
    const rest = line.slice(lead.length + first.length).trimStart()
    const others = rest === '' ? [] : wrapWords(rest, width - margin.length)
    return [lead + first.trimEnd(), ...others.map((row) => margin + row)]
  }
  return text.split('\n').flatMap(fit).join('\n')
}

export const wrapped = (text: string, { render: { width } }: Pick<Style, 'render'>, margin: number): string[] =>
  wrapWords(text.replace(/\s+/g, ' '), width - margin).map((row) => ' '.repeat(margin) + row)

/** Code stays on one line, even if it is too wide. */
export function wrapWords(text: string, width: number): string[] {
  const rows: string[] = []
  const words = splitAroundCode(text).flatMap((part) => (part.isCode ? part.text : part.text.split(' ')))
  for (const word of words) {
    const row = rows.at(-1)
    if (row !== undefined && widthOf(row) + 1 + widthOf(word) <= width) rows[rows.length - 1] = `${row} ${word}`
    else rows.push(word)
  }
  return rows
}

export const linesText = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')
