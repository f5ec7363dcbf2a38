/** Tells from a few random runs whether a change takes effect in a place that no search has covered. */

import { DEPTH_DEFAULT } from '../../../explore/index.js'
import type { WorldResult } from '../../../explore/vary/index.js'
import { ModelError } from '../../../kernel/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { awaitJob } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { ComparedBase, JudgingJob, WithComparedSteps } from './compared-steps.js'
import { EffectWatch } from './effect-watch.js'

/** The seed is fixed, because `exhaust` must give the same result each time. */
const SEED = 1
const RUNS = { seed: SEED, start: 0, count: 100, depth: DEPTH_DEFAULT, open: [] }
const WORLDS = { count: 24, depth: 1_000 }

export interface Sampling {
  readonly pool: WorkerPool
  readonly stop: Stop
  readonly comparedBase: ComparedBase
}

/** Whether a step of some runs of the target differs from the base's. The answer is `false` after a stop. */
export function differsInRuns(sampling: Sampling, target: Target, faults: FaultBudgets): Promise<boolean> {
  const wire = wireTarget({ ...target, properties: [] }, faults)
  return differsInJob(sampling, target, { type: 'batch', target: wire, request: RUNS })
}

/** The same for the first generated worlds in which one of the target's properties must hold. */
export async function differsInWorlds(sampling: Sampling, target: Target): Promise<boolean> {
  const wire = wireTarget(target, undefined)
  for (let index = 0; index < WORLDS.count; index++) {
    const request = { seed: SEED, index, depth: WORLDS.depth }
    if (await differsInJob(sampling, target, { type: 'world', target: wire, request })) return true
  }
  return false
}

/** A step that throws, or fails an assertion, is never compared. It counts as a difference, lest it pass for a step of the base. */
async function differsInJob({ pool, stop, comparedBase }: Sampling, target: Target, job: JudgingJob): Promise<boolean> {
  if (stop.reason() !== undefined) return false
  const compared: JudgingJob = { ...job, comparedBase }
  // A worker compares steps only while they are watched.
  const watch = new EffectWatch(pool, [target])
  try {
    const result = await awaitJob(pool, pool.run(compared), stop)
    if (!('answer' in result)) return false
    const { comparedSteps, failure } = result.answer as WithComparedSteps & Pick<WorldResult, 'failure'>
    const hasThrown = failure !== undefined && failure.property === undefined
    return hasThrown || Boolean(comparedSteps?.differing.length)
  } catch (error) {
    if (error instanceof ModelError) return true
    throw error
  } finally {
    watch.end()
  }
}
