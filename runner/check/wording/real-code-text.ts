/** Words for what a check of real code did about random values and the clock. */
import { count } from '../../../traces/render/index.js'
import { configName } from '../../loading/targets.js'
import { type PassEvidence, proofLimitsText } from '../../summary/index.js'
import { checkEvidence } from '../summary.js'
import type { TargetNotes } from '../target-notes.js'
import type { TargetOutcome } from '../target-outcome.js'
import type { NextStep } from './next-steps.js'

/** Example: `samples of 16 other streams of random values`. Empty if none was tried. */
export const otherStreamsText = ({ otherStreams }: Pick<TargetNotes, 'otherStreams'>): string[] =>
  otherStreams === undefined ? [] : [`samples of ${count(otherStreams, 'other stream')} of random values`]

/** Time does not leap by default, since only the author knows how long a delay the design must survive. */
export const clockSteps = (evidence: readonly Pick<PassEvidence, 'limits'>[]): NextStep[] =>
  evidence.some(({ limits }) => limits?.stillTime)
    ? [{ purpose: 'let a minute pass', command: 'add clock: { horizon: 1, tickMs: 60_000 } to the simulation' }]
    : []

/** For a report without a last line, as in Vitest. Example: `note: the proofs of shop (default) hold for this scope, while time stands still`. */
export const programProofNotes = (outcomes: readonly TargetOutcome[]): string[] =>
  outcomes.flatMap((outcome) => {
    const { target, asExpected } = outcome
    const { oneStream, stillTime } = checkEvidence(outcome).limits ?? {}
    const limits = proofLimitsText([{ ...(oneStream && { oneStream }), ...(stillTime && { stillTime }) }])
    if (limits === '' || asExpected === false || target.caughtBy !== null) return []
    return `note: the proofs of ${target.name} (${configName(target)}) hold for this scope${limits}`
  })
