/**
 * Reduces the outcomes of `check --vary` to the summary from which the headline and the exit code come. Scenarios get
 * only random runs, so no pass counts as a proof, and liveness properties are reported as left out.
 */
import { isUnexpected } from '../../../explore/vary/index.js'
import { isLiveness } from '../../../properties/kinds/index.js'
import { UsageError } from '../../platform/errors.js'
import type { RunSummary } from '../../summary/index.js'
import type { CheckContext } from '../report-context.js'
import { checkEvidence, summariseIn } from '../summary.js'
import { uncountedFailuresOf } from '../target-outcome.js'
import { failedWorldText } from '../wording/worlds-text.js'
import type { VaryOutcome } from './scenarios.js'

export function summariseVary(outcomes: readonly VaryOutcome[], context: CheckContext): RunSummary {
  const results = outcomes.map((outcome) => {
    const { target, summary, failure } = outcome
    // An exception in a step has become a counterexample.
    const error = failure?.outcome === undefined ? failure?.result.error : undefined
    const verdicts = failure?.result.error === undefined ? failure?.result.verdicts : failure.outcome?.properties
    return {
      target,
      label: target.name,
      verdict: summary.verdict,
      asExpected: isVariedAsExpected(outcome),
      // Each scenario has verdicts of its own, so only those of the failure are named.
      properties: verdicts?.filter(isUnexpected) ?? [],
      evidence: {
        passes: summary.properties.filter(({ status }) => status !== 'skipped').length,
        proofs: 0,
        isSampled: true,
        work: 'vary' as const,
        leftOut: summary.properties.filter(isLiveness),
      },
      changeEffect: outcome.changeEffect,
      failsInWorlds: uncountedFailuresOf(outcome).map(failedWorldText),
      error: error === undefined ? undefined : new UsageError(error),
    }
  })
  const failedWorlds = outcomes.flatMap(({ failedWorld }) => failedWorld ?? [])
  return summariseIn(context, [...results, ...failedWorlds.map((each) => ({ ...each, evidence: checkEvidence(each) }))])
}

/** As in a plain check, a target that an error stopped is undecided. */
export function isVariedAsExpected({ target: { caughtBy }, summary, failure }: VaryOutcome): boolean | null {
  const isUnchecked =
    caughtBy !== null && !summary.properties.some(({ name, status }) => name === caughtBy && status !== 'skipped')
  // A step that fails is not how a planted bug should be caught.
  if (failure?.result.error !== undefined) return failure.outcome === undefined ? null : false
  if (summary.verdict === 'unknown' || isUnchecked) return null
  return summary.verdict === (caughtBy === null ? 'valid' : 'invalid')
}
