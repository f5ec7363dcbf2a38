/** The Markdown report of `systems`: a table whose cells link to their bounds and traces. */

import { renderTrace } from '../../../traces/index.js'
import type { SystemOutput, SystemsOutput } from '../../claims/command/matrix/index.js'
import {
  CELL_TITLES,
  cellAnchor,
  cellCommands,
  cellLabel,
  cellSentence,
  isMislabelled,
  labelSentences,
  labelWord,
  MATRIX_CAVEAT,
  MATRIX_CELLS,
  MATRIX_COLUMNS,
  MATRIX_LEGEND,
  MATRIX_TITLE,
  matrixSummary,
  repeatsCrashTrace,
  systemNotes,
  systemTitle,
} from './systems-sentences.js'

const PLAIN_RENDER_OPTIONS = {
  width: 100,
  ascii: false,
  color: false,
  summary: { hint: 'faultline systems <name> --verbose shows more' },
}

const tableRow = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``

export function matrixMarkdown(matrix: SystemsOutput): string {
  const rows = matrix.systems.flatMap((system) =>
    system.rows.map((row, i) =>
      tableRow([
        `**${systemTitle(system)}**: ${row.setting}`,
        ...MATRIX_CELLS.map((question) => `[${cellLabel(row[question])}](#${cellAnchor(system, i, question)})`),
        isMislabelled(row) ? `**${labelWord(row)}**` : labelWord(row),
      ]),
    ),
  )
  const blocks = [
    `# ${MATRIX_TITLE}`,
    `${matrixSummary(matrix)} ${MATRIX_CAVEAT}`,
    [tableRow(MATRIX_COLUMNS), tableRow(MATRIX_COLUMNS.map(() => '---')), ...rows].join('\n'),
    MATRIX_LEGEND.map(([term, meaning]) => `- **${term}**: ${meaning}`).join('\n'),
    ...matrix.systems.flatMap(systemBlocks),
  ]
  return `${blocks.join('\n\n')}\n`
}

const systemBlocks = (system: SystemOutput): string[] => [
  `## ${systemTitle(system)}`,
  ...systemNotes(system),
  ...system.rows.flatMap((row, i) => [
    `### ${row.setting}`,
    ...labelSentences(row),
    ...MATRIX_CELLS.flatMap((question) => {
      const cell = row[question]
      return [
        `<a id="${cellAnchor(system, i, question)}"></a>**${CELL_TITLES[question]}**. ${cellSentence(cell)}`,
        ...cellCommands(cell).map((command) => fenced('sh', command)),
        ...(cell.answer === 'no' && !repeatsCrashTrace(row, question)
          ? [fenced('text', renderTrace(cell.trace, PLAIN_RENDER_OPTIONS))]
          : []),
      ]
    }),
  ]),
]
