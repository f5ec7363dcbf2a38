/**
 * The implementation of `exhaust` that the command line and the library share. It runs the phases (`phases.ts`), adds
 * what only the report needs, and saves the traces.
 */

import type { SearchReport } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { addCode } from '../check/causes/add-code.js'
import { LineWatch } from '../check/causes/line-watch.js'
import { EffectWatch, measureChange } from '../check/change/index.js'
import { constantsBeyondScope } from '../check/constants/index.js'
import { type AdviceFilter, addAdvice } from '../check/counterexamples/advice.js'
import { traceSaver } from '../check/counterexamples/save-traces.js'
import { hasUnexpectedViolation } from '../check/goal.js'
import { proofConditionOf } from '../check/proof.js'
import { findFailingFaults } from '../check/suggestions/fault-trial.js'
import type { FailingFaults } from '../check/wording/unchecked.js'
import { currentHost } from '../host/index.js'
import { outputNamer } from '../platform/output-names.js'
import { type RunSummary, summarise } from '../summary/index.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { withinLimit } from '../workers/within-limit.js'
import {
  type ChangedScope,
  findChangedScope,
  findRepairSearches,
  hasTestedOnlyBase,
  suggestChangedScope,
} from './changed-scope.js'
import { isProvedBySearch, searchEvidence } from './evidence.js'
import { type ExhaustContext, isComplete } from './json.js'
import type { ExhaustFlags } from './options.js'
import type { ExhaustOutcome } from './outcome.js'
import { exhaustTarget } from './phases.js'
import { type NamedSearchPlan, type SearchPlan, searchPlan } from './plan.js'
import { findRequiredSearches } from './required-searches.js'

/** The instrumented copy of a model takes tens of megabytes, which a search with less memory than this needs for itself. */
const LINES_MEMORY_MIN = 256 * 2 ** 20

export interface ExhaustRun {
  readonly outcome: ExhaustOutcome
  readonly context: ExhaustContext
  readonly summary: RunSummary
}

export interface SearchObserver {
  readonly onProgress: (report: SearchReport) => void
  readonly showsAdvice: AdviceFilter<ExhaustOutcome>
}

export function runExhaust(
  word: string,
  flags: ExhaustFlags,
  pool: WorkerPool,
  onProgress: (report: SearchReport) => void,
  showsAdvice: AdviceFilter<ExhaustOutcome> = () => true,
): Promise<ExhaustRun> {
  const makePlan = () => searchPlan(word, flags)
  return withinLimit(pool, [word], flags, makePlan, (plan, stop) =>
    searchRunner(flags, pool, stop, { onProgress, showsAdvice })(plan),
  )
}

type Search = (plan: NamedSearchPlan) => Promise<ExhaustRun>

/**
 * Returns a function that executes a search, and after a pass those that the suite requires. It saves their traces, which get
 * distinct names in all its calls.
 */
export function searchRunner(flags: ExhaustFlags, pool: WorkerPool, stop: Stop, observer: SearchObserver): Search {
  const search = singleSearchRunner(flags, pool, stop, observer)
  return async (plan) => {
    let last = await changeSearchRunner(search, flags, pool, stop)(plan)
    for (const required of await findRequiredSearches(plan, flags, last)) {
      if (last.summary.status !== 'passed') break
      const next = await search(required)
      last = { ...next, context: { ...next.context, firstSearch: last, isRequired: true, isResumable: false } }
    }
    return last
  }
}

/**
 * A scope that the user did not choose may miss the change of a variant or an edited copy. A pass there is then followed by
 * the search of a scope that the change affects, or becomes `unknown` if there is no small one. Such a scope may also miss
 * the anomaly that the design promises to repair, which is then searched where the base has it.
 */
function changeSearchRunner(search: Search, flags: ExhaustFlags, pool: WorkerPool, stop: Stop): Search {
  return async (plan) => {
    const first = await search(plan)
    const elsewhere = { pool, stop, flags, searched: plan }
    // A search that only reaches `sometimes` properties claims no guarantee.
    const hasGuarantee = first.summary.status === 'passed' && first.summary.evidence.some(({ passes }) => passes > 0)
    if (flags.config !== undefined || !hasGuarantee) {
      const needsAdvice = flags.suggestsFaults && hasTestedOnlyBase(first.outcome)
      const effectiveScope = needsAdvice ? await suggestChangedScope(elsewhere) : undefined
      return effectiveScope === undefined ? first : concluded(first.outcome, { ...first.context, effectiveScope }, plan)
    }
    const after = (second: ExhaustRun, testsRepair = false): ExhaustRun => ({
      ...second,
      context: { ...second.context, firstSearch: first, testsRepair, isResumable: false },
    })
    let repair: ExhaustRun | undefined
    for (const repairPlan of await findRepairSearches(elsewhere)) {
      repair = after(await search(repairPlan), true)
      if (repair.summary.status !== 'passed') return repair
    }
    const found = await findChangedScope(elsewhere, first.outcome)
    if (found === undefined) return repair ?? first
    const second = found.plan && (await search(found.plan))
    if (second !== undefined && judgesChange(second, found)) return after(second)
    const outcome = { ...first.outcome, verdict: 'unknown', asExpected: null, untestedChange: found.place } as const
    return concluded(outcome, first.context, plan)
  }
}

/** A trial that hit its limit says no more than the runs of `check` would, and a limit of the user's may hide the change. */
function judgesChange({ outcome, summary }: ExhaustRun, { isTrial, comparedBase }: ChangedScope): boolean {
  if (summary.status === 'failed' || outcome.report?.error !== undefined) return true
  return isComplete(outcome) || (!isTrial && (comparedBase === 'root' || !hasTestedOnlyBase(outcome)))
}

function concluded(outcome: ExhaustOutcome, context: ExhaustContext, plan: SearchPlan): ExhaustRun {
  const { effectiveScope } = context
  const summary = summarise([{ ...outcome, evidence: searchEvidence(outcome, plan), effectiveScope }], 'verdict')
  return { outcome, context: { ...context, onlyLemmas: summary.onlyLemmas }, summary }
}

function singleSearchRunner(
  flags: ExhaustFlags,
  pool: WorkerPool,
  stop: Stop,
  { onProgress, showsAdvice }: SearchObserver,
): Search {
  const free = outputNamer('trace')
  return async (plan) => {
    const hasRoom = (flags.memoryLimit ?? Infinity) >= LINES_MEMORY_MIN
    // A resumed search cannot name the lines that never ran, because a checkpoint does not say which code was reached.
    const lines = flags.suggestsFaults && !flags.resume && hasRoom ? new LineWatch(pool) : undefined
    const effects = new EffectWatch(pool, flags.show === undefined ? [plan.target] : [])
    const found = await exhaustTarget(pool, plan, stop, onProgress)
    effects.end()
    const compared = withEffect(effects, found)
    const searched = flags.show === undefined ? await withChange(pool, compared, plan, stop) : compared
    const advised = await addAdvice(pool, searched, plan.faults, stop, showsAdvice)
    // Only a text report suggests faults, and only it shows code.
    const outcome = flags.suggestsFaults ? await addCode(pool, advised, stop, showsAdvice) : advised
    // The witness that `show` requests is not a failure.
    const database = flags.database && toModel(plan.target.protocol).savesSearchFailures && flags.show === undefined
    const files = traceSaver({ ...flags, isOverview: false, database }, free)(outcome)
    const peakMemoryBytes = currentHost().memory.peak()
    const unreached = (await lines?.unreached([outcome]))?.unreached.get(outcome.target)
    const failingFaults = flags.suggestsFaults ? await failingFaultsAfter(pool, outcome, flags.faults) : undefined
    const namesConstants = flags.suggestsFaults && outcome.verdict === 'valid' && outcome.interrupted === undefined
    const context = {
      files,
      faults: flags.faults,
      peakMemoryBytes,
      failingFaults,
      unreached,
      unreachedConstants: namesConstants
        ? await constantsBeyondScope({ pool, stop }, outcome.target, plan.faults)
        : undefined,
      isResumable: await isResumable(outcome, flags),
    }
    return concluded(outcome, context, plan)
  }
}

async function isResumable({ interrupted, report }: ExhaustOutcome, { checkpoint }: ExhaustFlags): Promise<boolean> {
  const isUnfinished = interrupted !== undefined || report?.end === 'states' || report?.end === 'depth'
  if (checkpoint === undefined || !isUnfinished || (report?.error ?? report?.failedAssertion) !== undefined)
    return false
  return (await import('../search/checkpoints.js')).hasCheckpoint(checkpoint)
}

/** For a variant or an edited copy that has not failed, adds whether any step differed from its base's. */
function withEffect(effects: EffectWatch, outcome: ExhaustOutcome): ExhaustOutcome {
  const { target, report, properties, interrupted, direct } = outcome
  if (report === undefined || report.error !== undefined || hasUnexpectedViolation(properties)) return outcome
  const hasGaps = interrupted !== undefined || Boolean(direct?.divergent.length)
  return { ...outcome, ...effects.effectOf(target, { isComplete: report.end === 'complete', hasGaps }) }
}

/** For a variant or an edited copy that has not failed, adds the guarantees that it gained, and what it costs. */
async function withChange(
  pool: WorkerPool,
  outcome: ExhaustOutcome,
  { faults }: SearchPlan,
  stop: Stop,
): Promise<ExhaustOutcome> {
  const { target, report, properties, interrupted } = outcome
  if (report === undefined || interrupted !== undefined || hasUnexpectedViolation(properties)) return outcome
  const isUnconditional = proofConditionOf(target, report.declarations) === undefined
  const proved = properties.filter(
    (each) => isUnconditional && each.verdict === 'valid' && isProvedBySearch(outcome, each),
  )
  return { ...outcome, ...(await measureChange(pool, { target, faults, proved, verdicts: properties }, stop)) }
}

/** Tries the further faults that the report would suggest, to learn which of them end in an error of the model. */
async function failingFaultsAfter(
  pool: WorkerPool,
  { target, report }: ExhaustOutcome,
  faults: ExhaustFlags['faults'],
): Promise<FailingFaults | undefined> {
  if (report === undefined || report.end === 'stop' || target.caughtBy !== null) return undefined
  const setting = { target, budgets: report.budgets, activity: report.activity }
  return (await findFailingFaults(pool, [[setting]], faults)).get(target)
}
