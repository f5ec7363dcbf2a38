/**
 * Chooses the depth of the random runs for a long workload. A `finally` property is judged only in quiescent states. A run that ends at
 * the depth before it reaches one is *too short*. More runs of that depth cannot make up for that, but longer ones may.
 *
 * It is not enough that some runs are judged. Those that a fault ended early say nothing about the end of the workload.
 */
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import type { Sampler } from './sampler.js'

export interface DeepeningRequest {
  readonly seed: number
  readonly depth: number
  /** The greatest depth to try. */
  readonly depthMax: number
  /** The share of the first runs that must be too short for the depth to be raised. */
  readonly shortShare: number
}

export interface Deepening {
  /** The depth that was requested, unless longer runs are needed and help. */
  readonly depth: number
  /** Whether all first runs were too short, and so were those at the greatest depth. */
  readonly isEndless: boolean
}

const FIRST_RUNS = 20
/** Each doubled depth is tried until this many runs have been too short for it as well. */
const FAILED_TRIALS_MAX = 2

/** `properties` are `finally` properties. The result depends only on them, the model and the request. */
export function deepen(
  sampler: Sampler,
  properties: readonly AnyProperty[],
  request: DeepeningRequest,
  shouldStop: () => boolean,
): Deepening {
  const { seed, depth, depthMax, shortShare } = request
  const unchanged = { depth, isEndless: false }
  const isTooShort = ({ length, states }: Run, limit: number): boolean =>
    length >= limit &&
    properties.some((each) => states.findLastIndex((state) => sampler.judge.isQuiescent(state, each)) < 0)
  /** Returns whether the model failed. */
  const makeRuns = (limit: number, goesOn: (run: Run) => boolean): boolean =>
    catchModelError(() =>
      sampler.forEachRun({ seed, start: 0, count: FIRST_RUNS, depth: limit }, (run) => goesOn(run) && !shouldStop()),
    ) instanceof ModelError

  let judged = 0
  const isLongEnough = (): boolean => judged > (1 - shortShare) * FIRST_RUNS
  const hasFailed = makeRuns(depth, (run) => {
    if (!isTooShort(run, depth)) judged++
    return !isLongEnough()
  })
  // The runs of the check meet the same error, and report it.
  if (hasFailed || isLongEnough()) return unchanged

  for (let trial = 2 * depth; trial <= depthMax; trial *= 2) {
    let [failed, helps] = [0, false]
    const hasTrialFailed = makeRuns(trial, (run) => {
      if (isTooShort(run, trial)) failed++
      else helps = run.length >= depth
      return !helps && failed < FAILED_TRIALS_MAX
    })
    if (shouldStop()) return unchanged
    // An error that only a longer run meets is a bug, which the check must report too.
    if (helps || hasTrialFailed) return { depth: trial, isEndless: false }
  }
  return { depth, isEndless: judged === 0 }
}
