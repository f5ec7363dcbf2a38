/**
 * Reduces the outcomes of a check to the summary from which its headline and exit code come (`runner/summary/`). For
 * each target it says what the passes rest on: how many are proofs, how far those reach, and what they assume.
 */
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import {
  type Assumption,
  assumptionsOf,
  type PassEvidence,
  type RunSummary,
  summarise,
  type TargetResult,
} from '../summary/index.js'
import { hasThrown } from './counterexamples/assertions.js'
import { limitProof } from './deadlines/index.js'
import { isPassProved, proofConditionOf } from './proof.js'
import { type CheckContext, countsTowardsVerdict } from './report-context.js'
import { isSkipped, isTargetSkipped } from './skipped.js'
import { type TargetOutcome, uncountedFailuresOf } from './target-outcome.js'
import { provedScopesOf } from './wording/scopes.js'
import { failedWorldText } from './wording/worlds-text.js'

export function summariseCheck(
  outcomes: readonly TargetOutcome[],
  context: SummaryContext & Pick<CheckContext, 'groups'>,
  isOverview: boolean,
): RunSummary {
  const results = outcomes.map((outcome) => ({
    ...outcome,
    isExemptFromVerdict: !isOverview && !countsTowardsVerdict(outcome.target, context) && !hasThrown(outcome),
    isSkipped: isTargetSkipped(outcome),
    evidence: checkEvidence(outcome),
    failsInWorlds: uncountedFailuresOf(outcome).map(failedWorldText),
  }))
  return summariseIn(context, results)
}

export function checkEvidence(outcome: TargetOutcome): PassEvidence {
  const passes = outcome.properties.filter((each) => each.verdict === 'valid' && !isReachability(each))
  const search = outcome.searched?.requested
  const proofs = passes.filter((each) => isPassProved(outcome, each))
  return {
    passes: passes.length,
    proofs: proofs.length,
    contractProofs: proofs.filter(({ lemma }) => !lemma).length,
    hasBailed: outcome.properties.some(isSkipped),
    states: search?.isComplete ? search.states : undefined,
    condition: proofConditionOf(outcome.target, search?.declarations),
    isSampled: outcome.runs > 0,
    hasSmallerProof: provedScopesOf(outcome).length > 0,
    ...limitProof({
      ...outcome,
      proved: proofs.map(({ name }) => name),
      search: search?.isComplete ? search : outcome.livenessActivity && { activity: outcome.livenessActivity },
    }),
  }
}

export function checkAssumptions(outcome: TargetOutcome): Assumption[] {
  const activities = [outcome.activity, outcome.livenessActivity, outcome.searched?.requested.activity]
  return assumptionsOf({
    ...outcome,
    hasMessages: activities.some((each) => each?.hasMessages),
    serviceMethods: activities.flatMap((each) => each?.serviceMethods ?? []),
    findings: outcome.forcedOutcomes ?? [],
  })
}

type SummaryContext = Pick<CheckContext, 'checkFiles' | 'isByExpectation' | 'quick'>

export function summariseIn(
  { isByExpectation, checkFiles, quick }: SummaryContext,
  results: readonly TargetResult[],
): RunSummary {
  return {
    ...summarise(results, isByExpectation ? 'expectation' : 'verdict', checkFiles),
    ...(quick && { isQuick: true }),
  }
}
