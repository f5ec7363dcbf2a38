/** Summarises the outcomes of a check. */
import { type RunSummary, summarise } from '../summary/index.js'
import { isCutByBail } from './bail.js'
import { type CheckContext, countsTowardsVerdict } from './report-context.js'
import type { TargetOutcome } from './target-outcome.js'
import { beyondBoundsText } from './wording/beyond-bounds-text.js'

export function summariseCheck(
  outcomes: readonly TargetOutcome[],
  context: Pick<CheckContext, 'groups' | 'checkFiles' | 'isByExpectation'>,
  isOverview: boolean,
): RunSummary {
  const results = outcomes.map((outcome) => ({
    ...outcome,
    isExemptFromVerdict: !isOverview && !countsTowardsVerdict(outcome.target, context),
    isCutByBail: isCutByBail(outcome),
    failsBeyondBounds: outcome.beyondBounds && [beyondBoundsText(outcome.beyondBounds)],
  }))
  return summarise(results, context.isByExpectation ? 'expectation' : 'verdict', context.checkFiles)
}
