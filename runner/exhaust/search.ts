/**
 * Sends the exhaustive search of one target to a worker (`search-worker.ts`), and turns its report into a verdict for
 * each property. The latest progress report is kept, so that a time limit or an interrupt yields a partial result even
 * if the model hangs, and the worker never answers.
 */

import type { Verdict } from '../../checkers/index.js'
import type { LaterSearch } from '../../explore/analyses/bounded/index.js'
import type { DirectReport } from '../../explore/analyses/direct/index.js'
import type { Outline } from '../../explore/exhaustive/explicit/outline/index.js'
import {
  type ExhaustVerdict,
  exhaustVerdictOf,
  type SearchLimits,
  type SearchReport,
} from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { DEPTH_DEFAULT } from '../../explore/index.js'
import { missingToolOf } from '../../explore/verdicts/ledger/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { Trace } from '../../traces/index.js'
import type { ChangeEffect, ChangeOutput } from '../change/result.js'
import { summariseTarget } from '../check/target-outcome.js'
import type { AdvisedOutcome } from '../counterexamples/advice.js'
import { COMPARISON_EFFORTS, runBaseComparison } from '../counterexamples/base-comparison.js'
import { needsComparison, settleExpectation } from '../counterexamples/inherited.js'
import { expected, type Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { SearchPlan } from './plan.js'

export interface ExhaustOutcome extends AdvisedOutcome {
  readonly target: Target
  readonly verdict: Verdict
  readonly asExpected: boolean | null
  readonly limits: SearchLimits
  /** Whether this is the search that the suite declares, without overriding flags. */
  readonly isDeclared: boolean
  /** Undefined if the search was stopped before it began. */
  readonly report: SearchReport | undefined
  readonly properties: readonly ExhaustVerdict[]
  /** One trace per violated property, by name. Traces that were not finished in time are missing. */
  readonly counterexamples: ReadonlyMap<string, Trace>
  readonly interrupted: string | undefined
  /** Present if the memory limit stopped the search. */
  readonly isOverMemoryLimit?: true
  /** What was declared and never happened. Set by `concludeSearch`. */
  readonly unexercised?: readonly Unexercised[]
  /** What the direct runs found. Undefined for shipped code. */
  readonly direct?: DirectReport | undefined
  readonly seconds: number
  readonly change?: ChangeOutput
  readonly changeEffect?: ChangeEffect
  /** The searches past the deadlines beyond the clock's horizon. */
  readonly laterSearches?: readonly LaterSearch[]
  /** Present if a page was requested and the search finished. */
  readonly outline?: Outline
}

/** Time for the worker to notice a stop and return its partial result. */
const STOP_GRACE = { finishMs: 2_000 }
/** `exhaust` has no seed, and must give the same result each time. */
const COMPARISON_SEED = 1
/** The state limit of a search of the base, if the target's own search has none. */
const COMPARISON_STATES = 2_000_000

/** Searches the target, and then compares the violations that an inherited expectation would excuse with the base. */
export async function exhaustTarget(
  pool: WorkerPool,
  plan: SearchPlan,
  stop: Stop,
  onProgress: (report: SearchReport) => void,
): Promise<ExhaustOutcome> {
  const { target, faults, request } = plan
  const outcome = await searchTarget(pool, plan, stop, onProgress)
  const findings = outcome.properties.flatMap(({ name, verdict }) => {
    const trace = outcome.counterexamples.get(name)
    return verdict === 'invalid' && trace && needsComparison(target, name) ? { property: name, origin: {}, trace } : []
  })
  if (findings.length === 0) return outcome
  const { depth = DEPTH_DEFAULT, states = Infinity } = request.limits
  const limits = { seed: COMPARISON_SEED, depth, states: states === Infinity ? COMPARISON_STATES : states }
  const comparisons = await runBaseComparison(
    pool,
    wireTarget(target, faults),
    { findings, ...COMPARISON_EFFORTS.full, ...limits },
    stop,
  )
  const counterexamples = new Map(outcome.counterexamples)
  for (const { property, trace } of comparisons) if (trace !== undefined) counterexamples.set(property, trace)
  const properties = outcome.properties.map((verdict): ExhaustVerdict => {
    const comparison = comparisons.find(({ property }) => property === verdict.name)
    const length = comparison?.trace && { length: comparison.trace.steps.length }
    return settleExpectation(target, { ...verdict, ...length }, comparison)
  })
  return { ...outcome, ...summariseTarget(target, properties), properties, counterexamples }
}

/** Searches the target without comparing it with its base. The liveness phase of `check` calls this too. */
export async function searchTarget(
  pool: WorkerPool,
  plan: SearchPlan,
  stop: Stop,
  onProgress: (report: SearchReport) => void,
): Promise<ExhaustOutcome> {
  const begin = performance.now()
  const { target, isDeclared, request } = plan
  const { report, counterexamples, interrupted, outline, isOverMemoryLimit } = await search(
    pool,
    plan,
    stop,
    onProgress,
  )
  const verdicts = target.properties.map((property) =>
    exhaustVerdictOf(
      property,
      report,
      expected(target, property) ?? toModel(target.protocol).defaultExpectation,
      interrupted,
    ),
  )
  const properties = verdicts.map((each) => settleExpectation(target, each))
  return {
    target,
    ...summariseTarget(target, properties),
    limits: request.limits,
    isDeclared,
    report,
    properties,
    counterexamples,
    interrupted,
    ...(isOverMemoryLimit ? { isOverMemoryLimit } : {}),
    seconds: (performance.now() - begin) / 1000,
    ...(outline === undefined ? {} : { outline }),
  }
}

async function search(
  pool: WorkerPool,
  { target, faults, request }: SearchPlan,
  stop: Stop,
  onProgress: (report: SearchReport) => void,
): Promise<Pick<ExhaustOutcome, 'report' | 'counterexamples' | 'interrupted' | 'outline' | 'isOverMemoryLimit'>> {
  let last: SearchReport | undefined
  const job = pool.run({ type: 'exhaust', target: wireTarget(target, faults), request }, (report) => {
    last = report
    onProgress(report)
  })
  const result = await awaitJob(pool, job, stop, STOP_GRACE).catch((error: unknown) => {
    const lost = missingToolOf(error)
    if (lost === undefined) throw error
    // The progress so far is dropped. With it, the report would blame the size of the search, and not the missing tool.
    last = undefined
    return { lost }
  })
  if ('lost' in result) return { report: last, counterexamples: new Map(), interrupted: result.lost }
  const { report } = result.answer
  // The worker knows only that it was told to stop. The reason, such as a time limit, is filled in here.
  const reason = stop.reason()
  const findings = report.findings.map((each) => (each.isStopped && reason ? { ...each, undecided: reason } : each))
  return {
    ...result.answer,
    report: { ...report, findings },
    interrupted: report.end === 'stop' ? (reason ?? report.reason) : undefined,
  }
}
