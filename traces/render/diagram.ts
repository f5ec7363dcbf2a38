/** Lays out the steps of a protocol: a number, narrow lanes, and the step in words. */
import type { TraceStep } from '../trace.js'
import { Gutter } from './gutter.js'
import { LaneDrawing } from './lane-drawing.js'
import { placeLanes } from './lane-layout.js'
import type { Pen } from './pen.js'
import type { StepRow } from './rows.js'
import { CONTINUATION_INDENT, EFFECT_INDENT, type StepDescriber } from './step-describer.js'
import { wrapPhrases } from './wrap.js'

/** `steps` is a prefix of the trace. */
export function diagramLines(describer: StepDescriber, steps: readonly TraceStep[], width: number, pen: Pen): string[] {
  if (steps.length === 0) return []
  const { scene } = describer
  const gutter = new Gutter(scene, width, pen)
  const lanes = new LaneDrawing(scene.trace, placeLanes(scene.trace, width - gutter.width, pen), pen)
  const textWidth = width - gutter.width - lanes.width
  const linesOf = (row: StepRow): string[] => {
    const hasSeveralNodes = (row.silentNodes?.length ?? 1) > 1
    const lines = describer.describe(row, textWidth).flatMap(({ phrases, response }, index) => {
      const margin = ' '.repeat(index === 0 ? 0 : EFFECT_INDENT)
      const options = { indent: CONTINUATION_INDENT - margin.length, apart: 1 }
      return wrapPhrases(phrases, textWidth - margin.length, pen, options).map(({ printed }, i) => {
        if (i === 0 && index === 0 && !hasSeveralNodes) return lanes.event(row.step, response) + printed
        return (i === 0 && response ? lanes.response(row.step, response) : lanes.idle()) + margin + printed
      })
    })
    return gutter.number(row, lines)
  }
  const rows = describer.withRoundsFolded(describer.rowsOf(steps)).flatMap((row) => {
    if (!('hidden' in row)) return linesOf(row)
    for (const { step } of row.hidden) lanes.skip(step)
    return wrapPhrases([row.text], textWidth, pen).map(({ printed }) => gutter.blank + lanes.idle() + printed)
  })
  return lanes.width === 0 ? rows : [gutter.blank + lanes.heading(), ...rows]
}
