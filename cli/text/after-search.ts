/** What a report of `exhaust` says of the times and random values that its search left out. */

import { laterStatesText } from '../../runner/check/deadlines/index.js'
import { clockSteps, type NextStep, otherStreamsText } from '../../runner/check/wording/index.js'
import { type ExhaustOutcome, searchProofLimits } from '../../runner/exhaust/index.js'

/** The work that followed the search, as phrases for the line `Checked`. */
export const furtherWorkPhrases = (outcome: ExhaustOutcome): string[] => [
  ...laterStatesText(outcome.laterSearches),
  ...otherStreamsText(outcome),
]

export const clockStepsAfter = (outcome: ExhaustOutcome): NextStep[] => clockSteps([searchProofLimits(outcome)])
