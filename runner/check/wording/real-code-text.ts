/** Words for what a check of real code did about random values and the clock. */
import { count } from '../../../traces/render/index.js'
import type { PassEvidence } from '../../summary/index.js'
import type { TargetNotes } from '../target-notes.js'
import type { NextStep } from './next-steps.js'

/** Example: `samples of 16 other streams of random values`. Empty if none was tried. */
export const otherStreamsText = ({ otherStreams }: Pick<TargetNotes, 'otherStreams'>): string[] =>
  otherStreams === undefined ? [] : [`samples of ${count(otherStreams, 'other stream')} of random values`]

/** Time does not leap by default, since only the author knows how long a delay the design must survive. */
export const clockSteps = (evidence: readonly Pick<PassEvidence, 'limits'>[]): NextStep[] =>
  evidence.some(({ limits }) => limits?.stillTime)
    ? [{ purpose: 'let a minute pass', command: 'add clock: { horizon: 1, tickMs: 60_000 } to the simulation' }]
    : []
