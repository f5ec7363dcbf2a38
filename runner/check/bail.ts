/**
 * `--bail`: a check ends at its first unexpected violation. "First" is by the order of the rounds, the targets and their
 * runs, not by time, so the result is the same for any number of workers.
 */

import type { PropertyVerdict } from '../../explore/index.js'
import { Ledger, type LedgerFact } from '../../explore/verdicts/ledger/index.js'
import { isScript } from '../../kernel/base/property-kinds/index.js'
import type { Target } from '../loading/targets.js'
import { concludeTarget, noWork, type TargetOutcome } from './target-outcome.js'

/** A property that held so far did not get its full budget, so it is `unknown`. */
export const BAIL = {
  type: 'stop',
  by: 'bail',
  reason: 'not checked to the end: --bail stopped at the first violation',
} as const satisfies LedgerFact

/** A script that is impossible does not count, because it must not end the work on anything else. */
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
