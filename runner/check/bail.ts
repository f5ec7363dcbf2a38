/**
 * Says which violations end a check or cut it short, and what becomes of the work that is then left undone.
 *
 * With `--bail`, a check ends at its first unexpected violation. "First" is by the order of the rounds, the targets and
 * their runs, not by time, so the result is the same for any number of workers.
 */

import type { PropertyVerdict } from '../../explore/index.js'
import { Ledger, type LedgerFact } from '../../explore/verdicts/ledger/index.js'
import { isScript } from '../../kernel/base/property-kinds/index.js'
import type { Target } from '../loading/targets.js'
import { concludeTarget, noWork, type TargetOutcome } from './target-outcome.js'

/**
 * The fact that `--bail` adds to a ledger. A property that held so far did not get all of its work, so it is `unknown`.
 */
export const BAIL = {
  type: 'stop',
  by: 'bail',
  reason: 'not checked to the end: --bail stopped at the first violation',
} as const satisfies LedgerFact

/**
 * Whether a property that should hold is violated. A script does not count: it is `invalid` if no run can follow it,
 * which is no reason to stop looking for violations of the other properties.
 */
export const hasUnexpectedViolation = (properties: readonly PropertyVerdict[]): boolean =>
  properties.some((each) => each.verdict === 'invalid' && each.expected === 'holds' && !isScript(each))

/**
 * Whether a property other than a lemma is unexpectedly violated. Without `--bail`, only that makes further searches
 * pointless: after a violated lemma, the user still needs to know whether the contract holds.
 */
export const breaksContract = (properties: readonly PropertyVerdict[]): boolean =>
  hasUnexpectedViolation(properties.filter(({ lemma }) => !lemma))

export const isSkippedByBail = ({ cause }: PropertyVerdict): boolean => cause === 'bail'

/** Whether the check ended before this target. */
export const isUnstarted = ({ properties, runs }: TargetOutcome): boolean =>
  runs === 0 && properties.every(isSkippedByBail)

/** Whether the check ended before this target had a result. */
export const isCutByBail = ({ asExpected, properties }: TargetOutcome): boolean =>
  asExpected === null && properties.some(isSkippedByBail)

export const unstartedOutcome = (target: Target): TargetOutcome =>
  concludeTarget(
    noWork(target),
    new Ledger().add({ ...BAIL, reason: 'not checked: --bail stopped at an earlier violation' }),
  )
