/**
 * Removes segments of a history that have no effect. Such a segment lies between two quiescent points with the same set
 * of possible states, so removing it does not change the verdict.
 *
 * A point is quiescent if no operation is open there and no earlier one is indeterminate.
 */
import type { Operation } from '../../history/index.js'
import { type Problem, REJECTED } from '../search/index.js'

/** Maximum number of operations between quiescent points. The scan stops at a longer segment. */
const SEGMENT_LENGTH_MAX = 10

/** Returns the operations outside segments without effect. O(operations · 2^stretchMax · states). */
export function dropIneffectiveSegments<State>(problem: Problem<State>): readonly Operation[] {
  const { operations } = problem
  /** For each quiescent point, the index of the next operation and the possible states. */
  const moments: { readonly at: number; readonly states: string }[] = []
  let states: readonly number[] = [problem.transitions.initial]
  let start = 0
  let busyUntil = -1
  for (let at = 0; at <= operations.length; at += 1) {
    if (at === operations.length || operations[at]!.invoked > busyUntil) {
      if (at > start) {
        if (at - start > SEGMENT_LENGTH_MAX) break
        states = statesAfter(problem, states, start, at)
      }
      if (states.length === 0) break
      moments.push({ at, states: states.join() })
      start = at
    }
    if (at === operations.length || !problem.required[at]) break
    busyUntil = Math.max(busyUntil, operations[at]!.completed!)
  }
  const kept: Operation[] = []
  for (let i = 0; i < moments.length;) {
    const { states: here } = moments[i]!
    const last = moments.findLastIndex(({ states: there }) => there === here)
    const next = moments[last + 1]
    kept.push(...operations.slice(moments[last]!.at, next?.at))
    i = last + 1
  }
  return kept
}

/** The sorted states reachable through the operations in [`start`, `end`). */
function statesAfter<State>(
  { operations, calls, transitions }: Problem<State>,
  from: readonly number[],
  start: number,
  end: number,
): readonly number[] {
  const all = 2 ** (end - start) - 1
  const seen = new Set<string>()
  const found = new Set<number>()
  const visit = (placed: number, state: number): void => {
    if (placed === all) found.add(state)
    if (seen.has(`${placed} ${state}`)) return
    seen.add(`${placed} ${state}`)
    let bound = Number.POSITIVE_INFINITY
    for (let i = start; i < end; i += 1)
      if ((placed & (1 << (i - start))) === 0) bound = Math.min(bound, operations[i]!.completed!)
    for (let i = start; i < end; i += 1) {
      if ((placed & (1 << (i - start))) !== 0 || operations[i]!.invoked > bound) continue
      const next = transitions.stepIgnoringStop(state, calls[i]!)
      if (next !== REJECTED) visit(placed | (1 << (i - start)), next)
    }
  }
  for (const state of from) visit(0, state)
  return [...found].sort((a, b) => a - b)
}
