/** The tables of `check --tolerance` as text. */
import { type TargetOutcome, type ToleranceTable, toleranceTables } from '../../runner/check/index.js'
import { escapeInvisible, widthOf } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { fitToWidth, linesText, wrapWords } from './wrap.js'

/** A longer label does not push the other results aside. */
const LABEL_WIDTH_MAX = 56

export const toleranceText = (outcomes: readonly TargetOutcome[], style: Style): string =>
  outcomes
    .flatMap(toleranceTables)
    .map((table) => tableText(table, style))
    .join('\n')

function tableText({ title, rows, notes, command }: ToleranceTable, style: Style): string {
  const width = Math.min(LABEL_WIDTH_MAX, Math.max(0, ...rows.map(([label]) => widthOf(label))))
  const rowLines = rows.flatMap(([label, result]) => {
    const lead = `  ${escapeInvisible(label).padEnd(width)}  `
    const lines = wrapWords(escapeInvisible(result), style.render.width - width - 6)
    return lines.map((line, i) => (i === 0 ? lead : ' '.repeat(width + 6)) + line)
  })
  const prose = (lines: readonly string[]): string => fitToWidth(linesText(lines.map(escapeInvisible)), style)
  return [
    prose([`${title}${rows.length === 0 ? '.' : ':'}`]),
    linesText(rowLines),
    prose(notes.map((note) => `  ${note}`)),
    linesText(command === undefined ? [] : [`  to see the first failure: ${escapeInvisible(command)}`]),
  ].join('')
}
