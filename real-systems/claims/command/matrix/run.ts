/** The implementation of `systems` that the command line and the library share. */
import type { RunProgress } from '../../../../runner/options/index.js'
import type { WorkerPool } from '../../../../runner/workers/index.js'
import { withinLimit } from '../../../../runner/workers/index.js'
import type { ClaimsFlags } from '../options.js'
import { computeMatrix } from './cells.js'
import { systemsPlan } from './plan.js'
import type { SystemsOutput } from './result.js'

export function runSystems(
  name: string | undefined,
  flags: ClaimsFlags,
  pool: WorkerPool,
  onProgress: (progress: RunProgress) => void,
): Promise<SystemsOutput> {
  const makePlan = async () => systemsPlan(name)
  return withinLimit(pool, [], flags, makePlan, (chosen, stop) =>
    computeMatrix(chosen, { pool, stop, seed: flags.seed }, (done, total) => onProgress({ done, total })),
  )
}
