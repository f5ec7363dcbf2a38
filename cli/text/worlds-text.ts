/** Reports a generated world, or a configuration with raised bounds, that has not passed. */
import type { CheckContext, TargetOutcome } from '../../runner/check/index.js'
import { failedWorldText, unknownWorldTexts, worldCommand, worldLimitLines } from '../../runner/check/wording/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import { savedLines } from './check-text.js'
import { counterexamplesText, runsToDraw } from './counterexample-text.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

/** Says which world it was, how to repeat it, and how to rule it out. */
export function failedWorldLines(outcome: TargetOutcome, style: Style): string[] {
  const paragraph = (text: string): string[] => wrapped(escapeInvisible(text), style, 0)
  return [
    ...paragraph(failedWorldText(outcome)),
    ...unknownWorldTexts(outcome).flatMap(paragraph),
    ...savedLines(outcome),
    `To check it there: ${worldCommand(outcome)}`,
    ...worldLimitLines(outcome).map(escapeInvisible),
  ]
}

/** For failures that the report has not drawn yet. The first gets a diagram. */
export function failedWorldsSection(found: readonly TargetOutcome[], context: CheckContext, style: Style): string {
  const detailsOf = (outcome: TargetOutcome): string =>
    outcome.counterexamples.size > 0
      ? counterexamplesText(runsToDraw(outcome), outcome, context.files.get(outcome), style)
      : `${(outcome.error?.message ?? '').split('\n').map(escapeInvisible).join('\n')}\n`
  return found
    .map((outcome, i) => `${i === 0 ? `${detailsOf(outcome)}\n` : ''}${failedWorldLines(outcome, style).join('\n')}\n`)
    .join('\n')
}
