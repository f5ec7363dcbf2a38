/** Puts a summary into words, which the terminal and the pages share. */

import { listText } from '../../kernel/base/index.js'
import { isLiveness } from '../../properties/kinds/index.js'
import { count } from '../../traces/render/index.js'
import { absentViolationsText } from './absent-violations.js'
import { effectNotes } from './change-effects.js'
import { waiverAdvice } from './lemmas.js'
import { laterTimesText, proofLimitsText } from './proof-limits.js'
import type { RunSummary, Status, TargetSummary } from './summary.js'
import type { PassEvidence } from './target-result.js'

interface Headline {
  /** Starts with `Passed` if and only if the exit code is 0. */
  readonly title: string
  /** Sentences about the targets that the title does not name. */
  readonly notes: readonly string[]
}

const NAMED_MAX = 3

/** @param isExplained Whether the lines just above have said that the only violation is a known one. */
export function summaryHeadline(summary: RunSummary, isExplained = false): Headline {
  const failed = targetsWith('failed', summary)
  // Known violations get a sentence of their own, so that they do not hide a new one.
  const known = failed.filter((each) => each.violated.length === 0 && each.known.length > 0)
  const fresh = failed.filter((each) => !known.includes(each))
  const errors = [...labelsOf(targetsWith('error', summary)), ...summary.brokenFiles]
  const undecided = labelsOf(targetsWith('undecided', summary))
  const problems = [
    ...(fresh.length === 0 ? [] : failedTexts(fresh, summary)),
    ...(known.length === 0
      ? []
      : [fresh.length === 0 ? onlyKnownText(known, isExplained) : `Expected: ${violationsText(known, 'known')}.`]),
    ...(errors.length === 0 ? [] : [`Stopped by an error: ${listed(errors)}.`]),
    ...(undecided.length === 0
      ? []
      : [`Unknown: ${listed(undecided)} ${undecided.length === 1 ? 'has' : 'have'} neither passed nor failed.`]),
  ]
  const [title = 'Unknown.', ...notes] = summary.status === 'passed' ? [passedText(summary)] : problems
  const undeclared = summary.targets.filter((each) => each.undeclared.length > 0)
  const unjudged =
    undeclared.length === 0 ? [] : [`No expectation, so not counted: ${violationsText(undeclared, 'undeclared')}.`]
  return {
    title,
    notes: [
      ...notes,
      ...unjudged,
      ...undeclaredUnknownTexts(summary),
      ...summary.absentViolations.map(absentViolationsText),
      ...harmlessBugTexts(summary),
      ...uncheckedCatcherTexts(summary),
      ...summary.inWorlds.map(
        (text) => `Not counted: ${text} To make it count, add that world to the model's configs.`,
      ),
      ...(summary.isQuick && summary.status !== 'passed' && !summary.onlyLemmas ? ['This was a quick check.'] : []),
      ...effectNotes(summary),
    ],
  }
}

/** Example: `Found 4 violations in quorum-store (majority), all known for this design.` */
function onlyKnownText(targets: readonly TargetSummary[], isExplained: boolean): string {
  // A planted bug is no design, and a script that cannot be followed is no violation.
  if (targets.some(({ isPlanted, known, scripts }) => isPlanted || known.some((title) => scripts.includes(title))))
    return `Failed: ${violationsText(targets, 'known')}.`
  const titles = targets.flatMap(({ known }) => known)
  const found = `Found ${count(titles.length, 'violation')} in ${listed(labelsOf(targets))}`
  if (titles.length === 1) return `${found}${isExplained ? '' : ', known for this design'}: '${titles[0]}'.`
  return `${found}, all known for ${targets.length === 1 ? 'this design' : 'these designs'}.`
}

function failedTexts(failed: readonly TargetSummary[], summary: RunSummary): string[] {
  const { failsByLemmas, onlyLemmas, contractEvidence: evidence, isQuick } = summary
  if (onlyLemmas === undefined) {
    const open = failsByLemmas ? ['What failed is a lemma. This check does not tell whether the contract holds.'] : []
    return [`Failed: ${violationsText(failed, 'violated')}.`, ...open]
  }
  const { proved, passed, unknown } = onlyLemmas.contract
  const leftOut = evidence.flatMap((each) => each.leftOut ?? []).length
  const omission = leftOut === 0 ? '' : `, leaving out ${count(leftOut, 'property')}`
  const contract =
    unknown > 0
      ? `The contract is undecided: ${unknown} of its ${count(proved + passed + unknown, 'verdict')} ${unknown === 1 ? 'is' : 'are'} unknown.`
      : `The contract passed${[extentText(evidence, isQuick), ...givenUpClauses(summary)].join(', ')}${omission}. ${proofText(evidence)}`
  const titles = [...new Set(failed.flatMap(({ violated }) => violated))]
  const labels = labelsOf(failed)
  const which = titles.length === 1 ? `'${titles[0]}'` : `${titles.length} of them`
  const where = labels.length === 1 ? labels[0] : count(labels.length, 'configuration')
  return [`Failed, but only lemmas are violated${unknown > 0 ? ' so far' : ''}: ${which}, in ${where}.`, contract]
}

export const isEarlyForWaiver = ({ isQuick, onlyLemmas }: RunSummary): boolean =>
  isQuick === true && onlyLemmas !== undefined && onlyLemmas.contract.passed + onlyLemmas.contract.unknown > 0

/** The conclusion and the waivers as plain text, for a test's failure message. Empty unless only lemmas are violated. */
export function lemmaReport(summary: RunSummary): string {
  if (summary.onlyLemmas === undefined) return ''
  const { title, notes } = summaryHeadline(summary)
  const waivers = summary.onlyLemmas.waivers.flatMap((waiver) => [
    waiverAdvice(waiver, isEarlyForWaiver(summary)),
    '',
    waiver.code,
  ])
  return ['', title, ...notes, ...waivers, ''].join('\n')
}

function harmlessBugTexts({ harmlessBugs: names }: RunSummary): string[] {
  if (names.length === 0) return []
  const [subject, pronoun] = names.length === 1 ? [`bug ${names[0]} is`, 'it'] : [`bugs ${listed(names)} are`, 'them']
  return [`The original's planted ${subject} no longer caught. Your change may have made ${pronoun} harmless.`]
}

/** The report of a whole suite says this in the bug's row. */
function uncheckedCatcherTexts({ status, targets }: RunSummary): string[] {
  const catcher = targets[0]?.uncheckedCatcher
  if (catcher === undefined || targets.length > 1 || status === 'failed') return []
  const reason = catcher.applies ? 'was left out of this check' : 'does not apply in this configuration'
  return [`'${catcher.title}', which should catch the planted bug, ${reason}.`]
}

const targetsWith = (status: Status, { targets }: RunSummary): TargetSummary[] =>
  targets.filter((each) => each.status === status && each.isCounted && !each.isSkipped)

/** Several suites may check one protocol. */
const labelsOf = (targets: readonly TargetSummary[]): string[] => [...new Set(targets.map(({ label }) => label))]

/** Example: `a and b violate 3 properties`. A target without such violations lacks one that the suite expects. */
function violationsText(targets: readonly TargetSummary[], list: 'violated' | 'known' | 'undeclared'): string {
  const names = labelsOf(targets)
  const isOne = names.length === 1
  if (targets.every((each) => each[list].length === 0))
    return `${listed(names)} ${isOne ? 'lacks' : 'lack'} a violation that the suite expects`
  if (targets.some((each) => each[list].length === 0)) return listed(names)
  const titles = [...new Set(targets.flatMap((each) => each[list]))]
  if (targets.every((each) => each[list].every((title) => each.scripts.includes(title))))
    return `${listed(names)} cannot follow ${titles.length === 1 ? `'${titles[0]}'` : count(titles.length, 'script')}`
  return `${listed(names)} ${isOne ? 'violates' : 'violate'} ${titles.length === 1 ? `'${titles[0]}'` : count(titles.length, 'property')}`
}

/** Only a pass needs this reservation. */
function undeclaredUnknownTexts({ status, targets }: RunSummary): string[] {
  const titles = [...new Set(targets.flatMap((each) => each.undeclaredUnknown))]
  if (status !== 'passed' || titles.length === 0) return []
  const subject = titles.length === 1 ? `'${titles[0]}' is` : `${count(titles.length, 'property')} are`
  return [`No expectation, so not counted: ${subject} unknown.`]
}

/** Tells a proof from a sample, and from a search that hit its limit. */
function extentText(evidence: readonly PassEvidence[], isQuick = false): string {
  const unproved = evidence.filter(({ passes, proofs }) => proofs < passes)
  if (unproved.length === 0) return ''
  if (isQuick) return ' a quick check'
  const isSampled = unproved.some((each) => each.isSampled && each.states === undefined)
  return isSampled ? ' a sample of runs' : ' up to the limits of the search'
}

const givenUpClauses = ({ givenUp }: RunSummary): string[] =>
  givenUp.length === 0 ? [] : [`giving up ${listText(givenUp.map((title) => `'${title}'`))}`]

function passedText(summary: RunSummary): string {
  const { knownViolations, caughtBugs, waivedLemmas, targets, evidence, isQuick } = summary
  const expected = [
    ...(knownViolations === 0 ? [] : [count(knownViolations, 'expected violation')]),
    ...(caughtBugs === 0 ? [] : [`${count(caughtBugs, 'planted bug')} caught`]),
  ]
  const leftOut = evidence.flatMap((each) => each.leftOut ?? [])
  const clauses = [
    `Passed${extentText(evidence, isQuick)}`,
    ...givenUpClauses(summary),
    ...(waivedLemmas === 0 ? [] : [`apart from ${count(waivedLemmas, 'waived lemma')}`]),
    ...(expected.length === 0 ? [] : [`with ${listText(expected)}`]),
    ...(targets.some((each) => each.undeclared.length + each.undeclaredUnknown.length > 0)
      ? ['where the suite has an expectation']
      : []),
    ...(leftOut.length === 0
      ? []
      : [`leaving out ${count(leftOut.length, leftOut.every(isLiveness) ? 'liveness property' : 'property')}`]),
  ]
  return `${clauses.join(', ')}. ${proofText(evidence)}`.trimEnd()
}

const CONDITIONS = { constraint: ', within the constraint', declarations: ', if its assumed declarations hold' }

function smallerProofText(proved: number, all: number): string {
  if (proved === 0) return 'Nothing is proved.'
  return proved === all
    ? 'Proved only for a smaller scope.'
    : `Only a smaller scope of ${proved} of the ${count(all, 'configuration')} is proved.`
}

function proofText(evidence: readonly PassEvidence[]): string {
  const limits = evidence.flatMap((each) => (each.proofs > 0 ? (each.limits ?? []) : []))
  return `${provedText(evidence)} ${laterTimesText(limits)}`.trimEnd()
}

function provedText(evidence: readonly PassEvidence[]): string {
  const passing = evidence.filter(({ passes }) => passes > 0)
  const proving = passing.filter(({ proofs }) => proofs > 0)
  if (passing.length === 0) return ''
  if (proving.length === 0)
    return smallerProofText(passing.filter((each) => each.hasSmallerProof).length, evidence.length)
  const assumed = [...new Set(proving.map((each) => (each.condition ? CONDITIONS[each.condition] : '')))].join('')
  const limits = proofLimitsText(proving.map((each) => each.limits ?? {}))
  const condition = assumed + limits
  const lead = `Proved for this scope${condition}`
  const whole = proving.filter(({ passes, proofs }) => proofs === passes).length
  if (evidence.length > 1) {
    const partly = proving.length - whole
    const all = count(evidence.length, 'configuration')
    if (whole === evidence.length)
      return `Proved for this scope${assumed}: ${whole === 2 ? 'both configurations' : `all ${all}`}${limits}.`
    if (whole === 0) return `Partly proved in ${partly} of ${all}${condition}.`
    return `Proved in ${whole} of ${all}${partly === 0 ? '' : `, and partly in ${partly} more`}${condition}.`
  }
  const { passes, proofs, states } = proving[0]!
  if (whole === 0) return `${proofs} of ${passes} properties ${proofs === 1 ? 'is' : 'are'} proved${condition}.`
  return states === undefined || states === 1 ? `${lead}.` : `${lead}: all ${count(states, 'state')}.`
}

/** For `check`: says where `--expected` would give a different result. */
export function expectedFlagNotes(summary: RunSummary): string[] {
  const { basis, status, asExpected, targets } = summary
  if (basis === 'expectation' || uncheckedCatcherTexts(summary).length > 0) return []
  if (
    status === 'failed' &&
    asExpected === true &&
    targets.every(({ violated, isCounted }) => !isCounted || violated.length === 0)
  )
    return ['Exit code 1; --expected gives 0.']
  const isMissed = (each: TargetSummary): boolean =>
    each.asExpected !== true && !each.isSkipped && (each.status === 'passed' || !each.isCounted)
  const missed = targets.filter(isMissed).map(({ label }) => label)
  if (missed.length === 0) return []
  return [`An expected violation was not found in ${listed(missed)}. That counts only with --expected.`]
}

function listed(names: readonly string[]): string {
  const rest = names.length - NAMED_MAX
  const shown = rest <= 1 ? names : [...names.slice(0, NAMED_MAX), `${rest} more`]
  return listText(shown)
}
