/** Turns a violating run found by a search into a counterexample trace. */

import { KernelBug, type Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { shrinkRun, type Trace } from '../../../traces/index.js'
import { mayLeap, neededStepsOf } from '../../../traces/shrink/index.js'
import type { Judge } from '../../judging/judge.js'
import { checkedTrace } from '../../judging/recorded.js'
import type { ShortestOptions } from '../../judging/results.js'

export type TraceBuilder = (options: ShortestOptions) => Trace

interface SearchClaim {
  /** The search found no shorter violating run. */
  readonly isProved: boolean
  /** The search relied on an unverified declaration. */
  readonly isAssumed: boolean
  readonly states: number
}

export function shortestTrace(
  found: Run,
  property: AnyProperty,
  judge: Judge,
  { modelFile, unshrunk, isProved, isAssumed, states, shouldStop }: ShortestOptions & SearchClaim,
): Trace {
  const failsAt = (run: Run) => judge.failsAt(run, property)
  const length = failsAt(found)
  // The engine does not look inside a leap, so an earlier one may hide a violation too.
  if (length === undefined || (length < found.length && !mayLeap(found)))
    throw new KernelBug(
      `a search found '${property.name}' violated after ${found.length} steps, but its run does not violate it there`,
    )
  const { run, isMinimal } = simplify(found, failsAt, shouldStop)
  // Beyond the horizon, shrinking makes leaps that the search did not try.
  const isMinimum = isProved && !mayLeap(found)
  const isShortest = isMinimum && run.length === found.length
  if (isMinimum && !isShortest && !isAssumed)
    throw new KernelBug(
      `'${property.name}' is violated after ${run.length} steps, but the search reported a minimum of ${found.length}`,
    )
  return checkedTrace(run, property, judge, {
    modelFile,
    ...(unshrunk === undefined ? {} : { unshrunk }),
    minimality: isShortest ? 'shortest' : isMinimal ? '1-minimal' : 'unshrunk',
    searched: { states, among: 'all' },
    origin: { seed: null, run: null, steps: found.length },
    // No step of a shortest run can be removed.
    ...(isShortest ? { needs: neededStepsOf(run, failsAt) } : {}),
  })
}

function simplify(found: Run, failsAt: (run: Run) => number | undefined, shouldStop: (() => boolean) | undefined) {
  // A violation in the initial state leaves nothing to shrink.
  if (found.length === 0) return { run: found, isMinimal: true }
  return shrinkRun(found, failsAt, shouldStop === undefined ? {} : { shouldStop })
}
