/** What a run shows about its property. The absence of a violation is a pass only if the property was judged. */
import { isJudgedOnAnyRun } from '../property.js'
import type { Report } from './report.js'

export const OUTCOME_MARKS = { violated: '✗', holds: '✓', unknown: '?' } as const

/**
 * Whether steps that do not violate the property are known to satisfy it. A run without steps has put it to no test,
 * unless the initial state is the goal.
 */
export const isSatisfied = ({ property, isJudged, isWitness, steps }: Report): boolean =>
  (steps.length > 0 || isWitness === true) && (isJudged ?? isWitness ?? isJudgedOnAnyRun(property))
