/**
 * Chooses the depth of the random runs for a long workload. A `finally` property is judged only in quiescent states. If the runs end
 * at the depth before they reach one, more runs of that depth cannot help, but longer ones may.
 */
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import type { Sampler } from './sampler.js'

export interface DeepeningRequest {
  readonly seed: number
  readonly depth: number
  /** The greatest depth to try. */
  readonly depthMax: number
}

export interface Deepening {
  /** The depth that was requested, unless longer runs are needed and help. */
  readonly depth: number
  /** Whether longer runs were needed, and none was long enough even at the greatest depth. */
  readonly isEndless: boolean
}

/** The runs that must all be too short before the depth is raised, and the runs that try each doubled depth. */
const FIRST_RUNS = 20
const TRIAL_RUNS = 2

/** The result depends only on the model and the request. In most models, the first run ends by itself, and is the only work. */
export function deepen(
  sampler: Sampler,
  { seed, depth, depthMax }: DeepeningRequest,
  shouldStop: () => boolean,
): Deepening {
  const unchanged = { depth, isEndless: false }
  const { judge } = sampler
  const isJudgedIn = (run: Run, property: AnyProperty): boolean =>
    run.states.findLastIndex((state) => judge.isQuiescent(state, property)) >= 0
  let unjudged: AnyProperty[] = sampler.properties.filter(isQuiescenceProperty)
  // The runs of the check meet the same error, and report it.
  const firstError = catchModelError(() =>
    sampler.forEachRun({ seed, start: 0, count: FIRST_RUNS, depth }, (run) => {
      unjudged = run.length < depth || shouldStop() ? [] : unjudged.filter((each) => !isJudgedIn(run, each))
      return unjudged.length > 0
    }),
  )
  if (firstError instanceof ModelError || unjudged.length === 0) return unchanged

  let deepest: number | undefined
  for (let trial = 2 * depth; trial <= depthMax; trial *= 2) {
    let longEnough = 0
    const error = catchModelError(() =>
      sampler.forEachRun({ seed, start: 0, count: TRIAL_RUNS, depth: trial }, (run) => {
        if (run.length < trial || unjudged.every((each) => isJudgedIn(run, each))) longEnough++
        return !shouldStop()
      }),
    )
    if (shouldStop()) return unchanged
    // An error that only a longer run meets is a bug, which the check must report too.
    if (error instanceof ModelError || longEnough === TRIAL_RUNS) return { depth: trial, isEndless: false }
    if (longEnough > 0) deepest = trial
  }
  return { depth: deepest ?? depth, isEndless: deepest === undefined }
}
