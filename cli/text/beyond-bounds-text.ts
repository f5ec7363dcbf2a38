/** Draws a violation beyond the declared bounds. */
import type { BeyondBounds, CheckContext } from '../../runner/check/index.js'
import { beyondBoundsCommand, beyondBoundsText } from '../../runner/check/wording/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import { counterexamplesText, runsToDraw } from './counterexample-text.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

/** The first gets a diagram, and each of the others its sentence and its command. */
export function beyondBoundsSection(found: readonly BeyondBounds[], context: CheckContext, style: Style): string {
  const textOf = (each: BeyondBounds, i: number): string => {
    const { outcome } = each
    const heading = wrapped(escapeInvisible(`Beyond the declared bounds: ${beyondBoundsText(each)}.`), style, 0)
    const details = (): string =>
      each.error === undefined
        ? counterexamplesText(runsToDraw(outcome), outcome, context.files.get(outcome), style)
        : `${each.error.split('\n').map(escapeInvisible).join('\n')}\n`
    const diagram = i === 0 ? `\n${details()}` : ''
    return `${heading.join('\n')}\n${diagram}To check it there: ${beyondBoundsCommand(each, context.seed)}\n`
  }
  return found.map(textOf).join('')
}
