/** The implementation of `shrink` that the command line and the library share. */
import { basename, dirname, join } from 'node:path'
import type { Verdict } from '../../checkers/index.js'
import { PROOF_STATES } from '../../explore/index.js'
import type { Trace } from '../../traces/index.js'
import { writeTrace } from '../check/counterexamples/save-traces.js'
import type { TraceSource } from '../loading/library-arguments.js'
import { UsageError } from '../platform/errors.js'
import { firstUnusedName } from '../platform/file-names.js'
import { isSameFile } from '../platform/file-status.js'
import { expectWritableFolder } from '../platform/files.js'
import { isReplaceable } from '../platform/output-kinds.js'
import { awaitJob } from '../workers/deadline.js'
import type { ShrinkRequest } from '../workers/messages.js'
import type { WorkerPool } from '../workers/pool.js'
import { type Stop, stopControl } from '../workers/stop.js'
import type { ShrinkFlags } from './options.js'
import type { ShrinkOutput } from './result.js'

interface Outcome {
  readonly verdict: Verdict
  readonly trace?: Trace
  /** Why shrinking stopped early. */
  readonly reason?: string | undefined
}

/** Time for the last candidate after a stop: it runs user code, which may never return. */
const STOP_GRACE = { finishMs: 1_000 }

/** Writes the result to `destination`, if there is one. */
export async function runShrink(
  { trace: before, file }: TraceSource,
  { modelFile, timeLimit, states = PROOF_STATES }: ShrinkFlags,
  destination: string | undefined,
  pool: WorkerPool,
): Promise<{ readonly output: ShrinkOutput; readonly trace: Trace | undefined }> {
  const property = before.property.name
  if (before.origin.script !== undefined)
    throw new UsageError(`expected a counterexample, got ${file}, which is the run of the script '${property}'`)
  if (before.verdict === 'holds')
    throw new UsageError(`expected a trace that violates its property, got ${file}, in which '${property}' holds`)
  if (before.verdict === 'unknown')
    throw new UsageError(`expected a counterexample, got ${file}, which shows a lack of progress and is short already`)
  if (before.lasso !== undefined)
    throw new UsageError(`expected a finite trace, got a lasso in ${file}: its stem and cycle are short already`)
  if (destination !== undefined) expectWritableFolder(dirname(destination))
  const stop = stopControl(timeLimit, 0)
  const request = { trace: before, file, modelFile, proofStates: states }
  const { verdict, trace, reason } = await shrinkInPool(pool, request, stop).finally(stop.release)
  const output = {
    verdict,
    property,
    before: before.steps.length,
    after: trace?.steps.length ?? null,
    minimality: trace?.minimality ?? null,
    trace: trace === undefined || destination === undefined ? null : writeTrace(destination, trace),
    ...(reason === undefined ? {} : { reason }),
  }
  return { output, trace }
}

/** Maps `name.json` to `name.shrunk.json`, in the same folder or in `out`. Adds a number to spare the input, or a file that is not a trace. */
export function shrunkFileName(file: string, { out, inPlace }: ShrinkFlags): string {
  if (inPlace) return file
  const name = basename(file)
    .replace(/\.json$/, '')
    .replace(/\.shrunk(-\d+)?$/, '')
  const pathOf = (free: string): string => join(out ?? dirname(file), `${free}.json`)
  const isFree = (free: string): boolean => !isSameFile(pathOf(free), file) && isReplaceable(pathOf(free), 'trace')
  return pathOf(firstUnusedName(`${name}.shrunk`, isFree))
}

async function shrinkInPool(pool: WorkerPool, request: ShrinkRequest, stop: Stop): Promise<Outcome> {
  pool.observe(stop)
  let unproved: Trace | undefined
  const job = pool.run({ type: 'shrink', request }, (trace) => {
    unproved = trace
  })
  const result = await awaitJob(pool, job, stop, STOP_GRACE)
  const trace = 'answer' in result ? result.answer : unproved
  if (trace === null) return { verdict: 'valid' }
  if (trace !== undefined)
    return { verdict: 'invalid', trace, reason: trace.minimality === 'unshrunk' ? stop.reason() : undefined }
  const lost = 'lost' in result ? result.lost : ''
  return {
    verdict: 'unknown',
    reason: stop.reason() === undefined ? lost : `${stop.reason()}, and the model did not finish`,
  }
}
