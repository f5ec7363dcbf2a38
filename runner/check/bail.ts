/**
 * `--bail`: a check ends at its first unexpected violation. "First" is by the order of the rounds, the targets and their
 * runs, not by time, so the result is the same for any number of workers.
 */
import type { PropertyVerdict } from '../../explore/index.js'
import { traceProperty } from '../../traces/index.js'
import { expected, type Target } from '../loading/targets.js'
import type { Stop } from '../workers/stop.js'
import { concludeTarget, hasWitness, type TargetOutcome } from './target-outcome.js'

export const BAIL_REASON = 'not checked to the end: --bail stopped at the first violation'

/** Makes the remaining phases of a target report that they were skipped. */
export const BAIL_STOP: Stop = { reason: () => BAIL_REASON, promise: Promise.resolve(BAIL_REASON) }

export const hasUnexpectedViolation = (properties: readonly PropertyVerdict[]): boolean =>
  properties.some(({ verdict, expected }) => verdict === 'invalid' && expected === 'holds')

export const isSkippedByBail = ({ cause }: PropertyVerdict): boolean => cause === 'bail'

/** Whether the check ended before this target. */
export const isUnstarted = ({ properties, runs }: TargetOutcome): boolean =>
  runs === 0 && properties.every(isSkippedByBail)

/** Whether the check ended before this target had a result. */
export const isCutByBail = ({ asExpected, properties }: TargetOutcome): boolean =>
  asExpected === null && properties.some(isSkippedByBail)

/** Marks the properties that a bail left open. One that held so far did not get its full budget, so it is `unknown`. */
export function concludeBailed(outcome: TargetOutcome): TargetOutcome {
  if (outcome.error !== undefined) return outcome
  const properties = outcome.properties.map((property) =>
    hasWitness(property)
      ? property
      : { ...property, verdict: 'unknown' as const, cause: 'bail' as const, reason: BAIL_REASON },
  )
  return concludeTarget({ ...outcome, properties })
}

export function unstartedOutcome(target: Target): TargetOutcome {
  const properties = [...target.properties, ...(target.notSampled ?? [])].map(
    (property): PropertyVerdict => ({
      ...traceProperty(property),
      expected: expected(target, property),
      verdict: 'unknown',
      cause: 'bail',
      reason: 'not checked: --bail stopped at an earlier violation',
    }),
  )
  const noWork = { runs: 0, steps: 0, seconds: 0, memoHitRate: 0, stepsMax: undefined, coverage: undefined }
  return concludeTarget({
    ...noWork,
    target,
    properties,
    budgets: undefined,
    counterexamples: new Map(),
    interrupted: undefined,
  })
}
