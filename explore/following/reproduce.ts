/**
 * Follows a stored run in the current model and scenario, and finishes it. The stored run only suggests which of the enabled
 * steps to take, so however stale it is, a result that it reproduces is one that the current model has.
 */
import { isLiveness, isReachability } from '../../kernel/base/property-kinds/index.js'
import { type AnyView, catchModelError, ModelError, type Run, type System } from '../../kernel/index.js'
import type { LivenessProperty } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import {
  type FollowedRun,
  firstUnfollowed,
  followSteps,
  followWithNewSteps,
  STRICT_MATCHINGS,
  settle,
} from '../../traces/follow/index.js'
import { embeddedSchedules } from '../../traces/shrink/index.js'
import type { Judge } from '../judging/judge.js'
import { type LassoRun, withoutTimeoutBound } from '../liveness/graph/index.js'
import { LassoFinder } from '../liveness/progress/index.js'
import type { StoredRun } from './stored-run.js'

/** How many runs are followed, and how many of the closest ones are finished. A step of real code is far more expensive. */
const MODEL_EFFORT = { followed: 300, finished: 16 }
const REAL_CODE_EFFORT = { followed: 18, finished: 2 }

/** A run that violates the property, or reaches a `sometimes`. That of a lasso is not subject to the bound on timeouts. */
export interface ReproducedRun {
  readonly type: 'reproduced'
  readonly run: Run
  /** Both are present for a liveness property. */
  readonly cycleStart?: number
  readonly shrinkLasso?: (shouldStop: () => boolean) => LassoRun
}

interface UnreproducedRun {
  readonly type: 'unreproduced'
  /** The index of the first event that could not be followed. Absent if all could. */
  readonly stuckAt: number | undefined
  /** The run that skipped the fewest events. */
  readonly closest: Run | undefined
  /** The first error that the model raised in one of the steps. */
  readonly error: ModelError | undefined
}

interface Attempt extends FollowedRun {
  readonly stuckAt: number | undefined
}

interface RunDecider {
  readonly system: System
  decide(run: Run): ReproducedRun | undefined
  /** Decides a continuation of the run. An edit may have moved the result to a later step. */
  finish(run: Run): ReproducedRun | undefined
}

export function reproduceRun(stored: StoredRun, property: AnyProperty, judge: Judge): ReproducedRun | UnreproducedRun {
  const decider = isLiveness(property) ? lassoDecider(stored, property, judge) : finiteDecider(property, judge)
  const effort = judge.system.cluster.protocol.definition.runtime === undefined ? MODEL_EFFORT : REAL_CODE_EFFORT
  const distinct = new Map<string, Attempt>()
  let furthest = 0
  let error: ModelError | undefined
  for (const follow of waysToFollow(stored, decider.system).slice(0, effort.followed)) {
    const result = catchModelError(() => {
      const attempt = follow()
      furthest = Math.max(furthest, attempt.stuckAt ?? Infinity)
      const key = JSON.stringify(attempt.run.choices)
      if (distinct.has(key)) return undefined
      distinct.set(key, attempt)
      return decider.decide(attempt.run)
    })
    if (result instanceof ModelError) error ??= result
    else if (result !== undefined) return result
  }
  const closestFirst = [...distinct.values()].sort((a, b) => a.skipped.length - b.skipped.length)
  for (const { run } of closestFirst.slice(0, effort.finished)) {
    // A continuation may be longer than any run of the check, so its errors are left to the searches.
    const result = catchModelError(() => decider.finish(run))
    if (result !== undefined && !(result instanceof ModelError)) return result
  }
  return {
    type: 'unreproduced',
    stuckAt: furthest === Infinity ? undefined : furthest,
    closest: closestFirst[0]?.run,
    error: decider.system === judge.system ? error : undefined,
  }
}

/** The likeliest come first. Only the closest steps can show that a run was followed; the others are further tries at its result. */
function waysToFollow({ events, nodes }: StoredRun, system: System): (() => Attempt)[] {
  return embeddedSchedules(events, nodes ?? system.cluster.nodes, system).flatMap((labels) => [
    () => {
      const followed = followSteps(system, labels, 'closest')
      const stuckAt = firstUnfollowed(followed, labels)
      // The steps of additional nodes shift the indices.
      return { ...followed, stuckAt: stuckAt === undefined || labels.length === events.length ? stuckAt : 0 }
    },
    ...STRICT_MATCHINGS.map((matching) => () => ({ ...followSteps(system, labels, matching), stuckAt: 0 })),
    () => ({ ...followWithNewSteps(system, labels), stuckAt: 0 }),
  ])
}

function finiteDecider(property: AnyProperty, judge: Judge): RunDecider {
  const decide = (run: Run): ReproducedRun | undefined => {
    const length = isReachability(property) ? judge.reachedAt(run, property) : judge.failsAt(run, property)
    return length === undefined ? undefined : { type: 'reproduced', run: run.prefix(length) }
  }
  const finish = (start: Run): ReproducedRun | undefined => {
    const run = start.prefix(start.length)
    settle(run, () => judge.isQuiescent(run.last, property))
    return decide(run)
  }
  return { system: judge.system, decide, finish }
}

function lassoDecider(
  { events, cycleStart = events.length }: StoredRun,
  property: LivenessProperty<AnyView>,
  { system }: Judge,
): RunDecider {
  const finders = LassoFinder.allOf(system, property)
  const firstLasso = (find: (finder: LassoFinder) => LassoRun | undefined): ReproducedRun | undefined => {
    for (const finder of finders) {
      const lasso = find(finder)
      if (lasso !== undefined)
        return {
          type: 'reproduced',
          run: lasso.run,
          cycleStart: lasso.start,
          shrinkLasso: (shouldStop) => finder.shrink(lasso, shouldStop),
        }
    }
    return undefined
  }
  const cycleLength = events.length - cycleStart
  return {
    // A positive bound on timeouts limits only the search, but a bound of zero is an assumption.
    system: system.cluster.budgets.timeout > 0 ? withoutTimeoutBound(system) : system,
    decide: (run) => firstLasso((finder) => finder.confirm({ run, start: run.length - cycleLength })),
    finish: (run) => firstLasso((finder) => finder.extendFairly(run) ?? finder.repair(run) ?? finder.avoidGoal(run, 0)),
  }
}
