/** The result type of `claims`. */

import type { Trace } from '../../../traces/index.js'
import type { Claim } from '../statements/index.js'
import type { CheckedEvidence, JudgedClaim } from './verdict.js'

/** The result of `claims`, and the output of `faultline claims --json`. */
export interface ClaimsOutput {
  readonly seed: number
  /** Whether every check ended as expected; null if one did not finish. Many claims are expected to be refuted. */
  readonly asExpected: boolean | null
  readonly claims: readonly ClaimOutput[]
}

export interface ClaimOutput
  extends Pick<Claim, 'id' | 'topic' | 'says' | 'origin' | 'systems'>,
    Pick<JudgedClaim, 'verdict' | 'expected' | 'asExpected'> {
  /** Whether the claim is widely repeated. */
  readonly popular: boolean
  /** The verdict in words. */
  readonly summary: string
  /** What the claim needs and does not name. */
  readonly safeguards: readonly string[]
  /** The actual behaviour. Like `advice`, present only if the checks ended as expected. */
  readonly happens?: string | undefined
  readonly advice?: string | undefined
  /** The part of the claim that no model decides. */
  readonly open?: string | undefined
  /** Present if the model assumes the answer, so that the verdict comes from the cited source. */
  readonly documented?: Claim['documented']
  readonly checks: readonly ClaimCheckOutput[]
}

export interface ClaimCheckOutput
  extends Pick<CheckedEvidence, 'bearing' | 'situation' | 'property' | 'title' | 'result' | 'basis'> {
  /** Whether the situation is the example that the tutorial gives for the claim. */
  readonly example: boolean
  readonly expected: CheckedEvidence['result']
  /** The faults that were allowed; null means unlimited. */
  readonly budgets?: Readonly<Record<string, number | null>> | undefined
  /** A command that repeats the check. */
  readonly command?: string | undefined
  /** A summary of the counterexample or witness. */
  readonly run?: (Pick<Trace, 'minimality' | 'why'> & { readonly steps: number }) | undefined
  /** The tables of an experiment on data. */
  readonly exhibit?: CheckedEvidence['exhibit']
}
