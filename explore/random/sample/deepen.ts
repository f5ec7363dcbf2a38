/**
 * Chooses the depth of the random runs for a long workload. A run is *too short* if it ends at the depth before a quiescent state, in
 * which alone a `finally` is judged, or before the last operations of its clients, on which any property may depend. More runs of that
 * depth cannot make up for that, but longer ones may.
 *
 * It is not enough that some runs are judged. Those that a fault ended early say nothing about the end of the workload.
 */
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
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
  /** Whether all first runs were too short for a `finally`, and so were those at the greatest depth. */
  readonly isEndless: boolean
}

const FIRST_RUNS = 20
/** Each doubled depth is tried until this many runs have been too short for it as well. */
const FAILED_TRIALS_MAX = 2

/** Makes the first runs of a depth while `goesOn` returns true. Returns the error of the model, if it failed. */
type RunMaker = (depth: number, goesOn: (run: Run) => boolean) => ModelError | undefined

/** `properties` are the `finally` properties, if any. The result depends only on them, the model and the request. */
export function deepen(
  sampler: Sampler,
  properties: readonly AnyProperty[],
  request: DeepeningRequest,
  shouldStop: () => boolean,
): Deepening {
  const makeRuns: RunMaker = (depth, goesOn) => {
    const runs = { seed: request.seed, start: 0, count: FIRST_RUNS, depth }
    const result = catchModelError(() => sampler.forEachRun(runs, (run) => goesOn(run) && !shouldStop()))
    return result instanceof ModelError ? result : undefined
  }
  const isJudged = ({ states }: Run): boolean =>
    properties.every((each) => states.findLastIndex((state) => sampler.judge.isQuiescent(state, each)) >= 0)
  const forFinally = properties.length === 0 ? undefined : depthForQuiescence(makeRuns, isJudged, request, shouldStop)
  // Runs that become quiescent have no operations left.
  const isSettled = forFinally === 'suffices' || sampler.system.cluster.clients.length === 0
  const start = typeof forFinally === 'number' ? forFinally : request.depth
  const depth = isSettled ? start : depthForOperations(makeRuns, { ...request, depth: start }, shouldStop)
  return shouldStop() ? { depth: request.depth, isEndless: false } : { depth, isEndless: forFinally === 'endless' }
}

/** Returns a greater depth if one is needed and helps. It is `endless` if no run of any depth was judged. */
function depthForQuiescence(
  makeRuns: RunMaker,
  isJudged: (run: Run) => boolean,
  { depth, depthMax, shortShare }: DeepeningRequest,
  shouldStop: () => boolean,
): number | 'suffices' | 'endless' | 'no-help' {
  const isTooShort = (run: Run, limit: number): boolean => run.length >= limit && !isJudged(run)
  let judged = 0
  const isLongEnough = (): boolean => judged > (1 - shortShare) * FIRST_RUNS
  const error = makeRuns(depth, (run) => {
    if (!isTooShort(run, depth)) judged++
    return !isLongEnough()
  })
  // The runs of the check meet the same error, and report it.
  if (error !== undefined || isLongEnough()) return 'suffices'

  for (let trial = 2 * depth; trial <= depthMax && !shouldStop(); trial *= 2) {
    let [failed, helps] = [0, false]
    const hasTrialFailed =
      makeRuns(trial, (run) => {
        if (isTooShort(run, trial)) failed++
        else helps = run.length >= depth
        return !helps && failed < FAILED_TRIALS_MAX
      }) !== undefined
    // An error that only a longer run meets is a bug, which the check must report too.
    if (helps || hasTrialFailed) return trial
  }
  return judged === 0 ? 'endless' : 'no-help'
}

/**
 * Doubles the depth while enough runs use the added steps to invoke or complete an operation. So a client that waits forever raises
 * nothing, and a workload that is too long for every depth gets the greatest.
 */
function depthForOperations(makeRuns: RunMaker, request: DeepeningRequest, shouldStop: () => boolean): number {
  const needed = request.shortShare * FIRST_RUNS
  let { depth } = request
  for (; 2 * depth <= request.depthMax && !shouldStop(); depth *= 2) {
    let [late, early] = [0, 0]
    const error = makeRuns(2 * depth, ({ system: { at }, states, last }) => {
      if ((states[depth] ?? last)[at.history] === last[at.history]) early++
      else late++
      return late < needed && early <= FIRST_RUNS - needed
    })
    // The check must report an error that only a longer run meets.
    if (error !== undefined) return error.schedule.length > depth ? 2 * depth : depth
    if (late < needed) break
  }
  return depth
}
