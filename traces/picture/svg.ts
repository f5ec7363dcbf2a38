/** Renders a report as a standalone SVG image: the explanation, the page's diagram, and how the run was found. */

import { partsToProse } from '../explanation/index.js'
import { markedSteps, merelyEndsRun, withStartLabel } from '../notes.js'
import { propertyTitle } from '../property.js'
import { escapeInvisible } from '../render/text.js'
import { notesLabelled, reportHeadline, reportReasons } from '../report/headline.js'
import { inFlightTexts } from '../report/in-flight.js'
import type { Report } from '../report/index.js'
import { isSatisfied } from '../report/verdict.js'
import { captionOf } from './caption.js'
import { type CaptionLine, lines, stepLines, WORDS_WIDTH } from './caption-lines.js'
import { Geometry, GUTTER } from './geometry.js'
import { band } from './lanes.js'
import { LEGEND_HEIGHT, legendOf } from './legend.js'
import { line } from './mark.js'
import { diagramMarks, type Emphasis, isStrong } from './marks.js'
import { laneNames } from './names.js'
import { computeFolding, type Folding } from './rows.js'
import { BOLD, LINE, MARGIN, PROSE_WIDTH, Sheet, SIZE } from './sheet.js'
import { type DiagramIndex, indexOf } from './spans.js'
import { proseWidth } from './widths.js'

/** Folding and annotations. By default the whole counterexample is drawn. */
export interface PictureOptions {
  readonly folding?: Folding
  /** The step that first violates the property. Default: the last step. */
  readonly violatedAt?: number | undefined
  readonly remarks?: readonly Remark[]
  /** The last step that a branch shares with its parent. */
  readonly branchedAt?: number | undefined
  /** Label for a run that no search found, such as a branch. */
  readonly origin?: string | undefined
}

export interface Remark {
  readonly step: number
  readonly text: string
}

export interface SvgPicture {
  readonly text: string
  /** The information omitted, one phrase per item. */
  readonly losses: readonly string[]
}

/** Target width of all lanes, in pixels. Many lanes exceed it. */
const LANES_WIDTH = 720
const HEADS_HEIGHT = 46

export function pictureOf(report: Report, shown: PictureOptions = {}): SvgPicture {
  const { folding = computeFolding(report), remarks = [], branchedAt, origin } = shown
  const index = indexOf(report)
  const isViolated = report.verdict !== 'holds'
  const violatedAt = isViolated ? (shown.violatedAt ?? report.steps.length) : undefined
  const cited = new Set(markedSteps(report))
  const emphasis: Emphasis = {
    ...(cited.size === 0 || violatedAt === undefined ? {} : { named: cited.add(violatedAt) }),
    branchedAt,
  }
  const gap = Math.floor(Math.max(110, Math.min(168, LANES_WIDTH / Math.max(1, folding.columns))))
  const frame = { width: GUTTER + gap * folding.columns + WORDS_WIDTH, words: WORDS_WIDTH }
  const rows = folding.rows.map(({ from, to, isFolded }): readonly CaptionLine[] =>
    isFolded
      ? [{ text: `⋮ ${to - from + 1} ${to === from ? 'step' : 'steps'} folded`, fill: 'soft' }]
      : from === 0
        ? [{ text: 'the start', isBold: true }]
        : [
            ...remarks.flatMap(({ step, text }) =>
              step === from ? lines(text, { fill: 'chosen-edge', isBold: true }) : [],
            ),
            ...stepLines(report, captionOf(report, index, from, violatedAt), from, isStrong(emphasis, from)),
          ],
  )
  const heights = rows.map((lines) => Math.max(42, lines.length * LINE + 8))
  const geometry = new Geometry(report, folding, { ...frame, heights })
  const width = Math.max(geometry.width + 2 * MARGIN, PROSE_WIDTH + 6 * MARGIN)
  const sheet = new Sheet(width)
  const [headline, verdict] = [reportHeadline(report), verdictOf(report)]
  const hasFailed = isViolated || report.script === 'impossible'
  const title = `${hasFailed ? '✗' : isSatisfied(report) ? '✓' : '?'} ${headline ?? verdict}`
  sheet.put(title, { size: 19, isBold: true, fill: hasFailed ? 'bad' : 'good' })
  const count = `${report.steps.length} ${report.steps.length === 1 ? 'step' : 'steps'}`
  const facts = [isViolated && headline !== undefined ? verdict : undefined, report.target, count, origin]
  sheet.put(facts.filter((fact) => fact !== undefined).join(' · '), { fill: 'soft' })
  sheet.section('WHY', reportReasons(report).map(partsToProse))
  sheet.section('FIX', notesLabelled(report, 'CHANGE').map(partsToProse))
  sheet.section('SETTINGS', notesLabelled(report, 'SETTINGS').map(partsToProse))
  sheet.y += 12
  drawDiagram(sheet, geometry, index, emphasis, rows, violatedAt)
  drawLegend(sheet, report, index, cited.size > 0)
  sheet.section('NEEDS', joinPhrases(report.needs))
  sheet.section('IN FLIGHT', joinPhrases(inFlightTexts(report, IN_FLIGHT_MAX)))
  sheet.section('FOUND', joinPhrases([...report.about, ...report.budgets, ...withStartLabel(report.start)]))
  const losses = lossesOf(report, folding, rows)
  return { text: sheet.file(`${report.target}: ${title.slice(2)}`, report.why, losses), losses }
}

const joinPhrases = (phrases: readonly string[]): string[] => (phrases.length === 0 ? [] : [phrases.join(' · ')])

const VERDICT_WORDS = {
  violated: 'is violated',
  holds: 'is not violated in these steps',
  unknown: 'makes no progress',
}

const verdictOf = ({ property, verdict = 'violated' }: Report): string =>
  `${propertyTitle(property)} (${property.kind}) ${VERDICT_WORDS[verdict]}`

/** Draws the lanes under their names. `rows` has the caption of each row. */
export function drawDiagram(
  sheet: Sheet,
  geometry: Geometry,
  index: DiagramIndex,
  emphasis: Emphasis,
  rows: readonly (readonly CaptionLine[])[],
  violatedAt: number | undefined,
): void {
  const { report, folding } = geometry
  const top = sheet.y + HEADS_HEIGHT
  const left = MARGIN + GUTTER
  const across = sheet.width - 2 * MARGIN
  heads(sheet, geometry, index)
  sheet.draw([line(0, 0, across, 0, { stroke: 'line', width: 1 })], MARGIN, top)
  if (violatedAt !== undefined) {
    const [begin, end] = [geometry.top(violatedAt), geometry.bottom(violatedAt)]
    sheet.draw([band(0, 0, across, end - begin, 'bad-ground')], MARGIN, top + begin)
  }
  sheet.draw(diagramMarks(geometry, index, emphasis, 0, report.steps.length), left, top)
  for (const [row, { from, isFolded }] of folding.rows.entries()) {
    const lines = rows[row]!
    const begin = top + geometry.top(from)
    const isViolated = from === violatedAt && !merelyEndsRun(report, from)
    const isCited = emphasis.named?.has(from) === true
    const number = isFolded ? '⋮' : `${isViolated ? '✗ ' : isCited ? '▸ ' : ''}${from}`
    const fill = isViolated ? 'bad' : isCited ? 'ink' : 'soft'
    sheet.text(left - 10, begin + 25, number, { fill, isBold: isViolated || isCited, anchor: 'end' })
    for (const [i, { text, ...style }] of lines.entries())
      sheet.text(left + geometry.lanesWidth + 6, begin + (lines.length === 1 ? 25 : 17) + i * LINE, text, style)
  }
  sheet.y = top + geometry.height + 8
}

function heads(sheet: Sheet, geometry: Geometry, index: DiagramIndex): void {
  const { report, folding, gap } = geometry
  const lanes = report.lanes.map((_, lane) => lane).filter((lane) => folding.isDrawn(lane))
  const names = laneNames(
    lanes.map((lane) => escapeInvisible(report.lanes[lane]!.name)),
    SIZE * BOLD,
    gap - 8,
  )
  const roles = laneNames(
    lanes.map((lane) => escapeInvisible(index.roles[lane]?.[0]?.role ?? '')),
    11,
    gap - 8,
  )
  for (const [i, lane] of lanes.entries()) {
    const x = MARGIN + GUTTER + geometry.x(lane)
    const { kind, name } = report.lanes[lane]!
    sheet.text(x, sheet.y + 20, names[i]!, {
      isBold: true,
      anchor: 'middle',
      ...(kind === 'client' ? { fill: 'client' } : {}),
    })
    if (roles[i] !== name) sheet.text(x, sheet.y + 35, roles[i]!, { fill: 'soft', size: 11, anchor: 'middle' })
  }
}

export function drawLegend(sheet: Sheet, report: Report, index: DiagramIndex, hasCited: boolean): void {
  let x = MARGIN
  const entries = [...legendOf(report, index), ...(hasCited ? [{ text: '▸ see WHY', width: 0, marks: [] }] : [])]
  for (const { text, width, marks } of entries) {
    const name = escapeInvisible(text)
    const needed = width + 6 + proseWidth(name, 12)
    if (x > MARGIN && x + needed > sheet.width - MARGIN) {
      x = MARGIN
      sheet.y += LEGEND_HEIGHT + 6
    }
    sheet.draw(marks, x, sheet.y)
    sheet.text(x + width + 6, sheet.y + 13, name, { fill: 'soft', size: 12 })
    x += needed + 16
  }
  sheet.y += LEGEND_HEIGHT + 8
}

const IN_FLIGHT_MAX = 12

function lossesOf(report: Report, folding: Folding, rows: readonly (readonly CaptionLine[])[]): string[] {
  const hidden = [...report.folded, ...folding.hidden.map((lane) => report.lanes[lane]!.name)].map(escapeInvisible)
  const isShort =
    rows.length > 1 && (markedSteps(report).length > 0 || rows.flat().some(({ text }) => text.includes('…')))
  return [
    ...(report.steps.some(({ changes }) => changes !== undefined)
      ? ['node states: only the changes of each step are described']
      : []),
    ...(isShort ? ['parts of long values and lists of changes'] : []),
    ...(hidden.length > 0 ? [`lanes of idle nodes and clients: ${hidden.join(', ')}`] : []),
    'configuration, budgets and minimality: it cannot be replayed',
  ]
}
