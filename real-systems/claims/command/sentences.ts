/** Text about checked claims that the terminal report and the page share. */

import type { Verdict } from '../../../checkers/index.js'
import { budgetsText } from '../../../runner/check/wording/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Bearing, Claim, Documented } from '../statements/index.js'
import {
  type CheckedEvidence,
  type ClaimVerdict,
  type EvidenceOutcome,
  isUnexpectedResult,
  type JudgedClaim,
  VERDICTS,
} from './verdict.js'

const BEARING_LABELS: Readonly<Record<Bearing, string>> = {
  supports: 'for',
  refutes: 'against',
  limits: 'exception',
  repairs: 'remedy',
  explains: 'compare',
}

export const originText = ({ origin }: Claim): string =>
  origin.kind === 'folklore'
    ? 'Folklore: a common belief, in our words.'
    : `Paraphrased from the tutorial ${origin.source} (${origin.section}).`

export const documentedText = ({ assumes, source, url }: Documented): string =>
  `The model assumes that ${assumes}. Its checks illustrate this and cannot confirm it. Source: ${source}, ${url}`

export const checkLabel = ({ bearing, isExample }: CheckedEvidence): string =>
  BEARING_LABELS[bearing] + (isExample ? '*' : '')

/** The footnote to `checkLabel`. */
export const exampleNote = (checks: readonly CheckedEvidence[]): string[] =>
  checks.some(({ isExample }) => isExample) ? ["* The tutorial's own example."] : []

/** Example: `N=3, W=R=2: "linearizable" is violated`. */
const findingText = ({ situation, property, title = property, result }: CheckedEvidence): string =>
  `${situation}: "${title}" ${result === 'holds' ? result : `is ${result}`}`

export const outcomeBounds = ({ basis, budgets, neverFail = [] }: EvidenceOutcome): string =>
  [
    basis,
    ...(budgets === undefined ? [] : [budgetsText(budgets, { atMost: 'up to' })]),
    ...(neverFail.length === 0 ? [] : [`never crashing: ${neverFail.join(', ')}`]),
  ].join('; ')

/** The finding with its bounds, as a sentence. */
export function resultText(checked: CheckedEvidence): string {
  const { check } = checked
  const surprise = isUnexpectedResult(checked) ? ` The expected result was "${check.expected}".` : ''
  return `${findingText(checked)} (${outcomeBounds(checked)}).${surprise}`
}

/** The safeguards of the model without which a check has just failed. */
export const requiredSafeguards = ({ checks }: JudgedClaim): string[] => [
  ...new Set(
    checks.flatMap(({ safeguard, result }) => (safeguard !== undefined && result === 'violated' ? [safeguard] : [])),
  ),
]

/** The verdict with its main reason, and with what qualifies it. */
export function verdictText(judged: JudgedClaim): string {
  const { verdict, claim, checks } = judged
  const trueExample = checks.find((each) => each.isExample && each.bearing === 'supports' && each.result !== 'unknown')
  const safeguards = requiredSafeguards(judged)
  const isWrong = verdict === 'refuted' || verdict === 'conditional'
  return [
    reasonText(judged),
    ...(safeguards.length === 0 ? [] : [`It needs what it does not name: ${safeguards.join('; ')}.`]),
    ...(isWrong && trueExample ? [`The tutorial's own example holds (${trueExample.situation}).`] : []),
    ...(claim.documented && verdict !== 'undecided' ? ['This verdict comes from documentation.'] : []),
  ].join(' ')
}

function reasonText({ verdict, decisive, claim, checks }: JudgedClaim): string {
  if (decisive === undefined) return `Undecided. ${claim.open}`
  const { situation, exhibit, basis, trace } = decisive
  const measurement = exhibit && `${situation}: ${exhibit.summary.replace(/^./, (first) => first.toLowerCase())}`
  const reason = measurement ?? (trace === undefined ? resultText(decisive) : `${findingText(decisive)}.`)
  const length = trace === undefined ? '' : ` in ${basis}`
  switch (verdict) {
    case 'refuted':
      return `Refuted${length}. ${reason}`
    case 'conditional':
      return `Conditional, with an exception${length}. ${reason}`
    case 'holds': {
      const bounded = checks.find(({ bearing, budgets }) => bearing === 'supports' && budgets !== undefined)
      return bounded === undefined ? `Holds${length && `, shown${length}`}. ${reason}` : `Holds. ${resultText(bounded)}`
    }
    case 'partial':
      return `Holds as far as it is modelled. ${claim.open}`
    case 'undecided':
      return `Undecided: ${basis}.`
  }
}

export type Paragraph = readonly [heading: string, text: string]

/** The explanation was written for the expected results, so it is shown only if the checks have just confirmed them. */
export function claimParagraphs({ claim, verdict, expected, asExpected, checks }: JudgedClaim): Paragraph[] {
  if (asExpected === false) {
    const surprises = checks.filter(isUnexpectedResult).map(resultText)
    return [['Not as expected', `The expected verdict was "${expected}". ${surprises.join(' ')}`]]
  }
  if (asExpected === null || verdict === 'undecided') return []
  // The verdict of a partial claim already says what is open.
  const open = verdict === 'partial' ? undefined : claim.open
  return Object.entries({
    'What happens': claim.happens,
    'What to do': claim.advice,
    'Not covered': open,
    'From documentation': claim.documented && documentedText(claim.documented),
  }).flatMap(([heading, text]): Paragraph[] => (text === undefined ? [] : [[heading, text]]))
}

/** Whether the trace is the shortest among all runs, not only among those with similar events. */
const isShortest = ({ minimality, searched }: Trace): boolean =>
  minimality === 'shortest' && (searched?.among ?? 'all') === 'all'

export function traceHeading({ trace, situation, bearing }: CheckedEvidence): string {
  if (bearing === 'explains') return `For comparison: ${situation}`
  if (trace === undefined) return `The data: ${situation}`
  return `${isShortest(trace) ? 'The shortest run' : 'The smallest run found'}: ${situation}`
}

/** Counts the claims per verdict, omitting zeros. */
export const countByVerdict = (all: readonly JudgedClaim[]): (readonly [ClaimVerdict, number])[] =>
  (Object.keys(VERDICTS) as ClaimVerdict[])
    .map((verdict) => [verdict, all.filter((each) => each.verdict === verdict).length] as const)
    .filter(([, claims]) => claims > 0)

/** Maps "all as expected" to `valid`, a surprise to `invalid`, and an unfinished check to `unknown`. */
export function overallClaimsVerdict(all: readonly JudgedClaim[]): Verdict {
  if (all.some(({ asExpected }) => asExpected === false)) return 'invalid'
  return all.some(({ asExpected }) => asExpected === null) ? 'unknown' : 'valid'
}

export function overallText(all: readonly JudgedClaim[]): string {
  const surprises = all.filter(({ asExpected }) => asExpected === false).map(({ claim }) => claim.id)
  return {
    valid: 'Every check ended as expected.',
    invalid: `NOT AS EXPECTED: ${surprises.join(', ')}.`,
    unknown: 'Some checks did not finish.',
  }[overallClaimsVerdict(all)]
}
