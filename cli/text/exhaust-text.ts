/** The verdicts, the extent and the statistics of a search of `exhaust`, in words. */

import { relianceText } from '../../explore/exhaustive/explicit/reduction/index.js'
import {
  coveredSteps,
  describeLimitHit,
  livenessCutOf,
  nameEndingViolation,
  type SearchReport,
} from '../../explore/exhaustive/index.js'
import { isLiveness, isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../kernel/index.js'
import { hasRunLater } from '../../runner/check/deadlines/index.js'
import {
  assumptionPhrases,
  budgetsText,
  constraintQualifier,
  coveredBudgets,
  errorBudgetOf,
  findUnchecked,
  livenessGaps,
  livenessPassText,
  progressGapTexts,
} from '../../runner/check/wording/index.js'
import {
  compareWithRecord,
  type ExhaustContext,
  type ExhaustOutcome,
  memoHitRate,
  recordedLines,
  searchAssumptions,
  symbolicSearchHint,
} from '../../runner/exhaust/index.js'
import { hasOnlyScripts, type Target } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { sizeText } from '../../runner/search/index.js'
import { unreachedConstantsTexts } from '../../runner/summary/index.js'
import type { Trace } from '../../traces/index.js'
import { count, withCommas } from '../../traces/render/index.js'
import { freeTimerGaps, unboundedTimerGaps } from './added-timers-text.js'
import { clockStepsAfter, furtherWorkPhrases } from './after-search.js'
import { provedEarlier, stepsToChange } from './changed-scope-text.js'
import { expectedText, thrownText } from './check-text.js'
import { boundsFirst, type LabelledLine, neverText } from './coverage-text.js'
import { missingViolationText } from './expectations.js'
import type { Extent } from './extent-text.js'
import { growthLines } from './growth-text.js'
import { neverRanLine } from './never-ran-text.js'
import { resumeStep, stepsThatCheck, withAnomaliesStep } from './next-commands.js'
import type { SaidAbove } from './said-above.js'
import { scopeLines } from './scope-lines.js'
import { sampledProgress } from './scope-text.js'
import type { Style } from './style.js'
import { diagramsText, interruptionText, isRefused, symbolicPhrases } from './symbolic-text.js'

type Property = ExhaustOutcome['properties'][number]

/** Without `advises`, as below a counterexample, where the next step is to fix it, only the limits of the verdicts are stated. */
export function searchExtent(outcome: ExhaustOutcome, context: ExhaustContext, style: Style, advises: boolean): Extent {
  const { faults, failingFaults, unreached, isResumable, argv } = context
  const { report, target, properties } = outcome
  const time = report === undefined ? '' : `, in ${outcome.seconds.toFixed(1)} s`
  const checked = [[...extentPhrases(outcome, false), ...furtherWorkPhrases(outcome)].join(', ') + time]
  const resume = isResumable && argv ? [resumeStep(argv, outcome.isOverMemoryLimit === true, report?.end)] : undefined
  if (report === undefined || isRefused(report))
    return { scope: [], assumes: [], checked, notChecked: [], next: resume ?? [] }
  const setting = { target, budgets: report.budgets, activity: report.activity }
  const settings = advises ? findUnchecked('exhaust', [setting, ...provedEarlier(context)], faults, failingFaults) : []
  const passes = properties.filter(({ verdict }) => verdict === 'valid')
  const probed = passes.find(({ probedStates }) => probedStates !== undefined)?.probedStates
  const gaps = [
    ...settings.map(({ what }) => what),
    ...unreachedConstantsTexts([context]),
    ...(describeLimitHit(report) === '' ? [] : [`the states beyond --${report.end}`, ...sampledProgress(passes)]),
    ...freeTimerGaps(report),
    ...unboundedTimerGaps(target, report),
    ...livenessGaps(passes.flatMap(({ name }) => livenessCutOf(name, report) ?? [])),
    ...(probed === undefined ? [] : [`that runs can finish, except from ${count(probed, 'state')}`]),
    ...(advises ? progressGapTexts([outcome]) : []),
  ]
  const handlersNever = report.never.handlersNever.filter((name) => !hasRunLater(outcome.laterSearches, name))
  const neverRan = advises ? neverRanLine(target, isVerbose() ? [] : handlersNever, unreached, style) : []
  const steps = [...stepsToChange(outcome, context), ...stepsThatCheck(settings), ...clockStepsAfter(outcome)]
  return {
    scope: scopeLines([{ target, budgets: coveredBudgets(report.budgets, outcome) }]),
    assumes: [assumptionPhrases([searchAssumptions(outcome)]).join('; ')],
    checked,
    notChecked: [gaps.join('; '), ...neverRan],
    next: resume ?? (advises ? withAnomaliesStep(target, settings, steps) : steps),
  }
}

/** Describes the verdict of a property. */
export const exhaustVerdictText = (property: Property, outcome: ExhaustOutcome): string =>
  findingText(property, outcome) + missingViolationText(property, outcome)

export function findingText(property: Property, outcome: ExhaustOutcome, said?: SaidAbove): string {
  const { kind, verdict, reason, length } = property
  if (verdict === 'unknown') return `unknown: ${reason}`
  if (verdict === 'invalid') return violatedText(property, outcome) + expectedText(property, outcome, said)
  if (isLiveness({ kind })) return livenessPassText(property, constraintQualifier(outcome.target))
  if (isScript({ kind })) return `followed in ${count(length!, 'step')}`
  if (isReachability({ kind }) && outcome.report?.order === 'symbolic') return 'reached'
  if (isReachability({ kind })) return `reached in ${count(length!, 'step')}`
  if (property.probedStates !== undefined)
    return `passed in every quiescent state; that runs can finish was checked from only ${count(property.probedStates, 'state')}`
  const limit = describeLimitHit(outcome.report!)
  return limit ? `passed ${limit}` : `proved${constraintQualifier(outcome.target)}`
}

function violatedText(property: Property, { report, counterexamples }: ExhaustOutcome): string {
  const { name, kind, verdict, reason, length } = property
  if (isReachability({ kind })) return `violated, ${reason}${higherBoundText(property, report)}`
  const trace = counterexamples.get(name)
  if (trace?.verdict === 'unknown') return 'violated and makes no progress in another run'
  if (isLiveness({ kind }) || trace?.lasso !== undefined) return `violated in ${lassoText(trace, length!)}`
  const threw = thrownText({ verdict, ...(reason === undefined ? {} : { reason }) })
  if (property.fromScript !== undefined)
    return `violated in ${count(length!, 'step')} (found from the script '${property.fromScript}')${threw}`
  const isShortest = report?.order === 'breadth-first' && (trace === undefined || trace.minimality === 'shortest')
  return `violated in ${count(trace?.steps.length ?? length!, 'step')}${isShortest ? ' (the shortest)' : ''}${threw}`
}

/** A bound only keeps the search small, so what lies beyond it is no fault of the design. */
function higherBoundText({ expected, length }: Property, report: SearchReport | undefined): string {
  const isBounded = expected === 'holds' && length === undefined && (report?.budgetsSpent.timeout ?? 0) > 0
  return isBounded ? `; it may need more than ${count(report!.budgets.timeout, 'timeout')}, which check tries` : ''
}

/** Example: `4 steps, of which the last 2 repeat forever`. */
function lassoText(trace: Trace | undefined, length: number): string {
  const steps = count(trace?.steps.length ?? length, 'step')
  if (trace?.lasso === undefined) return `${steps}, stem and cycle together`
  const cycle = trace.steps.length - trace.lasso.start
  if (cycle === 0) return `${steps}, after which nothing changes`
  return `${steps}, of which the last ${cycle === 1 ? 'repeats' : `${cycle} repeat`} forever`
}

const SEARCH_END_TEXTS: Readonly<Record<SearchReport['end'], (report: SearchReport) => string>> = {
  complete: () => 'every reachable state',
  depth: (report) => `every state within ${count(coveredSteps(report), 'step')}`,
  states: (report) => `every state within ${count(coveredSteps(report), 'step')}, and some beyond`,
  violation: (report) =>
    `stopped at ${nameEndingViolation(report)}, ${count(coveredSteps(report), 'step')} from the start`,
  reached: () => 'stopped at the first witness',
  stop: (report) => `${interruptionText(report)}; every state within ${count(coveredSteps(report), 'step')} was judged`,
  running: (report) => `interrupted; every state within ${count(coveredSteps(report), 'step')} was judged`,
}

/** A depth-first search covers no depth completely, so these texts claim none. */
const DEPTH_FIRST_END_TEXTS: Partial<typeof SEARCH_END_TEXTS> = {
  states: () => 'some states, depth first',
  violation: (report) => `stopped at ${nameEndingViolation(report)}, depth first`,
  stop: (report) => `${interruptionText(report)}, depth first; ${count(report.judged, 'state')} judged`,
  running: (report) => `interrupted, depth first; ${count(report.judged, 'state')} judged`,
}

/** Example: `16,668 states · 32,971 counting repeats · depth 21 · every reachable state · no faults`. */
export const statisticsText = (outcome: ExhaustOutcome, { dot, atMost }: Style): string =>
  searchPhrases(outcome, atMost).join(` ${dot} `)

/** Describes the extent of the search. Omits timings, so the result is deterministic. */
export function searchPhrases(outcome: ExhaustOutcome, atMost: string): string[] {
  const { report, target } = outcome
  const hasFaults = report !== undefined && modelKind(target.protocol).hasFaults
  return [
    ...extentPhrases(outcome, true),
    ...(hasFaults ? [budgetsText(coveredBudgets(report.budgets, outcome), { atMost }, errorBudgetOf(target))] : []),
  ]
}

function extentPhrases({ report, interrupted, target }: ExhaustOutcome, hasStatistics: boolean): string[] {
  if (!report && hasOnlyScripts(target)) return ['only the ways to follow the script']
  if (!report) return [`no state was judged: ${interrupted ?? 'an assertion failed in init'}`]
  if (report.order === 'symbolic') return symbolicPhrases(report)
  return [
    `${count(report.distinct, 'state')}${(report.reductions.symmetry?.permutations ?? 1) > 1 ? ' up to symmetry' : ''}`,
    ...(hasStatistics
      ? [
          `${withCommas(report.generated)} counting repeats`,
          `${report.order === 'depth-first' ? 'longest path' : 'depth'} ${report.statesPerDepth.length}`,
        ]
      : []),
    ((report.order === 'depth-first' ? DEPTH_FIRST_END_TEXTS[report.end] : undefined) ?? SEARCH_END_TEXTS[report.end])(
      report,
    ) +
      (report.end === 'complete' ? constraintQualifier(target) : '') +
      relianceText(report.declarations),
  ]
}

/** The lines shown without `--verbose`: caveats, and anything that a flag requested. */
export function briefLines(outcome: ExhaustOutcome, context: ExhaustContext, style: Style): LabelledLine[] {
  const briefLabels = new Set([
    'values',
    'growth',
    'try',
    'error',
    'dropped',
    'assumed',
    'resumed',
    ...(outcome.report?.reductions.checked ? ['reduced'] : []),
    ...(compareWithRecord(outcome)?.same === false ? ['on record'] : []),
  ])
  return stateSpaceLines(outcome, context, style).filter(([label]) => briefLabels.has(label))
}

/** Counts the handlers that ran, or the actions that occurred. */
function handlersLine({ handlers, handlersNever }: SearchReport['never'], target: Target): LabelledLine {
  const { terms } = modelKind(target.protocol)
  return [terms.handlers, fractionText(handlers - handlersNever.length, handlers, terms.ran)]
}

const fractionText = (n: number, of: number, what: string): string =>
  n === of ? `all ${of} ${what}` : `${n} of ${of} ${what}`

export function stateSpaceLines(
  outcome: ExhaustOutcome,
  { peakMemoryBytes }: ExhaustContext,
  style: Style,
): LabelledLine[] {
  const { report, target } = outcome
  if (report === undefined || isRefused(report)) return []
  const suggestion = symbolicSearchHint(outcome)
  const { never, storage } = report
  const [handlers, ran] = handlersLine(never, target)
  const arrived = never.messages - never.messagesNever.length
  return [
    ...recordedLines(outcome),
    ['space', report.order === 'symbolic' ? diagramsText(report) : stateSpaceText(report)],
    [handlers, neverText(ran, never.handlersNever)],
    ...(never.messages === 0
      ? []
      : [
          ['messages', neverText(fractionText(arrived, never.messages, 'types arrived'), never.messagesNever)] as const,
        ]),
    ...notTriedLine(report, style),
    [
      'memory',
      `${sizeText(storage.bytes)} for the states (${storage.wordBits} bits a word)${peakMemoryBytes === 0 ? '' : `, ${sizeText(peakMemoryBytes)} in all`}; ` +
        `${storage.onDisk === 0 ? '' : `${sizeText(storage.onDisk)} on disk; `}` +
        `${handlers} answered from the cache ${(memoHitRate(report) * 100).toFixed(1)}% of the time`,
    ],
    ...reductionLine(report),
    ...caveatLines(report),
    ...resumedLine(report),
    ...growthLines(report),
    ...(suggestion === undefined ? [] : [['try', suggestion] as const]),
  ]
}

/** Reports the states that were restored from a checkpoint. */
export function resumedLine({ resumed }: Pick<SearchReport, 'resumed'>): LabelledLine[] {
  if (resumed === undefined) return []
  const parts = [
    resumed.restarted !== undefined
      ? `from the start, to rebuild the tables: ${resumed.restarted}`
      : `after ${count(resumed.states, 'state')} and ${count(resumed.levels, 'level')}`,
    resumed.rejudged && 'the properties have changed, so the stored states were checked again',
    resumed.withoutUnsent &&
      'without the fault unsent, which is newer than the checkpoint: search again without --resume',
  ]
  return [['resumed', parts.filter(Boolean).join('; ')]]
}

/** Reports the reductions that were applied, or verified with `--check-reductions`. */
function reductionLine({ order, reductions: { obsolete, symmetry, checked } }: SearchReport): LabelledLine[] {
  if (order === 'symbolic') return obsolete ? [['reduced', 'obsolete messages dropped']] : []
  const parts = [
    ...(obsolete ? [`${withCommas(obsolete.dropped)} obsolete messages dropped`] : []),
    ...(symmetry ? [symmetryText(symmetry)] : []),
    ...(checked
      ? [
          `nothing; the declared reductions were verified: ${withCommas(checked.deadMessages)} obsolete messages, ` +
            `${withCommas(checked.reactions)} reactions and ${withCommas(checked.verdicts)} verdicts under permuted names ` +
            `(${withCommas(checked.permutations)} permutations of nodes)`,
        ]
      : []),
  ]
  return parts.length === 0 ? [] : [['reduced', parts.join('; ')]]
}

/** Explains dropped and partly verified declarations, and an error that ended the search. */
function caveatLines({ declarations, error }: SearchReport): LabelledLine[] {
  const statusByReason = new Map(declarations.map(({ reason, status }) => [reason, status]))
  const lines = [...statusByReason].flatMap(([reason, status]): LabelledLine[] => (reason ? [[status, reason]] : []))
  const errorLines = (error?.split('\n') ?? []).map((line): LabelledLine => ['error', line.trim()])
  return [...lines, ...errorLines]
}

function symmetryText(symmetry: NonNullable<SearchReport['reductions']['symmetry']>): string {
  const mergedText = (names: string) => `${withCommas(symmetry.permutations)} permutations of ${names} count as one`
  if ('sets' in symmetry)
    return symmetry.sets.length === 0
      ? 'no values are declared symmetric'
      : mergedText(symmetry.sets.map((set) => set.join(', ')).join(' and '))
  const { roles, excluded } = symmetry
  if (roles.length === 0) return 'no role with several nodes is declared symmetric'
  const excludedText =
    excluded === 0 ? '' : `, ${withCommas(excluded)} more do not: the configuration distinguishes nodes`
  return mergedText(roles.join(' and ')) + excludedText
}

function stateSpaceText({ statesPerDepth, branching, deadEnds, quiescentStates }: SearchReport): string {
  const widest = statesPerDepth.reduce((most, states) => Math.max(most, states), 0)
  const at = statesPerDepth.indexOf(widest)
  const parts = [
    `widest ${count(at, 'step')} from the start: ${count(widest, 'state')}`,
    `${branching.mean.toFixed(1)} successors per state, at most ${branching.max}`,
    `${count(deadEnds, 'state')} without successors`,
    ...(quiescentStates > 0 ? [`${withCommas(quiescentStates)} quiescent`] : []),
  ]
  return parts.join('; ')
}

/** Reports the exhausted budgets: behaviours that need more were not explored. */
function notTriedLine({ budgets, budgetsSpent, judged }: SearchReport, { atMost }: Style): LabelledLine[] {
  const names = Object.keys(budgetsSpent).filter((name) => budgetsSpent[name]! > 0)
  if (names.length === 0) return []
  const text = boundsFirst(names).map(
    (name) =>
      `${name} ${atMost} ${budgets[name as keyof typeof budgets]} (spent in ${withCommas(budgetsSpent[name]!)})`,
  )
  return [['not tried', `more than ${text.join(', ')} of ${count(judged, 'state')}`]]
}
