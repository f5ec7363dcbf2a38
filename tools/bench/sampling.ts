/** Measures sampling speed per protocol: cold, while handlers miss the cache, and warm. */

import { DEPTH_DEFAULT, Sampler } from '../../explore/index.js'
import { catalogue } from '../../properties/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { cpuSeconds } from './measure.js'

interface SamplingBenchRow {
  readonly name: string
  readonly steps: number
  /** Steps per CPU second over the first `COLD_RUNS` runs, starting with empty caches. */
  readonly cold: number
  /** Steps per CPU second over the following `WARM_RUNS` runs. */
  readonly warm: number
  readonly memoHitRate: number
  readonly localStates: number
}

const COLD_RUNS = 500
const WARM_RUNS = 5_000

/** Samples every configuration with all properties, on one thread with seed 1. */
export function benchSampling(): SamplingBenchRow[] {
  return catalogue.flatMap((suite) =>
    Object.keys(suite.protocol.definition.configs).map((config) => {
      const properties = propertiesFor(suite, config)
      const sampler = new Sampler(suite.protocol, properties, { config })
      const open = properties.map(({ name }) => name)
      const timeBatch = (start: number, count: number) => {
        const begin = cpuSeconds()
        const batch = sampler.batch({ seed: 1, start, count, depth: DEPTH_DEFAULT, open })
        return { ...batch, rate: batch.steps / (cpuSeconds() - begin) }
      }
      const cold = timeBatch(0, COLD_RUNS)
      const warm = timeBatch(COLD_RUNS, WARM_RUNS)
      return {
        name: `${suite.protocol.name} ${config}`,
        steps: cold.steps + warm.steps,
        cold: cold.rate,
        warm: warm.rate,
        memoHitRate: 1 - (cold.handlerCalls + warm.handlerCalls) / (cold.lookups + warm.lookups),
        localStates: sampler.system.locals.size,
      }
    }),
  )
}
