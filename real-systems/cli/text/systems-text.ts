/** The text report of `systems`: the evidence for each cell, and then the table. */

import type { Style } from '../../../cli/text/style.js'
import { wrapped } from '../../../cli/text/wrap.js'
import { renderTrace } from '../../../traces/index.js'
import type { SystemOutput, SystemRowOutput, SystemsOutput } from '../../claims/command/matrix/index.js'
import { QUESTIONS } from '../../claims/statements/matrix/index.js'
import {
  CELL_TITLES,
  cellCommands,
  cellSentence,
  isMislabelled,
  labelSentences,
  labelWord,
  latencyNotes,
  MATRIX_CAVEAT,
  MATRIX_CELLS,
  MATRIX_LEGEND,
  matrixSummary,
  repeatsCrashTrace,
  shortCellLabel,
  systemNotes,
  systemTitle,
} from './systems-sentences.js'

const MARGIN = 20

const TABLE_HEADER = [
  ['', '', '', 'durable', 'durable', 'latency', ''],
  ['system and setting', 'consistent', 'available', 'crash', 'power', 'write/read', 'usual label'],
] as const

const withHangingIndent = (label: string, text: string, style: Style, margin: number): string[] =>
  wrapped(text, style, margin).map((line, i) => (i === 0 ? label.padEnd(margin) + line.slice(margin) : line))

const legendLines = (style: Style): string[] => [
  ...wrapped(
    'In the table, proved, sampled and assumed mean yes. A single latency is that of a transaction or a scheduling pass.',
    style,
    0,
  ),
  ...MATRIX_LEGEND.flatMap(([term, meaning]) => withHangingIndent(term, meaning, style, MARGIN - 4)),
]

export function matrixText(matrix: SystemsOutput, withTraces: boolean, style: Style): string {
  const blocks = [
    ...matrix.systems.map((system) => systemLines(system, withTraces, style)),
    [matrixTable(matrix, style).trimEnd()],
    legendLines(style),
    wrapped(`${matrixSummary(matrix)} ${MATRIX_CAVEAT}`, style, 0),
  ]
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`
}

function systemLines(system: SystemOutput, withTraces: boolean, style: Style): string[] {
  const hasTraces = system.rows.some((row) => QUESTIONS.some((question) => row[question].answer === 'no'))
  return [
    style.colors.bold(systemTitle(system)) +
      (hasTraces && !withTraces ? style.colors.dim(`  traces: faultline systems ${system.name}`) : ''),
    ...systemNotes(system).flatMap((note) => wrapped(note, style, 2)),
    ...system.rows.flatMap((row) => rowLines(row, withTraces, style)),
  ]
}

function rowLines(row: SystemRowOutput, withTraces: boolean, style: Style): string[] {
  const cells = MATRIX_CELLS.flatMap((question) => {
    const cell = row[question]
    const lines = withHangingIndent(`    ${CELL_TITLES[question]}`, cellSentence(cell), style, MARGIN)
    if (!withTraces) return lines
    // The command is not wrapped, so that it can be pasted.
    for (const command of cellCommands(cell)) lines.push(' '.repeat(MARGIN) + style.colors.dim(command))
    return cell.answer === 'no' && !repeatsCrashTrace(row, question)
      ? [...lines, '', renderTrace(cell.trace, style.render)]
      : lines
  })
  return [
    `  ${style.colors.bold(row.setting)}`,
    ...labelSentences(row).flatMap((text) => wrapped(text, style, 4)),
    ...cells,
  ]
}

/** The table without evidence. It keeps the legend and the notes, because they limit what a cell means. */
export function matrixQuietText(matrix: SystemsOutput, style: Style): string {
  const notes = matrix.systems.flatMap((system) =>
    [...systemNotes(system), ...latencyNotes(system)].flatMap((note) => wrapped(`${system.title}: ${note}`, style, 0)),
  )
  const blocks = [legendLines(style), notes].filter((lines) => lines.length > 0)
  return matrixTable(matrix, style) + blocks.map((lines) => `\n${lines.join('\n')}\n`).join('')
}

function matrixTable({ systems }: SystemsOutput, { colors }: Style): string {
  const cellsOf = (row: SystemRowOutput): string[] => [
    `  ${row.setting}`,
    ...MATRIX_CELLS.map((question) => shortCellLabel(row[question])),
    labelWord(row),
  ]
  const all = [...TABLE_HEADER, ...systems.flatMap(({ rows }) => rows.map(cellsOf))]
  const widths = TABLE_HEADER[0].map((_, i) => Math.max(...all.map((cells) => cells[i]!.length)))
  const painted = (text: string, isWrong: boolean): string =>
    /^(proved|sampled|assumed)$/.test(text) ? colors.green(text) : text === 'no' || isWrong ? colors.red(text) : text
  const line = (cells: readonly string[], isLabelWrong = false): string =>
    cells
      .map((text, i) => painted(text, isLabelWrong && i === cells.length - 1) + ' '.repeat(widths[i]! - text.length))
      .join('  ')
      .trimEnd()
  const body = systems.flatMap((system) => [
    colors.bold(systemTitle(system)),
    ...system.rows.map((row) => line(cellsOf(row), isMislabelled(row))),
  ])
  return `${[...TABLE_HEADER.map((cells) => colors.dim(line(cells))), ...body].join('\n')}\n`
}
