/** Puts a summary into words, which the terminal and the pages share. */
import { count } from '../../traces/render/index.js'
import type { RunSummary, Status, TargetSummary } from './summary.js'

interface Headline {
  /** Starts with `Passed` if and only if the exit code is 0. */
  readonly title: string
  /** Sentences about the targets that the title does not name. */
  readonly notes: readonly string[]
}

const NAMED_MAX = 3
const PROBLEM_LABELS = { failed: 'Failed', error: 'Stopped by an error', undecided: 'Unknown' } as const

export function summaryHeadline(summary: RunSummary): Headline {
  const { status } = summary
  const problems = (['failed', 'error', 'undecided'] as const).flatMap((each) => {
    const names = namesWith(each, summary)
    return names.length === 0 ? [] : `${PROBLEM_LABELS[each]}: ${listed(names)}${causeText(each, summary)}.`
  })
  const [title = 'Unknown.', ...notes] = status === 'passed' ? [passedText(summary)] : problems
  return { title, notes }
}

const targetsWith = (status: Status, { targets }: RunSummary): TargetSummary[] =>
  targets.filter((each) => each.status === status && each.isCounted && !each.isCutByBail)

function namesWith(status: Status, summary: RunSummary): string[] {
  // Several suites may check one protocol.
  const labels = new Set(targetsWith(status, summary).map(({ label }) => label))
  return [...labels, ...(status === 'error' ? summary.brokenFiles : [])]
}

/** Completes the sentence that names the targets with this status. */
function causeText(status: Status, summary: RunSummary): string {
  const own = targetsWith(status, summary)
  const isOne = namesWith(status, summary).length === 1
  if (status === 'error') return ''
  if (status === 'undecided') return ` ${isOne ? 'has' : 'have'} neither passed nor failed`
  if (own.every(({ violated }) => violated.length === 0))
    return ` ${isOne ? 'lacks' : 'lack'} a violation that the suite expects`
  if (own.some(({ violated }) => violated.length === 0)) return ''
  const titles = [...new Set(own.flatMap(({ violated }) => violated))]
  return ` ${isOne ? 'violates' : 'violate'} ${titles.length === 1 ? `'${titles[0]}'` : count(titles.length, 'property')}`
}

function passedText({ knownViolations, caughtBugs }: RunSummary): string {
  const found = [
    ...(knownViolations === 0 ? [] : [count(knownViolations, 'known violation')]),
    ...(caughtBugs === 0 ? [] : [count(caughtBugs, 'planted bug')]),
  ]
  if (found.length === 0) return 'Passed. No violation was found.'
  return `Passed. ${found.join(' and ')} ${knownViolations + caughtBugs === 1 ? 'was' : 'were'} found, as the suite expects.`
}

/** For `check`: says where `--expected` would give a different result. */
export function expectedFlagNotes({ basis, status, asExpected, targets }: RunSummary): string[] {
  if (basis === 'expectation') return []
  if (status === 'failed' && asExpected === true)
    return ['The suite expects every violation that was found, so the check passes with --expected.']
  const isMissed = (each: TargetSummary): boolean =>
    each.asExpected !== true && !each.isCutByBail && (each.status === 'passed' || !each.isCounted)
  const missed = targets.filter(isMissed).map(({ label }) => label)
  if (missed.length === 0) return []
  return [`An expected violation was not found in ${listed(missed)}. That counts only with --expected.`]
}

function listed(names: readonly string[]): string {
  const rest = names.length - NAMED_MAX
  const shown = rest <= 1 ? names : [...names.slice(0, NAMED_MAX), `${rest} more`]
  return shown.length === 1 ? shown[0]! : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`
}
