/** Derives the verdict on a claim from the outcomes of its checks. */

import type { Budgets } from '../../../kernel/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Exhibit } from '../statements/data/index.js'
import { type Bearing, type Claim, type ClaimEvidence, type Result, TOPICS } from '../statements/index.js'

export interface EvidenceOutcome {
  readonly result: Result | 'unreachable' | 'unknown'
  readonly property: string
  /** The display name of `property`, if it has one. */
  readonly title?: string | undefined
  /** The evidence for the result, such as `500 random runs` or `6 steps`. For `unknown`, the reason. */
  readonly basis: string
  /** The allowed faults and timeouts. Present if a property of a protocol holds. */
  readonly budgets?: Budgets
  /** The roles that the model exempts from the crashes in `budgets`. */
  readonly neverFail?: readonly string[]
  /** Whether a property that holds was checked in every reachable state. */
  readonly isExhaustive?: boolean
  /** The command that repeats a check of a protocol. */
  readonly command?: string
  readonly trace?: Trace
  readonly exhibit?: Exhibit
}

export type CheckedEvidence = ClaimEvidence & EvidenceOutcome

export const VERDICTS = {
  refuted: 'false as stated',
  conditional: 'true in some situations, false in others',
  holds: 'every check agrees, within its bounds',
  partial: 'the checks agree, but cover only part of the claim',
  undecided: 'no model decides it, or a check did not finish',
} as const

export type ClaimVerdict = keyof typeof VERDICTS

export interface JudgedClaim {
  readonly claim: Claim
  readonly verdict: ClaimVerdict
  /** The verdict if every check ends as the claim's text assumes. */
  readonly expected: ClaimVerdict
  /** `null` if a check did not finish and all others ended as expected. */
  readonly asExpected: boolean | null
  readonly checks: readonly CheckedEvidence[]
  /** The check that shows the verdict best. */
  readonly decisive: CheckedEvidence | undefined
  /** The check whose run or tables illustrate the story: the decisive one, or else the first with a run. */
  readonly shown: CheckedEvidence | undefined
}

export const isUnexpectedResult = ({ result, check }: CheckedEvidence): boolean =>
  result !== 'unknown' && result !== check.expected

/** The bearing of a check whose result is the opposite of the expected one. */
const OPPOSITE_BEARING: Readonly<Record<Bearing, Bearing>> = {
  supports: 'refutes',
  refutes: 'supports',
  limits: 'supports',
  repairs: 'explains',
  explains: 'explains',
}

/** Bearings that determine a verdict, strongest first. */
const DECIDING_BEARINGS: readonly Bearing[] = ['refutes', 'limits', 'supports']

/** `outcomes` are in the order of the claim's evidence. */
export function judgeClaim(claim: Claim, outcomes: readonly EvidenceOutcome[]): JudgedClaim {
  const checks = claim.evidence
    .map((evidence, i): CheckedEvidence => ({ ...evidence, ...outcomes[i]! }))
    .map((each) => (isUnexpectedResult(each) ? { ...each, bearing: OPPOSITE_BEARING[each.bearing] } : each))
  const finished = checks.filter(({ result }) => result !== 'unknown')
  const missing = checks.find(({ result, bearing }) => result === 'unknown' && DECIDING_BEARINGS.includes(bearing))
  const verdict = verdictFrom(finished, claim)
  // One counterexample is enough; every other verdict needs all its checks.
  const isDecided = verdict === 'refuted' || missing === undefined
  const decisive = isDecided ? mostIllustrative(strongestEvidence(finished)) : missing
  return {
    claim,
    verdict: isDecided ? verdict : 'undecided',
    expected: verdictFrom(claim.evidence, claim),
    asExpected: checks.some(isUnexpectedResult) ? false : finished.length === checks.length ? true : null,
    checks,
    decisive,
    shown: decisive?.trace || decisive?.exhibit ? decisive : checks.find(({ trace }) => trace !== undefined),
  }
}

function strongestEvidence<E extends ClaimEvidence>(evidence: readonly E[]): E[] {
  const bearing = DECIDING_BEARINGS.find((wanted) => evidence.some((each) => each.bearing === wanted))
  return evidence.filter((each) => each.bearing === bearing)
}

const mostIllustrative = (checks: readonly CheckedEvidence[]): CheckedEvidence | undefined =>
  checks.find(({ trace, exhibit }) => trace !== undefined || exhibit !== undefined) ?? checks[0]

function verdictFrom(evidence: readonly ClaimEvidence[], { open }: Claim): ClaimVerdict {
  switch (strongestEvidence(evidence)[0]?.bearing) {
    case 'refutes':
      return 'refuted'
    case 'limits':
      return 'conditional'
    case 'supports':
      return open === undefined ? 'holds' : 'partial'
    default:
      return 'undecided'
  }
}

export interface Chapter {
  readonly id: string
  readonly title: string
  readonly claims: readonly JudgedClaim[]
}

const CHAPTERS = { wrong: 'Popular and wrong', catch: 'Popular, with a catch', ...TOPICS, undecided: 'Undecided' }

function chapterOf({ claim, verdict }: JudgedClaim): keyof typeof CHAPTERS {
  if (verdict === 'undecided') return 'undecided'
  if (claim.isPopular && verdict === 'refuted') return 'wrong'
  return claim.isPopular && verdict === 'conditional' ? 'catch' : claim.topic
}

/** Groups claims in reading order. Each claim is in one chapter, and no chapter is empty. */
export const chaptersOf = (all: readonly JudgedClaim[]): Chapter[] =>
  Object.entries(CHAPTERS)
    .map(([id, title]) => ({ id, title, claims: all.filter((each) => chapterOf(each) === id) }))
    .filter(({ claims }) => claims.length > 0)
