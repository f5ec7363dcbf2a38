/**
 * Converts the outcome of `exhaust` into what `--json` prints and the library returns. `result.ts` documents the
 * fields, whose names are a public interface.
 */

import { coveredSteps } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { isLiveness, isQuiescenceProperty, isReachability, isScript } from '../../kernel/base/property-kinds/index.js'
import { type BudgetName, budgetsJson } from '../../kernel/system/index.js'
import type { SizeConstant } from '../../kernel/user-code/source/index.js'
import { traceKind } from '../../traces/index.js'
import type { LineCoverage } from '../check/causes/line-watch.js'
import { adviceJson } from '../check/counterexamples/advice.js'
import { rounded } from '../check/json.js'
import { areAllProved } from '../check/proof.js'
import type { FailingFaults } from '../check/wording/unchecked.js'
import { unexercisedJson } from '../check/wording/unexercised.js'
import { warningsJson } from '../check/wording/warnings.js'
import { configName } from '../loading/targets.js'
import type { OnlyLemmas } from '../summary/index.js'
import { progressGapJson } from '../summary/progress-gap.js'
import { searchAssumptions, searchProofLimits } from './evidence.js'
import type { ExhaustOutcome } from './outcome.js'
import { compareWithRecord } from './recorded-counts.js'
import type { ExhaustOutput, StateSpaceOutput } from './result.js'

/** What the text and JSON reports need besides the outcome of the search. */
export interface ExhaustContext {
  /** Files that traces were written to, by property. */
  readonly files: ReadonlyMap<string, string>
  readonly peakMemoryBytes: number
  readonly onlyLemmas?: OnlyLemmas | undefined
  /** Of the further faults that the report may suggest, those under which a handler of the model throws an error. */
  readonly failingFaults?: FailingFaults | undefined
  /** A scope in which the change takes effect, if it did not in this one. */
  readonly effectiveScope?: string | undefined
  /** The search that this one followed: that of the default scope if the change took no effect there, or see below. */
  readonly firstSearch?: { readonly outcome: ExhaustOutcome; readonly context: ExhaustContext }
  /** Whether this search follows the first because the base has a repaired anomaly only here. */
  readonly testsRepair?: boolean
  /** Whether it follows because the suite requires a proof of its configuration. */
  readonly isRequired?: boolean
  /** The lines of the user's model that never ran. */
  readonly unreached?: LineCoverage | undefined
  /** After a pass, the limits in the user's model that a sample of runs in this scope stayed below. */
  readonly unreachedConstants?: readonly SizeConstant[] | undefined
  /** Whether the search was interrupted or reached a limit, and has left a checkpoint. */
  readonly isResumable?: boolean
  /** The arguments of the command line that ran the search. */
  readonly argv?: readonly string[]
  /** The budgets of `--faults`. */
  readonly faults?: Readonly<Record<string, number>> | undefined
}

export function exhaustJson(
  outcome: ExhaustOutcome,
  { files, peakMemoryBytes, onlyLemmas, firstSearch }: ExhaustContext,
): ExhaustOutput {
  const { target, report, limits, interrupted, untestedChange } = outcome
  const suggestion = symbolicSearchHint(outcome)
  const { limits: proofLimits } = searchProofLimits(outcome)
  return {
    target: target.name,
    config: configName(target),
    verdict: outcome.verdict,
    asExpected: outcome.asExpected,
    ...(onlyLemmas && { onlyLemmas }),
    complete: isComplete(outcome),
    proved:
      isComplete(outcome) &&
      untestedChange === undefined &&
      areAllProved(outcome, report?.declarations, ({ verdict, probedStates }) => verdict === 'valid' && !probedStates),
    ...(interrupted === undefined ? {} : { reason: interrupted }),
    ...(suggestion === undefined ? {} : { suggestion }),
    bounds: { ...limits, ...budgetsJson(report?.budgets) },
    assumptions: searchAssumptions(outcome),
    ...(proofLimits && { proofLimits }),
    ...progressGapJson(target),
    distinct: report?.distinct ?? 0,
    generated: report?.generated ?? 0,
    // States on the longest shortest path: one more than its steps.
    depth: report?.statesPerDepth.length ?? 0,
    seconds: rounded(outcome.seconds),
    peakMemoryBytes,
    properties: outcome.properties.map(
      ({
        name,
        kind,
        lemma,
        verdict,
        expected,
        inherited,
        reason,
        cause,
        probedStates,
        length,
        upTo,
        view,
        failedLine,
        pendingTimers,
        fromScript,
      }) => ({
        name,
        kind,
        ...(lemma && { lemma }),
        verdict,
        expected,
        ...(inherited && { inherited }),
        ...(reason === undefined ? {} : { reason }),
        ...(cause === undefined ? {} : { cause }),
        ...(upTo === undefined ? {} : { upTo }),
        ...(probedStates === undefined ? {} : { probedStates }),
        ...(view === undefined ? {} : { view }),
        ...(failedLine === undefined ? {} : { failedLine }),
        ...(pendingTimers && { pendingTimers }),
        ...(fromScript === undefined ? {} : { fromScript }),
        ...(isReachability({ kind }) && length !== undefined ? { reachedIn: length } : {}),
        ...counterexampleJson(outcome, name, files),
        ...adviceJson(outcome, name),
      }),
    ),
    ...unexercisedJson(outcome),
    ...(outcome.change && { change: outcome.change }),
    ...(outcome.changeEffect && { changeEffect: outcome.changeEffect }),
    ...(untestedChange && { untestedChange }),
    ...(firstSearch && { firstSearch: exhaustJson(firstSearch.outcome, firstSearch.context) }),
    ...warningsJson([outcome]),
    ...exhaustiveJson(outcome),
    ...(report === undefined ? {} : spaceJson(outcome, report)),
  }
}

/** Recommends symbolic search after an explicit search of a protocol's safety properties ran out of memory. */
export function symbolicSearchHint({ target, report, isOverMemoryLimit }: ExhaustOutcome): string | undefined {
  if (!isOverMemoryLimit || report?.order === 'symbolic' || target.properties.every(isLiveness)) return undefined
  if (!toModel(target.protocol).supportsSymbolicSearch) return undefined
  return '--search symbolic stores sets of states as decision diagrams, and often needs far less memory'
}

function exhaustiveJson(outcome: ExhaustOutcome): Pick<ExhaustOutput, 'exhaustive' | 'onRecord'> {
  const { exhaustive } = outcome.target
  if (exhaustive === undefined) return {}
  const { config, fields } = exhaustive
  const record = compareWithRecord(outcome)
  return {
    exhaustive: { config, ...(fields === undefined ? {} : { fields }) },
    ...(record === undefined ? {} : { onRecord: record }),
  }
}

/** Whether every reachable state was visited. */
export const isComplete = ({ report }: Pick<ExhaustOutcome, 'report'>): boolean => report?.end === 'complete'

function counterexampleJson(
  { properties, counterexamples }: ExhaustOutcome,
  name: string,
  files: ExhaustContext['files'],
) {
  const { verdict, length } = properties.find((property) => property.name === name)!
  const trace = counterexamples.get(name)
  if (verdict !== 'invalid' || length === undefined) return {}
  const file = files.get(name)
  const inline = trace && traceKind(trace).inlineJson(trace)
  return {
    ...(inline && { reason: inline.reason }),
    counterexample: {
      length: trace?.steps.length ?? length,
      ...(trace === undefined ? {} : { minimality: trace.minimality }),
      ...(trace?.stream && { stream: trace.stream }),
      // A cycle of length 0 means that the run stays in its last state.
      ...(trace?.lasso === undefined
        ? {}
        : { lasso: { stem: trace.lasso.start, cycle: trace.steps.length - trace.lasso.start } }),
      ...(file === undefined ? {} : { trace: file }),
      ...(inline && { steps: inline.steps }),
    },
  }
}

function spaceJson(
  { properties, target }: ExhaustOutcome,
  report: NonNullable<ExhaustOutcome['report']>,
): StateSpaceOutput {
  const { budgets, budgetsSpent, branching, storage, never, lookups, handlerCalls, fastest } = report
  const hasFinally = properties.some(isQuiescenceProperty)
  return {
    end: report.end,
    search: report.order,
    reductions: report.reductions,
    declarations: report.declarations,
    ...(report.error === undefined ? {} : { error: report.error }),
    judged: report.judged,
    coveredSteps: coveredSteps(report),
    statesPerDepth: report.statesPerDepth,
    branching: { mean: rounded(branching.mean), max: branching.max },
    deadEnds: report.deadEnds,
    ...(hasFinally ? { atRest: report.quiescentStates } : {}),
    handlersNever: never.handlersNever,
    ...toModel(target.protocol).neverRanJson(never.handlersNever),
    messagesNever: never.messagesNever,
    sometimesNever: properties.flatMap(({ name, kind, verdict }) =>
      isReachability({ kind }) && !isScript({ kind }) && verdict !== 'valid' ? [name] : [],
    ),
    budgetsSpent: Object.fromEntries(
      Object.entries(budgetsSpent).map(([name, states]) => [name, { limit: budgets[name as BudgetName], states }]),
    ),
    ...(report.resumed === undefined ? {} : { resumed: report.resumed }),
    storage: {
      ...{ bitsPerWord: storage.wordBits, bytes: storage.bytes },
      ...(storage.onDisk === 0 ? {} : { onDisk: storage.onDisk }),
    },
    ...(report.diagrams === undefined ? {} : { diagrams: report.diagrams }),
    memoHitRate: rounded(memoHitRate({ lookups, handlerCalls })),
    ...(fastest === undefined ? {} : { fastestGrowth: fastest }),
    ...(report.distinctValues && { distinctValues: report.distinctValues }),
  }
}

export const memoHitRate = ({ lookups, handlerCalls }: { lookups: number; handlerCalls: number }): number =>
  lookups === 0 ? 0 : 1 - Math.min(1, handlerCalls / lookups)
