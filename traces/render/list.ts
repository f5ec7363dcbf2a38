/** Renders steps as a list, for terminals too narrow for lanes and for pasting into a message. */
import type { TraceStep } from '../trace.js'
import { describeCycleStart, endWords, isViolation } from './lasso.js'
import type { Pen } from './pen.js'
import { rowNumber, rowsOf, type StepRow } from './rows.js'
import { isCited, type Scene } from './scene.js'
import { summaryPhrases } from './summary.js'
import { codePhrases } from './words/code.js'
import { payloadLimitOf, rowPhrases } from './words/event.js'
import { responsePhrases } from './words/operation.js'
import { detailPhrases, fullEffectPhrases, isIdle, notePhrases } from './words/step.js'
import type { WidthLimit } from './words/width-limit.js'
import { type Phrase, phrase, wrapPhrases } from './wrap.js'

/**
 * Renders each step as its event, its effects, and one line per completed operation. `steps` is a prefix of the trace.
 */
export function listLines(
  scene: Scene,
  steps: readonly TraceStep[],
  width: number,
  given: WidthLimit,
  pen: Pen,
  isSummary: boolean,
): string[] {
  const digits = Math.max(2, String(scene.trace.steps.length).length)
  const gutter = digits + 3
  const limit = given.within(Math.max(24, Math.min(60, width - gutter - 10)))
  // The event takes the first line of a summary.
  const heightOf = (phrases: readonly Phrase[]) =>
    1 + wrapPhrases(phrases, width - gutter - 4, pen, { indent: 2 }).length
  return rowsOf(steps, scene.trace.lasso).flatMap((row) => {
    const [event, ...consequences] = paragraphs(scene, row, width - gutter - 6, limit, isSummary ? heightOf : undefined)
    const repeats = describeCycleStart(scene.trace, row)
    const mark =
      repeats === undefined
        ? []
        : wrapPhrases([repeats], width - gutter, pen).map(
            ({ printed }) => `${pen.paint(pen.glyphs.self, 'bad')}${' '.repeat(gutter - 1)}${printed}`,
          )
    const lines = [
      ...wrapPhrases(event ?? [], width - gutter, pen, { indent: 2 }).map(({ printed }) => printed),
      ...consequences
        .flatMap((phrases) => wrapPhrases(phrases, width - gutter - 4, pen, { indent: 2 }))
        .map(({ printed }) => `    ${printed}`),
    ]
    return [
      ...mark,
      ...lines.map((line, i) => (i === 0 ? rowLabel(scene, row, digits, pen) : ' '.repeat(gutter)) + line),
    ]
  })
}

/** With `heightOf`, the effects are summarised. */
function paragraphs(
  scene: Scene,
  row: StepRow,
  width: number,
  limit: WidthLimit,
  heightOf?: (phrases: readonly Phrase[]) => number,
): (readonly Phrase[])[] {
  const { step } = row
  const named = 'node' in step.event && step.event.type !== 'invoke' ? step.event.node : undefined
  const effects =
    heightOf === undefined
      ? fullEffectPhrases(scene, step, limit, named)
      : summaryPhrases(scene, step, limit, named, heightOf)
  const answers = responsePhrases(scene, step, limit)
  const { location, condition } = codePhrases(scene, row, width)
  return [
    [...rowPhrases(scene, row, payloadLimitOf(scene, step, limit)), ...notePhrases(scene, step)],
    [...(isIdle(step, effects.length + answers.length) ? [phrase('changes nothing', 'dim')] : effects), ...location],
    condition,
    ...[...detailPhrases(step), ...answers].map((each) => [each]),
    row.last === scene.trace.steps.length ? [endWords(scene.trace)] : [],
  ].filter(({ length }) => length > 0)
}

export function rowLabel(scene: Scene, row: StepRow, digits: number, pen: Pen): string {
  const number = pen.clean(rowNumber(row, digits)).padStart(digits)
  if (row.last === scene.trace.steps.length && isViolation(scene.trace))
    return `${pen.paint(`${pen.glyphs.violated} ${number}`, 'bad')} `
  return isCited(scene, row) ? `${pen.paint(`${pen.glyphs.cited} ${number}`, 'strong')} ` : `  ${number} `
}
