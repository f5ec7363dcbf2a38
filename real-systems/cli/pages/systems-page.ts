/** The HTML report of `systems`: a single page without scripts, whose cells link to their bounds and traces. */

import { asset, escaped, page } from '../../../cli/pages/html.js'
import type { SystemOutput, SystemRowOutput, SystemsOutput } from '../../claims/command/matrix/index.js'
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
} from '../text/systems-sentences.js'
import { details, proseHtml, tableOfContents, traceImage } from './claims-page.js'

const COLOURS: Readonly<Record<string, string>> = { yes: 'holds', no: 'refuted', unknown: 'conditional' }
const colourOf = ({ answer }: { readonly answer: string }): string => COLOURS[answer] ?? 'undecided'

export function matrixPage(matrix: SystemsOutput): string {
  const { systems } = matrix
  const isAlone = systems.length === 1
  const head = MATRIX_COLUMNS.map((name) => `<th scope="col">${name}</th>`).join('')
  const legend = MATRIX_LEGEND.map(([term, meaning]) => `<li><div><b>${term}</b>: ${meaning}</div></li>`)
  const body = [
    `<header><h1>${MATRIX_TITLE}</h1>`,
    `<p>${escaped(matrixSummary(matrix))} ${MATRIX_CAVEAT} Each cell links to its bounds or its trace.</p></header>`,
    isAlone ? '' : tableOfContents(systems.map(({ name, title }) => [name, title])),
    '<main id="matrix">',
    details('Columns, faults and answers', `<ul class="soft">${legend.join('')}</ul>`, true),
    `<table class="matrix"><thead><tr>${head}</tr></thead>${systems.map((each) => tableBody(each, isAlone)).join('\n')}</table>`,
    '<div class="chapter"><h2>Bounds and traces</h2><a href="#matrix">Matrix</a></div>',
    ...systems.map((system) => {
      const rows = system.rows.map((row, i) => rowEvidence(system, row, i)).join('\n')
      return `<article>${details(`<h3>${escaped(systemTitle(system))}</h3>`, rows, isAlone)}</article>`
    }),
    '</main>',
  ]
  return page({ title: `${MATRIX_TITLE} · Faultline`, style: asset('claims.css'), body: body.join('\n') })
}

/** Names a cell on a narrow screen, where it is not under the heading of its column. */
const narrowScreenTitle = (title: string): string => `<span class="narrow soft">${title}: </span>`

function tableBody(system: SystemOutput, isAlone: boolean): string {
  const rows = system.rows.map((row, i) => {
    const cells = MATRIX_CELLS.map((question) => {
      const link = `<a class="verdict ${colourOf(row[question])}" href="#${cellAnchor(system, i, question)}">${escaped(cellLabel(row[question]))}</a>`
      return `<td>${question === 'latency' ? narrowScreenTitle('latency') : ''}${link}</td>`
    })
    const label = isMislabelled(row) ? `<span class="badge refuted">${labelWord(row)}</span>` : labelWord(row)
    return `<tr><th scope="row">${escaped(row.setting)}</th>${cells.join('')}<td>${label && narrowScreenTitle('label')}${label}</td></tr>`
  })
  const title = `<div class="system"><b>${escaped(systemTitle(system))}</b>${isAlone ? '' : '<a href="#contents">Systems</a>'}</div>`
  const notes = systemNotes(system).map((note) => `<p class="soft">${proseHtml(note)}</p>`)
  return `<tbody id="${system.name}"><tr><th scope="rowgroup" colspan="${MATRIX_COLUMNS.length}">${title}${notes.join('')}</th></tr>${rows.join('')}</tbody>`
}

function rowEvidence(system: SystemOutput, row: SystemRowOutput, index: number): string {
  const cells = MATRIX_CELLS.map((question) => {
    const cell = row[question]
    const evidence = [
      `<div id="${cellAnchor(system, index, question)}" class="story">`,
      `<p class="soft">${escaped(`${system.title}: ${row.setting}`)} · <a href="#${system.name}">Back to the matrix</a></p>`,
      `<p>${proseHtml(cellSentence(cell))}</p>`,
      ...cellCommands(cell).map((command) => `<code class="command">${escaped(command)}</code>`),
      cell.answer !== 'no'
        ? ''
        : repeatsCrashTrace(row, question)
          ? `<p><a href="#${cellAnchor(system, index, 'durable')}">The run needs no power failure.</a></p>`
          : traceImage(cell.trace),
      '</div>',
    ]
    const answer = `<span class="verdict ${colourOf(cell)}">${escaped(cellLabel(cell))}</span>`
    return details(`${CELL_TITLES[question]} · ${answer}`, evidence.join(''), false)
  })
  const label = labelSentences(row).map((text) => `<p class="verdict refuted">${escaped(text)}</p>`)
  return `<h4>${escaped(row.setting)}</h4>${label.join('')}${cells.join('\n')}`
}
