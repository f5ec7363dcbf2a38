/**
 * Sends the exhaustive search of one target to a worker (`worker.ts`). The latest progress report is kept, so
 * that a time limit or an interrupt yields a partial result even if the model hangs, and the worker never answers.
 */

import type { Outline } from '../../explore/exhaustive/explicit/outline/index.js'
import type { SearchReport } from '../../explore/exhaustive/index.js'
import { missingToolOf } from '../../explore/verdicts/ledger/index.js'
import type { Trace } from '../../traces/index.js'
import type { Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { TargetSearch } from './request.js'

export interface SearchResult {
  readonly target: Target
  /** Undefined if the search was stopped before it began. */
  readonly report: SearchReport | undefined
  /** One trace per violated property, by name. Traces that were not finished in time are missing. */
  readonly counterexamples: ReadonlyMap<string, Trace>
  readonly interrupted: string | undefined
  /** Present if the memory limit stopped the search. */
  readonly isOverMemoryLimit?: true
  /** Present if a page was requested and the search finished. */
  readonly outline?: Outline
}

/** Time for the worker to notice a stop and return its partial result. */
const STOP_GRACE = { finishMs: 2_000 }

export async function searchTarget(
  pool: WorkerPool,
  { target, faults, request }: TargetSearch,
  stop: Stop,
  onProgress: (report: SearchReport) => void,
): Promise<SearchResult> {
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
  if ('lost' in result) return { target, report: last, counterexamples: new Map(), interrupted: result.lost }
  const { report } = result.answer
  // The worker knows only that it was told to stop. The reason, such as a time limit, is filled in here.
  const reason = stop.reason()
  const findings = report.findings.map((each) => (each.isStopped && reason ? { ...each, undecided: reason } : each))
  return {
    ...result.answer,
    target,
    report: { ...report, findings },
    interrupted: report.end === 'stop' ? (reason ?? report.reason) : undefined,
  }
}
