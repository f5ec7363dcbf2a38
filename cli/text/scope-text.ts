/** Collects what a check covered, what it left out, and the commands that cover more. */

import type { LivenessCut } from '../../explore/exhaustive/index.js'
import { DEPTH_DEFAULT, schedulerDefault } from '../../explore/index.js'
import { isQuiescenceProperty, isReachability } from '../../kernel/base/property-kinds/index.js'
import { FAILURE_PROPERTIES } from '../../properties/kinds/failures/index.js'
import { isLiveness } from '../../properties/kinds/index.js'
import type { WithUnreached } from '../../runner/check/causes/index.js'
import { laterStatesText } from '../../runner/check/deadlines/index.js'
import {
  BAIL,
  type CheckContext,
  type CheckedProperty,
  checkAssumptions,
  isCutByViolation,
  isPassCutShort,
  isSkipped,
  isSkippedByBail,
  type TargetOutcome,
} from '../../runner/check/index.js'
import { type FaultTrials, settingOf } from '../../runner/check/suggestions/index.js'
import {
  assumptionPhrases,
  constraintQualifier,
  costlyStepsTexts,
  coveredBudgets,
  findUnchecked,
  livenessGaps,
  otherStreamsText,
  progressGapTexts,
  proofRelianceText,
  provedScopesText,
  raisedBoundsText,
  searchHints,
  skippedWorlds,
  type Unchecked,
  undecidedInWorldsTexts,
  unprovedPasses,
  worldsText,
} from '../../runner/check/wording/index.js'
import { configName } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { skippedDeadlinesTexts, unreachedConstantsTexts } from '../../runner/summary/index.js'
import { count, escapeInvisible } from '../../traces/render/index.js'
import { coverageLines } from './coverage-text.js'
import type { Extent } from './extent-text.js'
import { guidedLines, isGuidedNotable } from './guided-text.js'
import { neverRanLine, neverRanLines } from './never-ran-text.js'
import { nextSteps, withAnomaliesStep } from './next-commands.js'
import { scopeLines } from './scope-lines.js'
import { hasOnlyCounterexamples } from './sole-failure.js'
import type { Style } from './style.js'

type ReportContext = CheckContext & FaultTrials & WithUnreached

/** Whether the target has violations, and no verdict that its scope qualifies. */
export const hasNoPass = (outcome: TargetOutcome): boolean =>
  hasOnlyCounterexamples(outcome, (property) => isPassCutShort(outcome, property))

/** All that the extent says about targets without a pass: why the others have no verdict. */
export const endingExtent = (configs: readonly TargetOutcome[], all = configs): Extent => ({
  scope: [],
  assumes: [],
  checked: [],
  notChecked: endingTexts(configs, all),
  next: [],
})

/** Whether these configurations of one suite have violations, and no pass among them. */
export const haveNoPass = (configs: readonly TargetOutcome[]): boolean =>
  configs.some(hasNoPass) &&
  configs.every((each) => hasNoPass(each) || each.properties.every((property) => isOpen(each, property)))

const isOpen = (outcome: TargetOutcome, property: CheckedProperty): boolean =>
  property.verdict === 'unknown' ||
  isPassCutShort(outcome, property) ||
  (isReachability(property) && property.verdict === 'valid')

/**
 * The extent of a target that is reported property by property. Its effort and limits qualify its verdicts, so they are always
 * stated. Without `advises`, as below a counterexample, where the next step is to fix it, other settings and commands are not.
 */
export function targetExtent(outcome: TargetOutcome, context: ReportContext, style: Style, advises: boolean): Extent {
  const settings = advises ? uncheckedSettings([outcome], context) : []
  const gaps = [
    ...settings.map(({ what }) => what),
    ...(advises ? unsearchedStates([outcome]) : []),
    ...livenessGaps(livenessCutsOf(outcome)),
    ...cutRuns([outcome], context),
    ...costlyStepsTexts([outcome]),
    // A pass with an expected violation gets no advice below its counterexample, but is still a pass.
    ...(advises || (context.isByExpectation && outcome.asExpected) ? progressGapTexts([outcome]) : []),
  ]
  const neverRan = isVerbose()
    ? neverRanLine(outcome.target, [], context.unreached?.get(outcome.target), style)
    : neverRanLines([outcome], context, style)
  return {
    scope: scopeOf([outcome]),
    assumes: [assumesText([outcome])],
    checked: [
      effortText(outcome, context),
      ...worldsTexts([outcome]),
      proofRelianceText([outcome]) ?? '',
      ...provedScopeTexts([outcome]),
    ],
    notChecked: [gaps.join('; '), ...(advises || isVerbose() ? neverRan : []), ...endingTexts([outcome])],
    hints: advises ? searchHints(outcome) : [],
    next:
      advises && !isStopped(outcome)
        ? withAnomaliesStep(
            outcome.target,
            settings,
            nextSteps([outcome], settings, context, context.isByExpectation ? [outcome] : []),
          )
        : [],
  }
}

/** The runs that ended at the depth, except in configurations whose passes rest on a complete search. */
function cutRuns(outcomes: readonly TargetOutcome[], { depth }: CheckContext): string[] {
  const isCovered = (each: TargetOutcome): boolean =>
    each.searched?.requested.isComplete === true && unprovedPasses(each).length === 0
  const cut = outcomes.filter((each) => !isCovered(each) && each.coverage?.ends.depth)
  if (cut.length === 0) return []
  const runs = cut.reduce((sum, each) => sum + each.coverage!.ends.depth, 0)
  const [limit, ...others] = new Set(cut.map((each) => each.depth ?? depth))
  const limitText = others.length === 0 ? `the limit of ${count(limit!, 'step')}` : 'their limit of steps'
  return [`the ends of ${count(runs, 'run')} that reached ${limitText} (--depth)`]
}

/** The statistics of `--verbose`, or else those of a guided search that is worth a mention. */
export function targetDetailLines(outcome: TargetOutcome, context: CheckContext, style: Style): string[] {
  if (isVerbose()) return coverageLines(outcome, context, style)
  const isShown =
    isGuidedNotable(outcome, context) || (outcome.guided?.end === 'skipped' && context.guided?.isRequested)
  const lines = isShown ? guidedLines(outcome, context) : []
  return lines.map((line, i) => escapeInvisible(i === 0 ? `Guided search: ${line}` : `  ${line}`))
}

interface FilesExtentOptions {
  readonly isOverview: boolean
  readonly quiet?: boolean | undefined
  readonly hasFailed?: boolean
}

/** For the targets that got one line each: the configurations of files, or of the catalogue. */
export function filesExtent(
  outcomes: readonly TargetOutcome[],
  context: ReportContext,
  style: Style,
  { isOverview, quiet, hasFailed }: FilesExtentOptions,
): Extent | undefined {
  const configs = outcomes.filter(({ target, properties }) => target.caughtBy === null && !properties.some(isSkipped))
  if (configs.length === 0 || outcomes.some(({ properties }) => properties.some(isSkippedByBail))) return undefined
  const finished = configs.filter((each) => !isStopped(each)).length
  const runs = configs.reduce((sum, each) => sum + each.runs, 0)
  const effort = `${finished === configs.length ? '' : `${finished} of `}${count(configs.length, 'configuration')}${runs === 0 ? '' : `, ${count(runs, 'run')} in all`} (${settingsText(context, configs)})`
  const suites = [...new Set(configs.map(({ target }) => target.suite))]
  const bySuite = suites.map((suite) => configs.filter(({ target }) => target.suite === suite))
  const withPasses = hasFailed ? bySuite.filter((own) => !haveNoPass(own)) : bySuite
  if (withPasses.length === 0) return endingExtent(configs, outcomes)
  const ofSuites = isOverview ? [] : withPasses
  const forEachSuite = (textsOf: (own: readonly TargetOutcome[]) => readonly string[]): string[] =>
    ofSuites.flatMap((own) =>
      textsOf(own).map((text) => (suites.length === 1 || text === '' ? text : `${own[0]!.target.name}: ${text}`)),
    )
  const advises = !quiet && configs.every(({ asExpected }) => asExpected !== false)
  const settingsOf = (own: readonly TargetOutcome[]): Unchecked[] => (advises ? uncheckedSettings(own, context) : [])
  const gapsOf = (own: readonly TargetOutcome[]): string[] => [
    [
      ...settingsOf(own).map(({ what }) => what),
      ...(advises ? unsearchedStates(own) : []),
      ...skippedDeadlinesTexts(own),
      ...limitedLiveness(own),
      ...cutRuns(own, context),
      ...costlyStepsTexts(own),
      ...(advises ? progressGapTexts(own) : []),
    ].join('; '),
  ]
  return {
    scope: forEachSuite(scopeOf),
    assumes: forEachSuite((own) => [assumesText(own)]),
    checked: [
      isOverview ? `${effort}. Each got a short check: name a protocol for a full one.` : effort,
      ...forEachSuite((own) => [...worldsTexts(own), proofRelianceText(own) ?? '', ...provedScopeTexts(own)]),
    ],
    notChecked: [
      ...forEachSuite(gapsOf),
      ...(advises ? ofSuites.flatMap((own) => neverRanLines(own, context, style, suites.length > 1)) : []),
      ...endingTexts(configs, outcomes),
    ],
    hints: quiet ? [] : forEachSuite((own) => own.map(searchHints).find((hints) => hints.length > 0) ?? []),
    next:
      advises && finished === configs.length
        ? nextSteps(ofSuites.flat(), ofSuites.flatMap(settingsOf), context, outcomes)
        : [],
  }
}

function worldsTexts(outcomes: readonly TargetOutcome[]): string[] {
  const raised = outcomes.flatMap(({ raisedBounds }) => raisedBounds ?? [])
  return [
    ...outcomes.flatMap(({ worlds }) => (worlds === undefined ? [] : worldsText(worlds))),
    ...(raised.length === 0 ? [] : [raisedBoundsText(raised)]),
  ]
}

const isStopped = ({ interrupted, isCutShort, properties }: TargetOutcome): boolean =>
  isCutShort === true ||
  (interrupted !== undefined && interrupted !== BAIL.reason && !properties.some(isSkippedByBail)) ||
  properties.some(({ cause }) => cause === 'interrupted')

/** `all` includes the planted bugs. */
function endingTexts(configs: readonly TargetOutcome[], all = configs): string[] {
  const cut = configs.filter(isCutByViolation)
  const mayFinish = (each: TargetOutcome): boolean =>
    isStopped(each) &&
    !each.lacksTool &&
    each.error === undefined &&
    !Object.values(FAILURE_PROPERTIES).some((name) => each.ledger.hasWitness(name))
  return [
    cut.some(({ isCutByOtherConfig }) => isCutByOtherConfig)
      ? 'A violation ended the search of the other configurations and properties; --config and --property check one alone.'
      : cut.length > 0
        ? 'A violation ended the search for the other properties; --property checks one alone.'
        : '',
    all.some(mayFinish) ? 'The check was stopped early. Let it finish, with a higher limit if one stopped it.' : '',
  ]
}

function effortText(outcome: TargetOutcome, context: CheckContext): string {
  const { runs, lateRuns, searched, guided, target, properties, ledger } = outcome
  const unjudged = target.caughtBy === null ? unprovedPasses(outcome).length : 0
  const except = unjudged === 0 ? '' : ` (except for ${count(unjudged, 'property')})`
  const search = searched?.requested
  const liveness = properties.filter(isLiveness).map(({ name }) => ledger.about(name))
  const states = search?.isComplete
    ? `${search.states === 1 ? 'the only reachable state' : `all ${count(search.states, 'reachable state')}`}${constraintQualifier(target)}${except}`
    : search && `all states within ${count(search.steps, 'step')}`
  // Liveness has a search of its own, which may be complete although the other one is not.
  const isLivenessComplete = !search?.isComplete && liveness.some((facts) => facts.searched?.end === 'complete')
  const continued = runs > 0 ? 0 : Math.max(0, ...liveness.map(({ sampled }) => sampled?.runs ?? 0))
  const seeded = [
    ...(runs === 0 ? [] : [count(runs, 'run')]),
    ...(continued === 0 ? [] : [`${count(continued, 'run')} continued fairly`]),
    ...(lateRuns === 0 ? [] : [`${count(lateRuns, 'run')} with long delays`]),
    ...(guided?.steps ? [count(guided.steps, 'guided step')] : []),
  ]
  return [
    ...seeded.map((text, i) => (i === 0 ? `${text} (${settingsText(context, [outcome])})` : text)),
    ...(states && !(isLivenessComplete && search?.steps === 0) ? [states] : []),
    ...(isLivenessComplete ? [`all reachable states${constraintQualifier(target)}, for liveness`] : []),
    ...laterStatesText(outcome.laterSearches),
    ...otherStreamsText(outcome),
  ].join(', ')
}

function settingsText({ seed, scheduler, depth }: CheckContext, outcomes: readonly TargetOutcome[]): string {
  // A configuration with a long workload has a depth of its own.
  const depths = new Set(outcomes.map((each) => each.depth ?? depth))
  const deepest = Math.max(...depths)
  return [
    `seed ${seed}`,
    ...(isVerbose() || scheduler !== schedulerDefault.name ? [`scheduler ${scheduler}`] : []),
    ...(isVerbose() || deepest !== DEPTH_DEFAULT ? [`depth ${depths.size > 1 ? 'up to ' : ''}${deepest}`] : []),
  ].join(', ')
}

function scopeOf(outcomes: readonly TargetOutcome[]): string[] {
  const settings = outcomes.map((each) => ({ target: each.target, budgets: coveredBudgets(each.budgets, each) }))
  return scopeLines(settings)
}

export const assumesText = (outcomes: readonly TargetOutcome[]): string =>
  assumptionPhrases(outcomes.map(checkAssumptions)).join('; ')

export const provedScopeTexts = (outcomes: readonly TargetOutcome[]): string[] =>
  outcomes.flatMap((outcome) => {
    const text = provedScopesText(outcome, isVerbose())
    return text === undefined ? [] : `${outcomes.length > 1 ? `${configName(outcome.target)}: ` : ''}Proved ${text}.`
  })

const livenessCutsOf = ({ properties, ledger }: TargetOutcome): LivenessCut[] =>
  properties.flatMap(({ name, verdict, upTo }) =>
    verdict === 'valid' && upTo !== undefined
      ? (ledger.about(name).searched?.cut ?? { bounds: upTo, isWaiting: false })
      : [],
  )

function limitedLiveness(outcomes: readonly TargetOutcome[]): string[] {
  const limited = outcomes.filter((each) => livenessCutsOf(each).length > 0)
  return limited.length === 0
    ? []
    : [`liveness beyond the limits of the search in ${count(limited.length, 'configuration')}`]
}

function unsearchedStates(outcomes: readonly TargetOutcome[]): string[] {
  const open = outcomes.filter((each) => each.target.caughtBy === null && unprovedPasses(each).length > 0)
  if (open.length === 0) return []
  if (outcomes.length > 1) return [`all states of ${count(open.length, 'configuration')}`]
  const search = open[0]!.searched?.requested
  if (search?.isComplete) return [`all states for ${count(unprovedPasses(open[0]!).length, 'property')}`]
  return search === undefined ? ['all states'] : ['deeper states', ...sampledProgress(unprovedPasses(open[0]!))]
}

/** A search that hits its limit probes only some of its states for a run that can never become quiescent. */
export const sampledProgress = (passes: readonly { readonly kind: string }[]): string[] =>
  passes.some(isQuiescenceProperty) ? ['whether a run can finish from every state'] : []

export function uncheckedSettings(
  outcomes: readonly TargetOutcome[],
  context: CheckContext & FaultTrials,
): Unchecked[] {
  const { target } = outcomes[0]!
  // If the check was stopped before any worker had built the cluster, its function may be what hangs.
  const isUnbuilt = outcomes.every(({ budgets, interrupted }) => budgets === undefined && interrupted !== undefined)
  if (target.caughtBy !== null || isUnbuilt) return []
  const settings = findUnchecked('check', outcomes.map(settingOf), context.faults, context.failingFaults?.get(target))
  const constants = unreachedConstantsTexts(outcomes).map((what) => ({ what }))
  const undecided = outcomes.flatMap(({ worlds }) => undecidedInWorldsTexts(target.suite.properties, worlds))
  return [...settings, ...skippedWorlds(target, context), ...undecided.map((what) => ({ what })), ...constants]
}

export const uncheckedLead = ({ what, command, isExample }: Unchecked): string =>
  `Not checked: ${what}.${command === undefined ? '' : isExample ? ' Try one:' : ' Try:'}`
