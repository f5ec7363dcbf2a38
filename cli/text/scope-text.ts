/** The lines of a report that say what was checked, what was not, and which command checks that. */

import { DEPTH_DEFAULT, schedulerDefault } from '../../explore/index.js'
import { ASSERTIONS_HOLD } from '../../properties/internal.js'
import type { WithUnreached } from '../../runner/causes/index.js'
import {
  type CheckContext,
  type CheckedProperty,
  isCutByViolation,
  isSkippedByBail,
  isUnstarted,
  type TargetOutcome,
} from '../../runner/check/index.js'
import {
  commandForTarget,
  constraintQualifier,
  coveredBudgets,
  findUnchecked,
  furtherLivenessSearch,
  furtherProof,
  listText,
  proofRelianceText,
  type Unchecked,
  unprovedPasses,
} from '../../runner/check/wording/index.js'
import { applicableFaults, type Target } from '../../runner/loading/index.js'
import { SEED_DEFAULT } from '../../runner/options/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { type FaultTrials, settingOf } from '../../runner/suggestions/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import { coverageLines } from './coverage-text.js'
import { guidedLines, isGuidedNotable } from './guided-text.js'
import { neverRanLine, neverRanLines } from './never-ran-text.js'
import { scopeSentence } from './scope-sentence.js'
import type { Style } from './style.js'
import { wrapped } from './wrap.js'

/** The effort and the limits of a target. They qualify its verdicts, so `--quiet` keeps them. */
export function targetEffortLines(outcome: TargetOutcome, context: CheckContext, style: Style): string[] {
  if (isUnstarted(outcome)) return []
  const cutOff = outcome.coverage?.ends.depth ?? 0
  const sentences = [
    ...effortSentence(outcome, context),
    ...scopeOf([outcome]),
    ...(cutOff === 0
      ? []
      : [`${count(cutOff, 'run')} reached the limit of ${count(context.depth, 'step')} (--depth).`]),
    ...relianceSentence([outcome]),
    ...cutByViolationSentence([outcome]),
  ]
  const lines = sentences.length === 0 ? [] : wrapped(escapeInvisible(sentences.join(' ')), style, 0)
  return [...lines, ...finishingAdvice([outcome])]
}

/** Below a counterexample the next step is to fix it, so what was not checked is left out. */
export function targetAdviceLines(
  outcome: TargetOutcome,
  context: CheckContext & WithUnreached,
  style: Style,
  isDrawn: boolean,
): string[] {
  if (isUnstarted(outcome)) return []
  const { guided } = outcome
  const isGuidedShown = isGuidedNotable(outcome) || (guided?.end === 'skipped' && context.guided?.isRequested)
  const details = isVerbose()
    ? [
        ...coverageLines(outcome, context, style),
        ...neverRanLine(outcome.target, [], context.unreached?.get(outcome.target), style),
      ]
    : [
        ...(isGuidedShown
          ? guidedLines(outcome, context).map((line, i) =>
              escapeInvisible(i === 0 ? `Guided search: ${line}` : `  ${line}`),
            )
          : []),
        ...(isDrawn ? [] : neverRanLines([outcome], context, style)),
      ]
  const unchecked = isDrawn ? [] : [...uncheckedSettings([outcome], context), ...unsearched([outcome], context)]
  return [...details, ...uncheckedLines(unchecked)]
}

const isStopped = ({ interrupted, isCutShort, properties }: TargetOutcome): boolean =>
  isCutShort === true ||
  (interrupted !== undefined && !properties.some(isSkippedByBail)) ||
  properties.some(({ cause }) => cause === 'interrupted')

const finishingAdvice = (outcomes: readonly TargetOutcome[]): string[] =>
  outcomes.some(
    (each) =>
      isStopped(each) && !each.lacksTool && each.error === undefined && !each.ledger.hasWitness(ASSERTIONS_HOLD),
  )
    ? ['The check was stopped early. Run it again and let it finish, with a higher limit if one stopped it.']
    : []

function effortSentence(outcome: TargetOutcome, context: CheckContext): string[] {
  const { runs, lateRuns, searched, guided, target } = outcome
  const unjudged = target.caughtBy === null ? unprovedPasses(outcome).length : 0
  const except = unjudged === 0 ? '' : ` (except for ${count(unjudged, 'property')})`
  const search = searched?.requested
  const states = search?.isComplete
    ? `${search.states === 1 ? 'the only reachable state' : `all ${count(search.states, 'reachable state')}`}${constraintQualifier(target)}${except}`
    : search && `every state within ${count(search.steps, 'step')}`
  const seeded = [
    ...(runs === 0 ? [] : [count(runs, 'random run')]),
    ...(lateRuns === 0 ? [] : [`${count(lateRuns, 'run')} with late messages`]),
    ...(guided?.steps ? [count(guided.steps, 'guided step')] : []),
  ]
  const parts = [
    ...seeded.map((text, i) => (i === 0 ? `${text} (${settingsText(context)})` : text)),
    ...(states === undefined ? [] : [states]),
  ]
  return parts.length === 0 ? [] : [`Checked ${listText(parts)}.`]
}

const settingsText = ({ seed, scheduler, depth }: CheckContext): string =>
  [
    `seed ${seed}`,
    ...(isVerbose() || scheduler !== schedulerDefault.name ? [`scheduler ${scheduler}`] : []),
    ...(isVerbose() || depth !== DEPTH_DEFAULT ? [`depth ${depth}`] : []),
  ].join(', ')

function scopeOf(outcomes: readonly TargetOutcome[], subject?: string): string[] {
  const settings = outcomes.map((each) => ({ target: each.target, budgets: coveredBudgets(each.budgets, each) }))
  return [scopeSentence(settings, subject) ?? []].flat()
}

const cutByViolationSentence = (outcomes: readonly TargetOutcome[]): string[] =>
  outcomes.some(isCutByViolation)
    ? ['A violation ended the search for the other properties; --property searches for one alone.']
    : []

function relianceSentence(outcomes: readonly TargetOutcome[]): string[] {
  const reliance = proofRelianceText(outcomes)
  return reliance === undefined ? [] : [`Proved ${reliance}.`]
}

/** For the targets that got one line each: the configurations of files, or of the catalogue. */
export function filesScopeLines(
  outcomes: readonly TargetOutcome[],
  context: CheckContext,
  style: Style,
  { isOverview, quiet }: { readonly isOverview: boolean; readonly quiet?: boolean | undefined },
): string[] {
  const configs = outcomes.filter(({ target }) => target.caughtBy === null)
  const hasFailed = configs.some(({ asExpected }) => asExpected === false)
  if (configs.length === 0 || outcomes.some(({ properties }) => properties.some(isSkippedByBail))) return []
  const finished = configs.filter((each) => !isStopped(each)).length
  const part = finished === configs.length ? 'Checked' : `Finished ${finished} of`
  const suites = [...new Set(configs.map(({ target }) => target.suite))]
  const ofSuites = isOverview ? [] : suites.map((suite) => configs.filter(({ target }) => target.suite === suite))
  const sentences = [
    `${part} ${count(configs.length, 'configuration')} (${settingsText(context)}).`,
    ...ofSuites.flatMap((own) => scopeOf(own, suites.length === 1 ? '' : ` of ${own[0]!.target.name}`)),
    ...(isOverview
      ? ['Each got a short check: name a protocol for a full one.']
      : relianceSentence(configs.filter(({ asExpected }) => asExpected !== false))),
    ...cutByViolationSentence(configs),
  ]
  const bySuite = hasFailed || quiet ? [] : ofSuites
  const unchecked = [
    ...bySuite.flatMap((own) => uncheckedSettings(own, context)),
    ...unsearched(bySuite.flat(), context),
  ]
  return [
    ...wrapped(escapeInvisible(sentences.join(' ')), style, 0),
    ...bySuite.flatMap((own) => neverRanLines(own, context, style, bySuite.length > 1)),
    ...uncheckedLines(unchecked),
    ...wholeBudgetAdvice(bySuite.flat(), context),
    ...finishingAdvice(outcomes),
  ]
}

/** The configurations of a file share the default runs, so one that is not proved may deserve a check of its own. */
function wholeBudgetAdvice(outcomes: readonly TargetOutcome[], context: CheckContext): string[] {
  const wholeRuns = (target: Target): number =>
    context.groups?.find(({ targets }) => targets.includes(target))?.shareOf?.(target, [target]).runs ?? 0
  const short = outcomes.find((each) => unprovedPasses(each).length > 0 && each.runs < wholeRuns(each.target))
  if (short === undefined || context.quick !== undefined || outcomes.some(isStopped)) return []
  const { target } = short
  const faults = applicableFaults(target, context.faults)
  const command = commandForTarget('check', target, { config: target.config, faults })
  return [`The configurations shared the runs. To give one ${count(wholeRuns(target), 'run')}: ${command}`]
}

export function uncheckedSettings(
  outcomes: readonly TargetOutcome[],
  context: CheckContext & FaultTrials,
): Unchecked[] {
  const { target } = outcomes[0]!
  if (target.caughtBy !== null) return []
  return findUnchecked('check', outcomes.map(settingOf), context.faults, context.failingFaults?.get(target))
}

/** Of several configurations, the first stands for all. */
function unsearched(outcomes: readonly TargetOutcome[], context: CheckContext): Unchecked[] {
  // After a stop, the next step is to finish this check.
  if (outcomes.some(isStopped)) return []
  const entryOf = (commandOf: typeof furtherProof, whatOf: (first: TargetOutcome) => string): Unchecked[] => {
    const open = outcomes.filter((outcome) => commandOf(outcome, context) !== undefined)
    if (open.length === 0) return []
    const where = outcomes.length === 1 ? '' : ` of ${count(open.length, 'configuration')}`
    return [{ what: whatOf(open[0]!) + where, command: commandOf(open[0]!, context)!, isExample: open.length > 1 }]
  }
  const statesOf = (outcome: TargetOutcome): string => {
    const search = outcome.searched?.requested
    if (outcomes.length > 1 || search === undefined) return 'all states'
    if (!search.isComplete) return `states beyond ${count(search.steps, 'step')}`
    return `all states for ${count(unprovedPasses(outcome).length, 'property')}`
  }
  return [...entryOf(furtherProof, statesOf), ...entryOf(furtherLivenessSearch, () => 'liveness in all states')]
}

/** Commands are not wrapped, so that they can be pasted. */
export const uncheckedLines = (unchecked: readonly Unchecked[]): string[] =>
  unchecked.map((each) => [escapeInvisible(uncheckedLead(each)), each.command ?? []].flat().join(' '))

export const uncheckedLead = ({ what, command, isExample }: Unchecked): string =>
  `Not checked: ${what}.${command === undefined ? '' : isExample ? ' Try one:' : ' Try:'}`

export const isUndeclared = ({ target }: TargetOutcome, { verdict, expected, inherited }: CheckedProperty): boolean =>
  target.caughtBy === null && verdict === 'invalid' && expected === null && inherited === undefined

/** Names the command that draws one of the violations that do not count: one without an expectation, or else a known one. */
export function knownViolationsLines(outcomes: readonly TargetOutcome[], { scheduler, seed }: CheckContext): string[] {
  const undeclared = outcomes.find((each) => each.properties.some((property) => isUndeclared(each, property)))?.target
  const known = outcomes.flatMap(({ target, properties }) =>
    properties
      .filter(({ verdict, expected }) => verdict === 'invalid' && expected === 'refuted')
      .map(({ kind }) => ({ kind, target })),
  )
  // Prefer a history violation of an unmodified protocol, which interests most users.
  const preferred = known.find(({ kind, target }) => target.caughtBy === null && kind === 'history') ?? known[0]
  const shown = undeclared ?? preferred?.target
  if (shown === undefined || outcomes.some(({ asExpected }) => asExpected === false)) return []
  const violation = undeclared === undefined ? 'known violation' : 'violation with no expectation'
  const [what, setting] = shown.caughtBy === null ? [violation, { config: shown.config }] : ['planted bug', {}]
  const how =
    (seed === SEED_DEFAULT ? '' : ` --seed ${seed}`) +
    (scheduler === schedulerDefault.name ? '' : ` --scheduler ${scheduler}`)
  return [`To see a ${what}: ${commandForTarget('check', shown, setting)}${how}`]
}
