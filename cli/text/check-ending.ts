/** Collects what a check that fails by one property may say after the counterexample. */
import { type CheckContext, commandWithoutBail, isPassCutShort, type TargetOutcome } from '../../runner/check/index.js'
import { failedWorldText, worldCommand, worldLimitLines } from '../../runner/check/wording/index.js'
import { expectedFlagNotes, type RunSummary } from '../../runner/summary/index.js'
import { escapeInvisible } from '../../traces/render/index.js'
import { changeLines } from './change-text.js'
import { resultLines, savedLines } from './check-text.js'
import type { CounterexamplePrinter } from './counterexample-text.js'
import { extentLines } from './extent-text.js'
import { openLemmaLines } from './open-lemmas.js'
import { hasNoPass, targetExtent } from './scope-text.js'
import { type Ending, hasUnfinished } from './sole-failure.js'
import type { Style } from './style.js'
import { briefClosingText } from './summary-text.js'
import { warningsText } from './warnings-text.js'
import { fitToWidth, linesText } from './wrap.js'

export function checkEnding(
  outcomes: readonly TargetOutcome[],
  summary: RunSummary,
  { drawn, linesAfterDiagram }: CounterexamplePrinter,
  context: CheckContext,
  style: Style,
): Ending {
  const savedText = (stillFails: boolean): string => {
    const lines = outcomes.flatMap(({ saved = [] }) =>
      savedLines({ saved: saved.filter(({ status }) => (status === 'fails') === stillFails) }),
    )
    return fitToWidth(linesText(lines), style)
  }
  // The sentence about a world says all that the usual title does, and what the failure needed.
  const world = outcomes.find((each) => each.world !== undefined)
  const title = world && `Failed: ${failedWorldText(world)}`
  const worldLines = world
    ? [`To check it there: ${worldCommand(world)}`, ...worldLimitLines(world).map(escapeInvisible)]
    : []
  return {
    linesSoFar: linesAfterDiagram,
    passes: outcomes.length === 1 ? passesText(outcomes[0]!, drawn!, context, style) : '',
    remarks: savedText(true),
    warnings: savedText(false) + warningsText(outcomes, style),
    others: world ? undefined : othersOf(outcomes, drawn!),
    isCutShort: outcomes.some(
      (each) => hasUnfinished(each) || each.properties.some((property) => isPassCutShort(each, property)),
    ),
    conclude: (notes) =>
      briefClosingText(summary, style, [...expectedFlagNotes(summary), ...notes], title) +
      linesText([...worldLines.map((line) => `  ${line}`), ...bailedLemmaLines(outcomes, summary, context)]),
  }
}

/** Empty unless `--bail` has ended the check at a violated lemma. */
export function bailedLemmaLines(
  outcomes: readonly TargetOutcome[],
  summary: RunSummary,
  context: CheckContext,
): string[] {
  const failed = outcomes.find((_, i) => summary.targets[i]!.violated.length > 0)
  if (failed === undefined || context.goal?.stopsAt !== 'violation') return []
  return openLemmaLines(outcomes, summary, () => commandWithoutBail(failed.target, context))
}

function passesText(outcome: TargetOutcome, drawn: string, context: CheckContext, style: Style): string {
  if (hasNoPass(outcome)) return ''
  const others = outcome.properties.filter(({ name }) => name !== drawn)
  const lines = [
    ...resultLines(outcome, others, style),
    ...changeLines([outcome], style),
    ...extentLines(targetExtent(outcome, context, style, false), style),
  ]
  return fitToWidth(linesText(lines), style)
}

function othersOf(outcomes: readonly TargetOutcome[], drawn: string): string | undefined {
  if (outcomes.filter(({ target }) => target.caughtBy === null).length > 1) return 'configurations'
  if (outcomes[0]!.properties.some(({ name }) => name !== drawn)) return 'properties'
  return outcomes.length > 1 ? 'variants' : undefined
}
