/** The implementation of `claims` that the command line and the library share. */
import type { RunProgress } from '../../../runner/options/index.js'
import type { WorkerPool } from '../../../runner/workers/index.js'
import { withinLimit } from '../../../runner/workers/index.js'
import { judgeClaims } from './check-claims.js'
import type { ClaimsFlags } from './options.js'
import { claimsPlan } from './plan.js'
import type { JudgedClaim } from './verdict.js'

export function runClaims(
  id: string | undefined,
  flags: ClaimsFlags,
  pool: WorkerPool,
  onProgress: (progress: RunProgress) => void,
): Promise<JudgedClaim[]> {
  const makePlan = async () => claimsPlan(id)
  return withinLimit(pool, [], flags, makePlan, (chosen, stop) =>
    judgeClaims(chosen, { pool, stop, seed: flags.seed }, (done, total) => onProgress({ done, total })),
  )
}
