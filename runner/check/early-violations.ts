/**
 * Selects the violations that are reported while their target is still being checked, so that the user can read a
 * counterexample without waiting for the remaining searches. It also has the types by which the runner hands them to a
 * report, and by which the report asks for the details that it will show.
 */

import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import type { Target } from '../loading/targets.js'
import { breaksContract, type Goal } from './goal.js'
import type { TargetOutcome } from './target-outcome.js'

/** The violations of a target so far. */
export interface ViolationsSoFar
  extends Pick<
    TargetOutcome,
    'target' | 'properties' | 'counterexamples' | 'saved' | 'advice' | 'assumptionAdvice' | 'code'
  > {
  /** Other violations by the same runs are still being shrunk, and follow in the next report. */
  readonly isPartial?: boolean
  /** Their remedies are still being rechecked. The next report has the same violations, with the advice. */
  readonly awaitsAdvice?: boolean
}

/** Which violations get the details that cost further jobs. */
export interface ViolationDetails {
  /** Whether its remedies are rechecked. */
  readonly hasAdvice: (property: PropertyVerdict) => boolean
  /** Whether the steps of its trace get the source code that they executed. */
  readonly hasCode: (property: PropertyVerdict) => boolean
}

/** Called before each report of a target's violations, and before its outcome. */
export type DetailSelector = (violations: ViolationsSoFar) => ViolationDetails

/** The details for a report that draws only the counterexample of this property, if any. */
export function detailsForDiagram(drawn: string | undefined): ViolationDetails {
  const isDrawn = ({ name }: PropertyVerdict): boolean => name === drawn
  return { hasAdvice: isDrawn, hasCode: isDrawn }
}

export type ViolationListener = (violations: ViolationsSoFar) => Promise<void>

/**
 * Selects the violations that can be printed at once, because nothing that is found later would come before them in the
 * report. Those are the unexpected ones or, once a planted bug is caught, all of them. An expected violation waits,
 * because an unexpected one would take its place. So does that of a lemma, until the contract is broken too.
 */
export function urgentViolations(
  { caughtBy }: Target,
  goal: Goal,
  properties: readonly PropertyVerdict[],
): PropertyVerdict[] {
  const violated = properties.filter((each) => each.verdict === 'invalid' && !isReachability(each))
  if (caughtBy === null) return breaksContract(violated) ? violated.filter(({ expected }) => expected === 'holds') : []
  const isShown = !goal.isSurvey && goal.drawsExpected && violated.some(({ name }) => name === caughtBy)
  return isShown ? violated : []
}
