/** Renders a counterexample for the terminal: the violation, its steps from top to bottom, and what to change. */
import type { Note } from '../notes.js'
import type { Trace, TraceStep } from '../trace.js'
import { diagramLines } from './diagram.js'
import { reasonsOf } from './explanation.js'
import { footerEntries } from './footer.js'
import { framedLines, type SummaryOptions } from './frame.js'
import { startEntry, variantName } from './header.js'
import { type Pen, penFor } from './pen.js'
import { type Scene, sceneOf } from './scene.js'
import { StepDescriber } from './step-describer.js'
import { transcriptLines } from './transcript.js'
import { codeNotes } from './words/code.js'
import { WidthLimit } from './words/width-limit.js'

export interface RenderOptions {
  /** Maximum line width in columns. Values below 40 count as 40. */
  readonly width: number
  readonly ascii: boolean
  readonly color: boolean
  /** Leave out sends, timers, observers and statistics. Default: the full text. */
  readonly summary?: SummaryOptions | undefined
}

/** For text that no terminal shows. */
export const PLAIN_RENDERING: RenderOptions = { width: 100, ascii: false, color: false }

export const WIDTH_MIN = 40

/** The text ends with a newline. */
export function renderProtocolTrace(trace: Trace, options: RenderOptions, given: readonly Note[] = []): string {
  const width = Math.max(WIDTH_MIN, options.width)
  const pen = penFor(options)
  const notes = [...codeNotes(trace.code), ...given]
  const scene = sceneOf(trace, notes)
  const isSummary = options.summary !== undefined
  const { body, limit } = renderSteps(scene, trace.steps, width, pen, isSummary)
  const above = [startEntry(trace, limit, isSummary)]
  const below = footerEntries(scene, limit, options.summary?.hint)
  const about = { target: variantName(trace), reasons: reasonsOf(trace), notes }
  return joinedLines(framedLines({ ...trace, ...about, above, body, below, summary: options.summary }, width, pen))
}

export interface RenderedSteps {
  readonly body: readonly string[]
  readonly limit: WidthLimit
}

/** Room for a label before a value that should fit on one line. */
const LABEL_WIDTH = 12

/** Renders a prefix of the trace's steps. */
export function renderSteps(
  scene: Scene,
  steps: readonly TraceStep[],
  width: number,
  pen: Pen,
  isSummary = false,
): RenderedSteps {
  const limit = new WidthLimit(width - LABEL_WIDTH)
  const layOut = scene.trace.servers === undefined ? diagramLines : transcriptLines
  return { body: layOut(new StepDescriber(scene, limit, isSummary), steps, width, pen), limit }
}

/** Draws the steps of a run that violates no property of its suite, without a heading or a mark. */
export function stepListLines(trace: Trace, options: RenderOptions, isSummary: boolean): readonly string[] {
  const scene = sceneOf({ ...trace, verdict: 'holds', why: [] })
  const { body } = renderSteps(scene, trace.steps, Math.max(WIDTH_MIN, options.width), penFor(options), isSummary)
  // The last line says that the property holds.
  return body.slice(0, -1)
}

/** Joins lines, trimming trailing spaces and ending each with a newline. */
export const joinedLines = (lines: readonly string[]): string => lines.map((line) => `${line.trimEnd()}\n`).join('')
