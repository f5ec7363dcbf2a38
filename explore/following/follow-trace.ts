/**
 * Takes the steps of a trace on another version of an implementation. Its messages may differ in content, so they are also
 * matched by sender, receiver, type and position.
 */
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import type { Run, System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { followSteps, labelsOfTrace, STRICT_MATCHINGS, settle } from '../../traces/follow/index.js'
import type { Trace } from '../../traces/index.js'
import { Judge } from '../judging/judge.js'

export interface FollowedTrace {
  readonly run: Run
  /** The number of the trace's steps that were taken. The others were not enabled. */
  readonly taken: number
  /** The step of the run after which the property is violated. */
  readonly failsAt: number | undefined
}

/**
 * Returns a run that violates the safety property if one way of matching gives it, and otherwise the one that follows
 * furthest. Throws `ModelError` if the adapter fails, which must not look like a fix.
 */
export function followTrace(trace: Trace, system: System, property: AnyProperty): FollowedTrace {
  const judge = new Judge(system)
  const labels = labelsOfTrace(trace, system)
  let furthest: FollowedTrace | undefined
  for (const matching of STRICT_MATCHINGS) {
    const { run } = followSteps(system, labels, matching)
    const taken = run.length
    // A new version may send further messages before it settles.
    if (isQuiescenceProperty(property)) settle(run, () => judge.isQuiescent(run.last, property))
    const failsAt = judge.failsAt(run, property)
    if (failsAt !== undefined) return { run, taken, failsAt }
    if (furthest === undefined || taken > furthest.taken) furthest = { run, taken, failsAt }
  }
  return furthest!
}
