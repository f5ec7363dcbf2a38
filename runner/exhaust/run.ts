/**
 * The implementation of `exhaust` that the command line and the library share. It runs the phases (`phases.ts`), adds
 * what only the report needs, and saves the traces.
 */

import type { SearchReport } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { addCode } from '../causes/add-code.js'
import { LineWatch } from '../causes/line-watch.js'
import { EffectWatch, findEffectiveScope, measureChange } from '../change/index.js'
import { hasUnexpectedViolation } from '../check/goal.js'
import { proofConditionOf } from '../check/proof.js'
import type { FailingFaults } from '../check/wording/unchecked.js'
import { type AdviceFilter, addAdvice } from '../counterexamples/advice.js'
import { traceSaver } from '../counterexamples/save-traces.js'
import { currentHost } from '../host/index.js'
import { outputNamer } from '../platform/output-names.js'
import { findFailingFaults } from '../suggestions/fault-trial.js'
import { type RunSummary, summarise } from '../summary/index.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { withinLimit } from '../workers/within-limit.js'
import { isProvedBySearch, searchEvidence } from './evidence.js'
import type { ExhaustContext } from './json.js'
import type { ExhaustFlags } from './options.js'
import type { ExhaustOutcome } from './outcome.js'
import { exhaustTarget } from './phases.js'
import { type SearchPlan, searchPlan } from './plan.js'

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

/** Returns a function that executes a search and saves its traces. The traces of its calls get distinct names. */
export function searchRunner(
  flags: ExhaustFlags,
  pool: WorkerPool,
  stop: Stop,
  { onProgress, showsAdvice }: SearchObserver,
): (plan: SearchPlan) => Promise<ExhaustRun> {
  const free = outputNamer('trace')
  return async (plan) => {
    const hasRoom = (flags.memoryLimit ?? Infinity) >= LINES_MEMORY_MIN
    // A resumed search cannot name the lines that never ran, because a checkpoint does not say which code was reached.
    const lines = flags.suggestsFaults && !flags.resume && hasRoom ? new LineWatch(pool) : undefined
    const effects = new EffectWatch(pool, flags.show === undefined ? [plan.target] : [])
    const found = await exhaustTarget(pool, plan, stop, onProgress)
    effects.end()
    const concluded = withEffect(effects, found)
    const searched = flags.show === undefined ? await withChange(pool, concluded, plan, stop) : concluded
    const advised = await addAdvice(pool, searched, plan.faults, stop, showsAdvice)
    // Only a text report suggests faults, and only it shows code.
    const outcome = flags.suggestsFaults ? await addCode(pool, advised, stop, showsAdvice) : advised
    // The witness that `show` requests is not a failure.
    const database = flags.database && toModel(plan.target.protocol).savesSearchFailures && flags.show === undefined
    const files = traceSaver({ ...flags, isOverview: false, database }, free)(outcome)
    const peakMemoryBytes = currentHost().memory.peak()
    const unreached = (await lines?.unreached([outcome]))?.unreached.get(outcome.target)
    const failingFaults = flags.suggestsFaults ? await failingFaultsAfter(pool, outcome, flags.faults) : undefined
    // If the change made no difference in this scope, the report suggests one in which it does.
    const isUntested = flags.suggestsFaults && ['none', 'settings'].includes(outcome.changeEffect?.difference ?? '')
    const effectiveScope = isUntested ? await findEffectiveScope(pool, outcome.target, stop) : undefined
    const context = {
      files,
      effectiveScope,
      faults: flags.faults,
      peakMemoryBytes,
      failingFaults,
      unreached,
      isResumable: await isResumable(outcome, flags),
    }
    const summary = summarise([{ ...outcome, evidence: searchEvidence(outcome, plan), effectiveScope }], 'verdict')
    return { outcome, context: { ...context, onlyLemmas: summary.onlyLemmas }, summary }
  }
}

async function isResumable({ interrupted, report }: ExhaustOutcome, { checkpoint }: ExhaustFlags): Promise<boolean> {
  const isUnfinished = interrupted !== undefined || report?.end === 'states' || report?.end === 'depth'
  if (checkpoint === undefined || !isUnfinished || (report?.error ?? report?.failedAssertion) !== undefined)
    return false
  return (await import('./checkpoints.js')).hasCheckpoint(checkpoint)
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
  return { ...outcome, ...(await measureChange(pool, { target, faults, proved }, stop)) }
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
