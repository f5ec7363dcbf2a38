/** Shrinks a lasso that a run found. */
import seedrandom from 'seedrandom'
import { catchModelError, ModelError, type Run } from '../../../kernel/index.js'
import { shrinkRun, withoutDetours } from '../../../traces/index.js'
import type { LassoRun } from '../graph/concretise.js'
import { lassoPathOf, type RunValidator } from '../graph/lasso-run.js'
import { LazyGraph } from '../graph/lazy-graph.js'
import { repeatsUnderView } from '../graph/view-check.js'
import { AvoidingWalk } from './avoiding-walk.js'
import { WideAllowance } from './wide-allowance.js'

/** The budget of the walks that look for a shorter lasso, in steps for each step of the best one, and at most. */
const WALK_STEPS_PER_STEP = 200
const WALK_STEPS_MAX = 40_000
/** Each candidate costs a test of fairness, so a longer lasso is spared the passes that try quadratically many. */
const ALL_PASSES_LENGTH_MAX = 30

export function shrinkLasso(found: LassoRun, validator: RunValidator, isStopped: () => boolean): LassoRun {
  const graph = new LazyGraph(validator.steps)
  const shrunk = catchModelError(() => {
    const lasso = withShorterWalks(found, validator, isStopped)
    const allowance = new WideAllowance(found.run.system)
    const shouldStop = (): boolean => allowance.isSpent || isStopped()
    const failsAt = (run: Run): number | undefined => {
      allowance.payForEnabled(run.last)
      return firstLassoIn(run, validator, graph)?.run.length
    }
    if (failsAt(lasso.run) === undefined) return found
    const direct = withoutDetours(lasso.run, failsAt, shouldStop)
    const quick = shrinkRun(direct, failsAt, { shouldStop, isQuick: true })
    const { run, isMinimal } =
      quick.run.length > ALL_PASSES_LENGTH_MAX ? quick : shrinkRun(quick.run, failsAt, { shouldStop })
    const best = { ...firstLassoIn(run, validator, graph)!, isMinimal }
    const path = lassoPathOf(best, validator.steps)
    return validator.flawOf(path) === undefined && repeatsUnderView(validator, path) ? best : found
  })
  return shrunk instanceof ModelError ? found : shrunk
}

/** Removing steps from a long cycle seldom leaves it closed, so new walks first start from its earlier states. */
function withShorterWalks(found: LassoRun, validator: RunValidator, shouldStop: () => boolean): LassoRun {
  const random = seedrandom.alea('shrink')
  const allowance = new WideAllowance(found.run.system)
  let best = found
  for (let steps = 0; steps < Math.min(WALK_STEPS_MAX, WALK_STEPS_PER_STEP * best.run.length) && !shouldStop();) {
    const { run } = best
    const pending = validator.pendingIn(run.states).flatMap((isPending, position) => (isPending ? position : []))
    const position = pending[Math.floor(random() ** 2 * pending.length)]!
    const walk = new AvoidingWalk(run.prefix(position), validator, random)
    const lasso = catchModelError(() => walk.find(2 * (run.length - position)))
    if (lasso !== undefined && !(lasso instanceof ModelError) && lasso.run.length < run.length) best = lasso
    steps += walk.steps + 1
    catchModelError(() => {
      for (const state of walk.visited) allowance.payForEnabled(state)
    })
    if (allowance.isSpent) break
  }
  return best
}

function firstLassoIn(run: Run, validator: RunValidator, graph: LazyGraph): LassoRun | undefined {
  const pending = validator.pendingIn(run.states)
  const visits = new Map<number, number[]>()
  for (const [length, state] of run.states.entries()) {
    if (!pending[length]) {
      visits.clear()
      continue
    }
    const earlier = visits.getOrInsertComputed(graph.vertexOf(state), () => [])
    for (const start of length === run.length ? [length, ...earlier] : earlier) {
      const lasso = { run: run.prefix(length), start }
      const path = lassoPathOf(lasso, validator.steps)
      // Most cycles are unfair, and that test does not evaluate the property again.
      if (validator.starvedLabels(path, graph).length === 0 && validator.flawOf(path, graph) === undefined) return lasso
    }
    earlier.unshift(length)
  }
  return undefined
}
