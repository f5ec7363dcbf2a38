/** The job that compares a target's expected violations with its base, for `check` and `exhaust`. */
import type { Sampler } from '../../../explore/index.js'
import { replayPath } from '../../../explore/random/guided/index.js'
import {
  type BaseComparison,
  type ComparedProperty,
  compareWithBase,
} from '../../../explore/verdicts/inherited/index.js'
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import { baseOfProperty } from '../../../properties/kinds/origin/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import { awaitJob, SHRINK_GRACE } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'

/** They do not depend on `--runs`, so that shards and `--path` find the same anomaly as the whole check. */
export const COMPARISON_EFFORTS = {
  quick: { runs: 100, suspects: 3 },
  full: { runs: 1_000, suspects: 16 },
} as const

/** The least state limit of a search of the base. A lower one would only turn answers into `unknown`. */
const BASE_STATES = 200_000

interface BaseComparisonRequest {
  readonly findings: readonly Pick<WitnessFact, 'property' | 'origin' | 'path' | 'trace'>[]
  readonly seed: number
  readonly depth: number
  readonly states: number
  readonly runs: number
  readonly suspects: number
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    baseComparison: {
      readonly type: 'baseComparison'
      readonly target: WireTarget
      readonly request: BaseComparisonRequest
    }
  }
  interface Answers {
    baseComparison: readonly BaseComparison[]
  }
}

export async function runBaseComparison(
  pool: WorkerPool,
  target: WireTarget,
  request: BaseComparisonRequest,
  stop: Stop,
): Promise<readonly BaseComparison[]> {
  if (request.findings.length === 0) return []
  const result = await awaitJob(pool, pool.run({ type: 'baseComparison', target, request }), stop, SHRINK_GRACE)
  if ('answer' in result) return result.answer
  return request.findings.map(({ property }) => ({ property, status: 'unknown', reason: result.lost, compared: 0 }))
}

export async function answerBaseComparison(
  sampler: Sampler,
  target: WireTarget,
  { findings, ...limits }: BaseComparisonRequest,
  shouldStop: () => boolean,
): Promise<BaseComparison[]> {
  const { suite } = await loadWireTarget(target)
  const { seed, depth } = limits
  const properties = findings.map(
    ({ property: name, origin: { run = null, guided }, path, trace }): ComparedProperty => {
      const property = suite.properties.find((each) => each.name === name)!
      const found = trace ?? (path === undefined ? sampler.runAt(seed, run!, depth) : replayPath(sampler.system, path))
      return { property, base: baseOfProperty(suite, property)!, found, origin: { seed: guided?.seed ?? seed, run } }
    },
  )
  const states = Math.max(BASE_STATES, limits.states)
  return compareWithBase(sampler, properties, { ...limits, states, modelFile: target.reference.file, shouldStop })
}
