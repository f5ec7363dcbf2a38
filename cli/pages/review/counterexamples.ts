/** The counterexamples of a review page, drawn as in the terminal: one for each violated property of a suite. */

import { counterexampleNotes } from '../../../runner/check/counterexamples/index.js'
import type { CheckContext, TargetOutcome } from '../../../runner/check/index.js'
import { findTitle, renderTrace } from '../../../traces/index.js'
import { PLAIN_RENDERING } from '../../../traces/render/index.js'
import { groupBySchedule, replayHint, type SharedRun } from '../../text/counterexample-text.js'
import { scriptRuns } from '../../text/script-text.js'
import { scopeNotes, shownTrace } from '../page-data.js'
import { codeBlock, heading } from './markdown.js'
import { configLabel } from './verdicts.js'

interface ShownRun extends SharedRun {
  readonly outcome: TargetOutcome
  readonly isExpected: boolean
  readonly isLemma: boolean
}

function runsOf(outcome: TargetOutcome): ShownRun[] {
  const isUnexpected = (name: string): boolean =>
    outcome.properties.some((each) => each.name === name && each.expected === 'holds')
  const scripts = scriptRuns(outcome).map((trace) => ({ names: [trace.property.name], trace }))
  return [...groupBySchedule(outcome.counterexamples, isUnexpected), ...scripts].map((run) => ({
    ...run,
    outcome,
    isExpected: !isUnexpected(run.names[0]!),
    isLemma: run.names.every((name) => outcome.properties.some((each) => each.name === name && each.lemma)),
  }))
}

/** Unexpected violations come first, those of the contract before those of lemmas, and shorter runs before longer ones. */
export function counterexampleBlocks(
  outcomes: readonly TargetOutcome[],
  { files }: CheckContext,
  hasSource: boolean,
): string[] {
  const runs = outcomes
    .flatMap(runsOf)
    .sort(
      (a, b) =>
        Number(a.isExpected) - Number(b.isExpected) ||
        Number(a.isLemma) - Number(b.isLemma) ||
        a.trace.steps.length - b.trace.steps.length,
    )
  const shown = new Set<string>()
  return runs.flatMap(({ names, trace, outcome, isExpected }) => {
    if (names.every((name) => shown.has(name))) return []
    for (const name of names) shown.add(name)
    const name = names[0]!
    const notes = [...scopeNotes(outcome), ...counterexampleNotes(outcome, trace, outcome.advice?.get(name))]
    const code = hasSource ? outcome.code?.get(name) : undefined
    const diagram = codeBlock('text', renderTrace({ ...shownTrace(trace, hasSource), code }, PLAIN_RENDERING, notes))
    const other = outcome.blame?.property === name ? outcome.blame.otherTrace : undefined
    const replay = replayHint(names, files.get(outcome))
    const titles = names.map((each) => findTitle(outcome.properties, each))
    return [
      heading(4, `${isExpected ? 'Expected: ' : ''}${titles.join('; ')}, in ${configLabel(outcome)}`),
      ...(isExpected ? ['<details><summary>The run</summary>', diagram, '</details>'] : [diagram]),
      replay === undefined ? '' : codeBlock('sh', replay),
      ...(other === undefined
        ? []
        : ['The other run that fails:', codeBlock('text', renderTrace(shownTrace(other, hasSource), PLAIN_RENDERING))]),
    ]
  })
}
