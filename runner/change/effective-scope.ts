/** Looks for a scope whose proof would test a change, after a proof that did not. */

import { DEPTH_DEFAULT } from '../../explore/index.js'
import { exhaustiveSystem } from '../../properties/internal.js'
import { configName, exhaustiveScopesOf, type Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { reportPhase } from '../platform/activity/index.js'
import { awaitJob } from '../workers/deadline.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { EffectWatch } from './effect-watch.js'

const RUNS = { seed: 1, start: 0, count: 100, depth: DEPTH_DEFAULT, open: [] }

/** Returns the name of the first other scope in which a step of some random runs differs from the base's. */
export async function findEffectiveScope(pool: WorkerPool, searched: Target, stop: Stop): Promise<string | undefined> {
  reportPhase({ name: 'runs in other configurations' })
  for (const exhaustive of exhaustiveScopesOf(searched)) {
    if (exhaustive.large || exhaustive.name === configName(searched) || stop.reason() !== undefined) continue
    const { config, faults } = exhaustiveSystem(searched.protocol, exhaustive)
    const target = { ...searched, exhaustive, config, properties: [] }
    const watch = new EffectWatch(pool, [target])
    // The search of that scope would report an error of the model.
    const job = pool.run({ type: 'batch', target: wireTarget(target, faults), request: RUNS }).catch(() => undefined)
    await awaitJob(pool, job, stop)
    watch.end()
    if (watch.effectOf(target, { isComplete: false, hasGaps: false }).changeEffect?.difference === 'steps')
      return exhaustive.name
  }
  return undefined
}
