/** The JSON report of `claims`, in reading order. */

import { budgetsJson } from '../../../kernel/system/index.js'
import type { ClaimCheckOutput, ClaimOutput, ClaimsOutput } from './result.js'
import { overallClaimsVerdict, requiredSafeguards, verdictText } from './sentences.js'
import { type CheckedEvidence, chaptersOf, type JudgedClaim } from './verdict.js'

export function claimsJson(all: readonly JudgedClaim[], seed: number): ClaimsOutput {
  return {
    seed,
    asExpected: { valid: true, invalid: false, unknown: null }[overallClaimsVerdict(all)],
    claims: chaptersOf(all).flatMap(({ claims }) => claims.map(claimJson)),
  }
}

function claimJson(judged: JudgedClaim): ClaimOutput {
  const { claim, verdict, expected, asExpected, checks } = judged
  const { id, topic, says, origin, systems, isPopular = false, happens, advice, open, documented } = claim
  const story = asExpected ? { happens, advice } : {}
  return {
    id,
    topic,
    says,
    origin,
    systems,
    popular: isPopular,
    verdict,
    expected,
    asExpected,
    summary: verdictText(judged),
    safeguards: requiredSafeguards(judged),
    ...story,
    open,
    documented,
    checks: checks.map(checkJson),
  }
}

function checkJson({
  bearing,
  situation,
  isExample,
  property,
  title,
  result,
  check,
  basis,
  budgets,
  command,
  trace,
  exhibit,
}: CheckedEvidence): ClaimCheckOutput {
  return {
    bearing,
    situation,
    example: isExample === true,
    property,
    title,
    result,
    expected: check.expected,
    basis,
    budgets: budgets && budgetsJson(budgets),
    command,
    run: trace && { steps: trace.steps.length, minimality: trace.minimality, why: trace.why },
    exhibit,
  }
}
