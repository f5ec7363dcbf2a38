/** The closing lines of `check` and `exhaust`: the effort, and the headline that states the exit code in words. */

import { schedulerDefault } from '../../explore/index.js'
import { type CheckContext, isUnstarted, type TargetOutcome } from '../../runner/check/index.js'
import { commandForTarget } from '../../runner/check/wording/index.js'
import { SEED_DEFAULT } from '../../runner/options/index.js'
import { expectedFlagNotes, type RunSummary, statusVerdict, summaryHeadline } from '../../runner/summary/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import type { Style } from './style.js'
import { wrapForTerminal } from './wrap.js'

/** `details` are sentences to print below the headline. */
export function headlineText(summary: RunSummary, style: Style, details: readonly string[]): string {
  const { title, notes } = summaryHeadline(summary)
  const lines = [
    wrapForTerminal(`${style.mark(statusVerdict(summary.status))} ${escapeInvisible(title)}`, style, 0),
    ...[...notes, ...details].map((note) => wrapForTerminal(escapeInvisible(note), style, 2)),
  ]
  return `${lines.join('\n')}\n`
}

/**
 * The last paragraph of `check`. The marks of a single target's properties already give the exit code, so it gets a
 * headline only if `isOverview`.
 */
export function closingText(
  summary: RunSummary,
  style: Style,
  isOverview: boolean,
  details: readonly string[],
): string {
  const notes = expectedFlagNotes(summary)
  if (isOverview || summary.targets.length !== 1 || summary.basis === 'expectation')
    return headlineText(summary, style, [...notes, ...details])
  return notes.map((note) => `${wrapForTerminal(escapeInvisible(note), style, 0)}\n`).join('')
}

/** Includes the elapsed time if `seconds` is given. */
export function totalsText(outcomes: readonly TargetOutcome[], seconds?: number): string {
  const bugs = outcomes.filter(({ target }) => target.caughtBy !== null)
  const caught = bugs.filter((outcome) => outcome.asExpected === true).length
  const configs = outcomes.filter((outcome) => !bugs.includes(outcome) && !isUnstarted(outcome)).length
  const steps = outcomes.reduce((sum, outcome) => sum + outcome.steps, 0)
  const parts = [
    ...(bugs.length === 0 ? [] : [`${caught} of ${count(bugs.length, 'planted bug')} caught`]),
    ...(configs === 0 ? [] : [`${count(configs, 'configuration')} sampled`]),
    `${count(steps, 'step')}${seconds === undefined ? '' : ` in ${seconds.toFixed(1)} s`}`,
  ]
  return `${parts.join(', ')}${searchedWords(outcomes)}.`
}

/** Counts the configurations that were also searched, by completeness. */
function searchedWords(outcomes: readonly TargetOutcome[]): string {
  const searched = outcomes.filter((outcome) => outcome.searched !== undefined)
  if (searched.length === 0) return ''
  const areWhole = searched.filter(
    (outcome) => !outcome.unfinishedLiveness?.length && outcome.searched!.requested.isComplete,
  )
  const rest = searched.length - areWhole.length
  const parts = [
    ...(areWhole.length > 0 ? [`${areWhole.length} complete`] : []),
    ...(rest > 0 ? [`${rest} partial`] : []),
  ]
  const more = areWhole.length === searched.length ? '' : ' (`faultline exhaust` continues)'
  return `; exhaustive search: ${parts.join(', ')}${more}`
}

/** Reports the limits that applied to each configuration. */
export function effortText(
  outcomes: readonly TargetOutcome[],
  { seed, scheduler, runs, depth }: CheckContext,
  { dot, atMost, colors }: Style,
  isOverview: boolean,
): string {
  const steps = outcomes.find(({ stepsMax }) => stepsMax !== undefined)?.stepsMax
  const enough = steps === undefined ? '' : `, or ${count(steps, 'step')} where no bug is planted`
  const more = isOverview ? ' --thorough: ten times as much.' : ''
  const guided = outcomes.reduce((sum, outcome) => sum + (outcome.guided?.steps ?? 0), 0)
  const guidedText = guided === 0 ? '' : ` ${dot} ${count(guided, 'guided step')} in all`
  const each = `per configuration up to ${count(runs, 'run')}${enough}${guidedText}`
  return `${colors.dim(`seed ${seed} ${dot} scheduler ${scheduler} ${dot} ${each} ${dot} depth ${atMost} ${depth}.${more}`)}\n`
}

/** Example: `3 violations were expected, and are not drawn. To see one: faultline check …`. */
export function expectedViolationsHint(outcomes: readonly TargetOutcome[], { scheduler, seed }: CheckContext): string {
  const refuted = outcomes.flatMap((outcome) =>
    outcome.properties
      .filter(({ verdict, expected }) => verdict === 'invalid' && expected === 'refuted')
      .map(({ kind }) => ({ kind, target: outcome.target })),
  )
  // Prefer a history violation of an unmodified protocol, which interests most users.
  const isHistoryProperty = ({ kind, target }: (typeof refuted)[number]) =>
    target.caughtBy === null && kind === 'history'
  const shown = (refuted.find(isHistoryProperty) ?? refuted[0])?.target
  if (shown === undefined) return ''
  const setting = shown.caughtBy === null ? { config: shown.config } : {}
  const how =
    (seed === SEED_DEFAULT ? '' : ` --seed ${seed}`) +
    (scheduler === schedulerDefault.name ? '' : ` --scheduler ${scheduler}`)
  const [were, are] = refuted.length === 1 ? ['was', 'is'] : ['were', 'are']
  return `${count(refuted.length, 'violation')} ${were} expected, and ${are} not drawn. To see one: ${commandForTarget('check', shown, setting)}${how}\n`
}
