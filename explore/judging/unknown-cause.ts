/** Why a verdict is `unknown`. Code branches on the cause; the `reason` beside it is for people. */

/**
 * - `vacuous`: the property could not have failed.
 * - `limit`: a bound on runs, states, depth or timeouts was hit before the property could be judged.
 * - `no-progress`: from some reachable state, no way to finish was found, but it is not proved that there is none.
 * - `interrupted`: a time or memory limit, a signal or an error stopped the check.
 * - `bail`: the check stopped at the violation of another property, as requested.
 * - `skipped`: another configuration violates the contract, which ended the check of the suite.
 * - `unlisted`: the property is violated in a configuration without a name, and its options list only names. Or it fails
 *   with a generated workload that may break the rules of the clients' lists.
 * - `unproved`: the suite requires a proof of this configuration, and the property has only passed.
 * - `undecided`: a checker or search gave up, or was not run.
 */
export type UnknownCause =
  'vacuous' | 'limit' | 'no-progress' | 'interrupted' | 'bail' | 'skipped' | 'unlisted' | 'unproved' | 'undecided'

export interface UnknownVerdict {
  readonly verdict: 'unknown'
  readonly cause: UnknownCause
  readonly reason: string
}

/** The reason of a vacuous pass starts with `vacuous: `. */
export const unknownVerdict = (cause: UnknownCause, reason: string): UnknownVerdict => ({
  verdict: 'unknown',
  cause,
  reason: cause === 'vacuous' ? `vacuous: ${reason}` : reason,
})
