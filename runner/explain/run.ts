/** Runs `explain` in a worker, because a model may never return. */
import type { TraceSource } from '../loading/library-arguments.js'
import type { FlagsOf } from '../options/declare.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import { stopControl } from '../workers/stop.js'
import type { Explanation } from './explain.js'
import type { EXPLAIN_OPTIONS } from './options.js'

export async function runExplain(
  { trace, file }: TraceSource,
  { modelFile, timeLimit }: FlagsOf<typeof EXPLAIN_OPTIONS>,
  pool: WorkerPool,
): Promise<Explanation> {
  const stop = stopControl(timeLimit, 0)
  const result = await awaitJob(pool, pool.run({ type: 'explain', request: { trace, file, modelFile } }), stop).finally(
    stop.release,
  )
  return 'answer' in result
    ? result.answer
    : { output: { property: trace.property.name, suspects: [], reason: result.lost } }
}
