/**
 * Renders a counterexample for the terminal as a space-time diagram with its explanation. Time runs down, one row per
 * step. Each node and client has a lane, and an arrow is drawn in the row where its message arrives.
 */

import { explanationFields } from '../explanation/index.js'
import type { Note } from '../headline.js'
import type { Trace, TraceStep } from '../trace.js'
import { firstCalledNodes } from './barriers.js'
import { explanationLines, reasonsOf } from './explanation.js'
import { footerLines, summaryFooterLines } from './footer.js'
import { startLines, variantName } from './header.js'
import { type Lane, lanesOf } from './lanes.js'
import { type LaneLayout, laneLayoutOf } from './layout.js'
import { legendLines } from './legend.js'
import { listLines } from './list.js'
import { type Pen, penFor } from './pen.js'
import { gutterWidth, headingLines, rowLines, type TextPicture, WORDS_GAP } from './picture.js'
import { rowsOf, type StepRow } from './rows.js'
import { type Scene, sceneOf } from './scene.js'
import { type StepSketch, stepSketchOf } from './sketch.js'
import { Stage } from './stage.js'
import { transcriptLegend, transcriptLines } from './transcript.js'
import { codeNotes } from './words/code.js'
import { WidthLimit } from './words/width-limit.js'

/** Narrow lanes are chosen if the diagram then takes less than this share of the lines. Long traces are drawn only once. */
const NARROW_GAIN = 0.9
const COMPARED_ROWS_MAX = 100

export interface RenderOptions {
  /** Maximum line width in columns. Values below 40 count as 40. */
  readonly width: number
  readonly ascii: boolean
  readonly color: boolean
  /** Summarise each step and the footer. `hint` tells the reader how to get the full text. Default: the full text. */
  readonly summary?: { readonly hint: string } | undefined
}

/** For text that no terminal shows. */
export const PLAIN_RENDERING: RenderOptions = { width: 100, ascii: false, color: false }

export const WIDTH_MIN = 40

/** Renders the trace as a diagram, or as a list of steps if the lanes do not fit. Ends with a newline. */
export function renderProtocolTrace(trace: Trace, options: RenderOptions, notes: readonly Note[] = []): string {
  const width = Math.max(WIDTH_MIN, options.width)
  const pen = penFor(options)
  const scene = sceneOf(trace)
  const { summary } = options
  return addFrame(scene, renderSteps(scene, trace.steps, width, pen, summary !== undefined), width, pen, notes, summary)
}

export interface RenderedSteps {
  readonly legend: readonly string[]
  readonly body: readonly string[]
  /** Names of the idle lanes. */
  readonly folded: readonly string[]
  readonly limit: WidthLimit
}

/** Renders a prefix of the trace's steps as a diagram or a list. */
export function renderSteps(
  scene: Scene,
  steps: readonly TraceStep[],
  width: number,
  pen: Pen,
  isSummary = false,
): RenderedSteps {
  if (scene.trace.servers !== undefined) {
    const limit = valueWidthLimit(width)
    const body = transcriptLines(scene, steps, width, limit, pen)
    return { legend: transcriptLegend(scene, width, pen), body, folded: [], limit }
  }
  const { lanes, folded } = lanesOf(scene.trace, { foldsPendingMessages: true })
  const rows = rowsOf(steps, scene.trace.lasso).map(
    (row): Drawn => ({ row, sketch: stepSketchOf(scene, row.step, pen) }),
  )
  const lanesWidth = width - gutterWidth(scene) - WORDS_GAP - wordsWidthMin(width)
  const sketches = rows.map(({ sketch }) => sketch)
  const draw = (fitsPayloads: boolean): RenderedSteps | undefined => {
    const layout = lanes.length === 0 ? null : laneLayoutOf(lanes, sketches, lanesWidth, pen, fitsPayloads)
    if (layout === null) return undefined
    const limit = valueWidthLimit(width - gutterWidth(scene) - layout.width - WORDS_GAP)
    const body = picture(scene, lanes, layout, rows, width, limit, pen, isSummary)
    return { legend: legendLines(scene, lanes, layout.names, body, width, pen), body, folded, limit }
  }
  const wide = draw(true)
  if (wide === undefined) return renderAsList(scene, steps, width, pen, isSummary)
  // A payload that does not fit on its arrow is in the text too, where wide lanes leave it little room.
  const narrow = rows.length <= COMPARED_ROWS_MAX ? draw(false) : undefined
  return narrow !== undefined && narrow.body.length < wide.body.length * NARROW_GAIN ? narrow : wide
}

/** Renders the trace as a list of events and their effects. Ends with a newline. */
export function renderStepList(trace: Trace, options: RenderOptions): string {
  const width = Math.max(WIDTH_MIN, options.width)
  const [scene, pen] = [sceneOf(trace), penFor(options)]
  return addFrame(scene, renderAsList(scene, trace.steps, width, pen), width, pen)
}

/** Lists the steps of a run that violates no property of its suite, without a heading or a mark. */
export function stepListLines(trace: Trace, options: RenderOptions, isSummary: boolean): readonly string[] {
  const scene = sceneOf({ ...trace, verdict: 'holds', why: [] })
  const { body } = renderAsList(scene, trace.steps, Math.max(WIDTH_MIN, options.width), penFor(options), isSummary)
  // The last line says that the property holds.
  return body.slice(0, -1)
}

function renderAsList(
  scene: Scene,
  steps: readonly TraceStep[],
  width: number,
  pen: Pen,
  isSummary = false,
): RenderedSteps {
  const limit = new WidthLimit(width)
  return { legend: [], body: listLines(scene, steps, width, limit, pen, isSummary), folded: [], limit }
}

/** Columns reserved for the descriptions. The lanes get the rest. */
function wordsWidthMin(width: number): number {
  return Math.max(24, Math.round(width * 0.36))
}

function valueWidthLimit(wordsWidth: number): WidthLimit {
  return new WidthLimit(Math.max(40, Math.min(64, wordsWidth - 4)))
}

interface Drawn {
  readonly row: StepRow
  readonly sketch: StepSketch
}

function picture(
  scene: Scene,
  lanes: readonly Lane[],
  layout: LaneLayout,
  rows: readonly Drawn[],
  width: number,
  limit: WidthLimit,
  pen: Pen,
  isSummary: boolean,
): string[] {
  const stage = new Stage(lanes, layout, firstCalledNodes(scene.trace), pen)
  const wordsWidth = width - gutterWidth(scene) - layout.width - WORDS_GAP
  const view: TextPicture = { scene, stage, layout, wordsWidth, limit, pen, isSummary }
  return [...headingLines(view), ...rows.flatMap(({ row, sketch }) => rowLines(view, row, sketch))]
}

function addFrame(
  scene: Scene,
  { legend, body, folded, limit }: RenderedSteps,
  width: number,
  pen: Pen,
  notes: readonly Note[] = [],
  summary?: RenderOptions['summary'],
): string {
  const { trace } = scene
  const rule = pen.paint(pen.glyphs.rule.repeat(width), 'dim')
  const lines = [
    ...explanationLines(
      { ...trace, ...explanationFields(reasonsOf(trace)), target: variantName(trace) },
      [...notes, ...codeNotes(trace.code)],
      width,
      pen,
    ),
    ...startLines(trace, width, limit, pen, summary !== undefined),
    ...legend,
    ...(body.length === 0 ? [] : [rule, ...body]),
    rule,
    ...(summary === undefined
      ? footerLines(scene, folded, width, limit, pen)
      : summaryFooterLines(scene, summary.hint, width, limit, pen)),
  ]
  return joinedLines(lines)
}

/** Joins lines, trimming trailing spaces and ending each with a newline. */
export const joinedLines = (lines: readonly string[]): string => lines.map((line) => `${line.trimEnd()}\n`).join('')
