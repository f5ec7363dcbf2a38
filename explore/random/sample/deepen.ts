/**
 * Chooses the depth of the random runs for a long workload. A run is *too short* if it ends at the depth before a quiescent state, in
 * which alone a `finally` is judged, or before the last operations of its clients, on which any property may depend. More runs of that
 * depth cannot make up for that, but longer ones may.
 *
 * It is not enough that some runs are judged. Those that a fault ended early say nothing about the end of the workload.
 */
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import { allowanceOfRuns, WorkMeter } from '../../../kernel/run/extra-work/index.js'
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

/** The extra work of one run above which no greater depth is tried. Growing states make a run of twice the length four times as costly. */
const RUN_WORK_MAX = 50_000

/** Makes the first runs of a depth. */
class FirstRuns {
  /** The number of runs in the latest sample. It is below `FIRST_RUNS` if they used up their allowance of work. */
  size = FIRST_RUNS
  #isTooCostly = false

  constructor(
    private readonly sampler: Sampler,
    private readonly seed: number,
    private readonly shouldStop: () => boolean,
  ) {}

  get mayDeepen(): boolean {
    return !this.#isTooCostly && !this.shouldStop()
  }

  /** Goes on while `goesOn` returns true. Returns the error of the model, if it failed. */
  make(depth: number, goesOn: (run: Run) => boolean): ModelError | undefined {
    const meter = new WorkMeter(this.sampler.system)
    let made = 0
    this.size = FIRST_RUNS
    const visit = (run: Run): boolean => {
      const before = meter.total
      meter.addRun(run)
      made++
      this.#isTooCostly ||= meter.total - before > RUN_WORK_MAX
      if (meter.total > allowanceOfRuns(FIRST_RUNS)) this.size = made
      return goesOn(run) && made < this.size && !this.shouldStop()
    }
    const request = { seed: this.seed, start: 0, count: FIRST_RUNS, depth }
    const result = catchModelError(() => this.sampler.forEachRun(request, visit))
    return result instanceof ModelError ? result : undefined
  }
}

/** `properties` are the `finally` properties, if any. The result depends only on them, the model and the request. */
export function deepen(
  sampler: Sampler,
  properties: readonly AnyProperty[],
  request: DeepeningRequest,
  shouldStop: () => boolean,
): Deepening {
  const runs = new FirstRuns(sampler, request.seed, shouldStop)
  const isJudged = ({ states }: Run): boolean =>
    properties.every((each) => states.findLastIndex((state) => sampler.judge.isQuiescent(state, each)) >= 0)
  const forFinally = properties.length === 0 ? undefined : depthForQuiescence(runs, isJudged, request)
  // Runs that become quiescent have no operations left.
  const isSettled = forFinally === 'suffices' || sampler.system.cluster.clients.length === 0
  const start = typeof forFinally === 'number' ? forFinally : request.depth
  const depth = isSettled ? start : depthForOperations(runs, { ...request, depth: start })
  return shouldStop() ? { depth: request.depth, isEndless: false } : { depth, isEndless: forFinally === 'endless' }
}

/** Returns a greater depth if one is needed and helps. It is `endless` if no run of any depth was judged. */
function depthForQuiescence(
  runs: FirstRuns,
  isJudged: (run: Run) => boolean,
  { depth, depthMax, shortShare }: DeepeningRequest,
): number | 'suffices' | 'endless' | 'no-help' {
  const isTooShort = (run: Run, limit: number): boolean => run.length >= limit && !isJudged(run)
  let judged = 0
  const isLongEnough = (): boolean => judged > (1 - shortShare) * runs.size
  const error = runs.make(depth, (run) => {
    if (!isTooShort(run, depth)) judged++
    return !isLongEnough()
  })
  // The runs of the check meet the same error, and report it.
  if (error !== undefined || isLongEnough()) return 'suffices'

  for (let trial = 2 * depth; trial <= depthMax && runs.mayDeepen; trial *= 2) {
    let [failed, helps] = [0, false]
    const hasTrialFailed =
      runs.make(trial, (run) => {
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
function depthForOperations(runs: FirstRuns, request: DeepeningRequest): number {
  const needed = (): number => request.shortShare * runs.size
  let { depth } = request
  for (; 2 * depth <= request.depthMax && runs.mayDeepen; depth *= 2) {
    let [late, early] = [0, 0]
    const error = runs.make(2 * depth, ({ system: { at }, states, last }) => {
      if ((states[depth] ?? last)[at.history] === last[at.history]) early++
      else late++
      return late < needed() && early <= runs.size - needed()
    })
    // The check must report an error that only a longer run meets.
    if (error !== undefined) return error.schedule.length > depth ? 2 * depth : depth
    if (late < needed()) break
  }
  return depth
}
