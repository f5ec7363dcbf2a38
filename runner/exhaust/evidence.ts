/**
 * Describes what the passes of a search rest on: which of them are proofs, how far those reach, and what they assume.
 * The headline (`runner/summary/`) and the reports take this from here, so that they agree on what was proved.
 */
import { isLiveness, isReachability } from '../../kernel/base/property-kinds/index.js'
import { limitProof } from '../check/deadlines/index.js'
import { proofConditionOf } from '../check/proof.js'
import { type Assumption, assumptionsOf, type PassEvidence } from '../summary/index.js'
import type { ExhaustOutcome } from './outcome.js'
import type { SearchPlan } from './plan.js'

/**
 * Whether a pass is a proof. One of liveness is, unless a limit cut behaviours short (`upTo`). Any other needs a
 * complete search, and a `finally` also needs the probe for stalls to have covered all states, and not just a sample.
 */
export const isProvedBySearch = (
  { report }: ExhaustOutcome,
  property: ExhaustOutcome['properties'][number],
): boolean =>
  isLiveness(property) ? property.upTo === undefined : report?.end === 'complete' && property.probedStates === undefined

/** What the clock's horizon and the bound on timeouts kept out of the proofs. */
export const searchProofLimits = (outcome: ExhaustOutcome): Pick<PassEvidence, 'limits' | 'states'> =>
  limitProof({
    ...outcome,
    proved: passesOf(outcome).flatMap((each) => (isProvedBySearch(outcome, each) ? each.name : [])),
    search: outcome.report,
  })

const passesOf = ({ properties }: ExhaustOutcome): ExhaustOutcome['properties'] =>
  properties.filter((each) => each.verdict === 'valid' && !isReachability(each))

export function searchEvidence(
  outcome: ExhaustOutcome,
  { notInCheckpoint = [], leftToCheck = [], request }: SearchPlan,
): PassEvidence {
  const { target, report } = outcome
  const passes = passesOf(outcome)
  return {
    passes: passes.length,
    proofs: passes.filter((each) => isProvedBySearch(outcome, each)).length,
    contractProofs: passes.filter((each) => !each.lemma && isProvedBySearch(outcome, each)).length,
    hasBailed: request.searchesPast === undefined && report?.end === 'violation',
    hasError: report?.error !== undefined,
    isSampled: false,
    work: 'exhaust',
    states: report?.end === 'complete' && Number.isSafeInteger(report.distinct) ? report.distinct : undefined,
    condition: proofConditionOf(target, report?.declarations),
    leftOut: [...notInCheckpoint, ...leftToCheck],
    ...searchProofLimits(outcome),
  }
}

export function searchAssumptions(outcome: ExhaustOutcome): Assumption[] {
  const { report } = outcome
  return assumptionsOf({
    ...outcome,
    budgets: report?.budgets,
    hasMessages: report?.activity?.hasMessages === true,
    serviceMethods: report?.activity?.serviceMethods,
    findings: report?.findings ?? [],
  })
}
