/**
 * What a check is after: when its work may stop, and which counterexamples its report shows. The limits in
 * `sampling-plan.ts` say only how much work there may be.
 *
 * A violation is "first" by the order of the rounds, the targets and their runs, and not by time. So a check stops at
 * the same point for any number of workers.
 */
import type { PropertyVerdict } from '../../explore/index.js'
import { isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { expected, type Target } from '../loading/targets.js'

/**
 * Whether a property that should hold is violated. A script does not count: it is `invalid` if no run can follow it,
 * which is no reason to stop looking for violations of the other properties.
 */
export const hasUnexpectedViolation = (properties: readonly PropertyVerdict[]): boolean =>
  properties.some((each) => each.verdict === 'invalid' && each.expected === 'holds' && !isScript(each))

/** Whether a property other than a lemma is unexpectedly violated. After a lemma, the user still needs to know whether the contract holds. */
export const breaksContract = (properties: readonly PropertyVerdict[]): boolean =>
  hasUnexpectedViolation(properties.filter(({ lemma }) => !lemma))

export interface Goal {
  /**
   * - `violation`: any unexpected violation ends the whole check (`--bail`).
   * - `broken-contract`: one of the contract ends its suite, because the user will change the model next.
   * - `limits`: it ends only the deeper searches, since flags have asked for work, or each property is a test of its own.
   */
  readonly stopsAt: 'violation' | 'broken-contract' | 'limits'
  /** Set if a violated lemma ends a search as a violation of the contract does, because the contract is searched by other means. */
  readonly isLemmaDecisive?: boolean
  /** Set if a flag gave the number of runs. They are then made even after a proof, or once a planted bug is caught. */
  readonly makesAllRuns: boolean
  /** Set if the report gives a planted bug one line, so that it needs no work besides being caught. */
  readonly isSurvey: boolean
  /** Whether the report draws expected violations. If not, they are neither shrunk nor explained. */
  readonly drawsExpected: boolean
}

/**
 * The names of the properties whose violation decides the check of the target. Every search is given them, ends at the first that is
 * violated, and goes on past any other. A lemma often describes the very thing that the user meant to change, so a search that ended
 * at one would hide the bug.
 */
export function decisiveAmong({ isLemmaDecisive }: Goal, target: Target, properties = target.properties): string[] {
  const isDecisive = (each: AnyProperty): boolean =>
    target.caughtBy === null
      ? expected(target, each) === 'holds' && !isReachability(each) && (!each.lemma || isLemmaDecisive === true)
      : each.name === target.caughtBy
  return properties.filter(isDecisive).map(({ name }) => name)
}

export const endsCheck = ({ stopsAt }: Goal, properties: readonly PropertyVerdict[]): boolean =>
  stopsAt === 'violation' && hasUnexpectedViolation(properties)

/** A planted bug ends nothing, because it is meant to violate a property. */
export const endsSuite = ({ stopsAt }: Goal, { caughtBy }: Target, properties: readonly PropertyVerdict[]): boolean =>
  stopsAt === 'broken-contract' && caughtBy === null && breaksContract(properties)

/** Whether the property needs a verdict. In a survey, only the one that must catch a planted bug does. */
export const needsVerdict = ({ isSurvey }: Goal, { caughtBy }: Target, property: string): boolean =>
  !isSurvey || (caughtBy ?? property) === property
