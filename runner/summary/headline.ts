/** Puts a summary into words, which the terminal and the pages share. */
import { count } from '../../traces/render/index.js'
import type { RunSummary, Status, TargetSummary } from './summary.js'

interface Headline {
  /** Starts with `Passed` if and only if the exit code is 0. */
  readonly title: string
  /** Sentences about the targets that the title does not name. */
  readonly notes: readonly string[]
}

const NAMED_MAX = 5
const PROBLEM_LABELS = { failed: 'Failed', error: 'Stopped by an error', undecided: 'Undecided' } as const

export function summaryHeadline(summary: RunSummary): Headline {
  const { status, targets } = summary
  const problems = (['failed', 'error', 'undecided'] as const).flatMap((each) => {
    const names = namesWith(each, summary)
    return names.length === 0 ? [] : `${PROBLEM_LABELS[each]}: ${listed(names)}.`
  })
  const unstarted = targets.filter(({ isUnstarted }) => isUnstarted).length
  const [title = 'Undecided.', ...others] = status === 'passed' ? [passedText(summary)] : problems
  return {
    title,
    notes: [...others, ...(unstarted === 0 ? [] : [`${count(unstarted, 'target')} not checked (--bail).`])],
  }
}

function namesWith(status: Status, { targets, brokenFiles }: RunSummary): string[] {
  const own = targets.filter((each) => each.status === status && each.isCounted && !each.isUnstarted)
  return [...own.map(({ label }) => label), ...(status === 'error' ? brokenFiles : [])]
}

function passedText({ knownViolations }: RunSummary): string {
  if (knownViolations === 0) return 'Passed.'
  const were = knownViolations === 1 ? 'was' : 'were'
  return `Passed. ${count(knownViolations, 'known violation')} ${were} found, as the suite expects.`
}

/** For `check`: says where `--expected` would give a different result. */
export function expectedFlagNotes({ basis, status, asExpected, targets }: RunSummary): string[] {
  if (basis === 'expectation') return []
  if (status === 'failed' && asExpected === true)
    return ['The suite expects every violation that was found, so the check passes with --expected.']
  const isMissed = (each: TargetSummary): boolean =>
    each.asExpected !== true && !each.isUnstarted && (each.status === 'passed' || !each.isCounted)
  const missed = targets.filter(isMissed).map(({ label }) => label)
  if (missed.length === 0) return []
  return [`An expected violation was not found in ${listed(missed)}. That counts only with --expected.`]
}

function listed(names: readonly string[]): string {
  const rest = names.length - NAMED_MAX
  return rest <= 1 ? names.join(', ') : `${names.slice(0, NAMED_MAX).join(', ')} and ${rest} more`
}
