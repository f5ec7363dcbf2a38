/** Renders a machine trace as text: the initial state in full, then the changes made by each action. */

import { codeLineText, type TraceCode } from '../code.js'
import { sentencesOf } from '../explanation/index.js'
import type { Note } from '../notes.js'
import { briefOrigin } from '../render/footer.js'
import { framedLines } from '../render/frame.js'
import { Gutter } from '../render/gutter.js'
import { lengthWords, minimalityWords, originWords } from '../render/header.js'
import { type Pen, penFor } from '../render/pen.js'
import { joinedLines, type RenderOptions, WIDTH_MIN } from '../render/render.js'
import { type Scene, sceneOf, stepsInNotes } from '../render/scene.js'
import { widthOf } from '../render/text.js'
import { WidthLimit } from '../render/words/width-limit.js'
import { phrase, wrapPhrases } from '../render/wrap.js'
import { actionWords } from './action-words.js'
import { traceOfMachine } from './convert.js'
import type { MachineTraceFile, MachineTraceStep } from './machine-trace.js'
import { movesBetween } from './positions.js'
import { foldMachineRounds } from './rounds.js'
import { stepChanges } from './state-changes.js'

/** Describes a lasso: `after which nothing changes`, or `of which the last 2 repeat forever`. */
export const describeMachineLasso = (start: number, steps: number): string =>
  start === steps ? 'after which nothing changes' : `of which the last ${steps - start} repeat forever`

export function originPhrases(
  { origin, steps: states, minimality, searched, lasso, verdict }: MachineTraceFile,
  hasFoundLabel = false,
): string[] {
  const steps = { length: states.length - 1 }
  if (origin !== undefined) {
    const small = minimalityWords({ minimality, searched: { ...searched, among: 'all' } })
    return [
      originWords({ origin }, hasFoundLabel),
      lengthWords({ steps, origin }),
      ...(verdict === undefined && !origin.isFromTest ? [small] : []),
    ]
  }
  const minimal = minimality === 'unshrunk' ? 'not shortest (found depth first)' : minimalityWords({ minimality })
  const exhaustive = { seed: null, run: null, steps: steps.length }
  return [
    originWords({ origin: exhaustive }, hasFoundLabel),
    lengthWords({ steps, origin: exhaustive }),
    lasso === undefined ? minimal : describeMachineLasso(lasso.start, steps.length),
  ]
}

/** Renders a machine's trace for the terminal. The text ends with a newline. */
export function renderMachineTrace(
  file: MachineTraceFile,
  options: RenderOptions,
  notes: readonly Note[] = [],
  code?: TraceCode,
): string {
  const pen = penFor(options)
  const width = Math.max(WIDTH_MIN, options.width)
  const trace = { ...traceOfMachine(file), code }
  const isSummary = options.summary !== undefined
  const items = isSummary
    ? briefOrigin(trace, new WidthLimit(width))
    : originPhrases(file, true).map((text) => phrase(text))
  const scene = { ...sceneOf(trace), noted: stepsInNotes(notes) }
  const body = [...machineStepLines(scene, file.steps, width, pen, isSummary), ...stuckLines(scene, file, width, pen)]
  const about = { target: file.machine, reasons: sentencesOf(file), notes }
  const below = [{ label: 'Found', items }]
  return joinedLines(framedLines({ ...file, ...about, above: [], body, below, summary: options.summary }, width, pen))
}

/** The rows leave out where the processes are, which is what tells a deadlock from a run in which all are done. */
function stuckLines(scene: Scene, { steps, lasso }: MachineTraceFile, width: number, pen: Pen): string[] {
  if (lasso?.start !== steps.length - 1) return []
  const gutter = new Gutter(scene, width, pen)
  const positions = movesBetween(undefined, steps.at(-1)!.state).map((text) => phrase(text))
  return wrapPhrases(positions, width - gutter.width, pen, { apart: 1 }).map(({ printed }) => gutter.blank + printed)
}

/** Maximum share of the line for the column of actions. A longer action has its changes below it. */
const ACTION_SHARE = 0.35

/** `states` is a prefix of the machine's states. */
export function machineStepLines(
  scene: Scene,
  states: readonly MachineTraceStep[],
  width: number,
  pen: Pen,
  isSummary = false,
): string[] {
  const gutter = new Gutter(scene, width, pen)
  const textWidth = width - gutter.width
  const actions = states.map(({ action }) => pen.clean(actionWords(action ?? 'start')))
  const fits = (action: string): boolean => widthOf(action) <= textWidth * ACTION_SHARE
  const column = actions.filter(fits).reduce((widest, action) => Math.max(widest, widthOf(action)), 0) + 2
  const linesOf = (i: number): string[] => {
    const { state, details = [] } = states[i]!
    const changes = stepChanges(states[i - 1]?.state, state)
    const location = scene.trace.code?.steps[i - 1]?.location
    const asides = [
      ...(changes.length === 0 ? ['nothing changes'] : []),
      ...details,
      ...(location ? [codeLineText(location)] : []),
    ]
    const phrases = [...changes.map((text) => phrase(text)), ...asides.map((text) => phrase(text, 'dim'))]
    const effects = wrapPhrases(phrases, textWidth - column, pen, { apart: 1 }).map(
      ({ printed }) => ' '.repeat(column) + printed,
    )
    const action = actions[i]!
    const lines = fits(action)
      ? effects.with(0, pen.paint(action, 'message') + effects[0]!.slice(widthOf(action)))
      : [...wrapPhrases([phrase(action, 'message')], textWidth, pen).map(({ printed }) => printed), ...effects]
    return gutter.number({ first: i, last: i }, lines)
  }
  if (!isSummary) return states.flatMap((_, i) => linesOf(i))
  return foldMachineRounds(scene, states).flatMap((row) =>
    'hidden' in row
      ? wrapPhrases([row.text], textWidth, pen).map(({ printed }) => gutter.blank + printed)
      : linesOf(row.first),
  )
}
