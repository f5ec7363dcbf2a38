/**
 * Keeps a violation that is certain if its evidence cannot be built. The resulting warning fails any test of Faultline that did
 * not plant it. Two algorithms that disagree are another matter: the verdict is then not certain, and the check ends with an
 * internal error.
 */
import { explainOrElse } from '../kernel/base/index.js'
import type { CheckResult, Evidence } from './verdict.js'

/**
 * Returns the result of `explain`. If that throws, the result is still `invalid`, but has no evidence. The warning is part
 * of its reason, which every report prints.
 * @param summary the verdict in words, such as "not serializable"
 */
export function explainViolation<E extends Evidence>(summary: string, explain: () => CheckResult<E>): CheckResult<E> {
  return explainOrElse('the evidence', explain, (warning) => ({ verdict: 'invalid', reason: `${summary}. ${warning}` }))
}
