/**
 * Confirms an order that a search has found, by the definition alone.
 *
 * A search reuses steps, identifies states by their keys, narrows indeterminate calls and forgets overwritten states.
 * Each of these trusts a declaration of the specification. The replay trusts none of them: it gives the recorded calls to
 * `step`, one after another. Objects are replayed separately, because `partition` defines what a state covers.
 */
import type { Operation } from '../../history/index.js'
import { isBuiltInSpecification, isRejection, type SequentialSpecification } from '../specifications/index.js'
import { callOf, type Problem } from './problem.js'

export type OrderFlaw =
  | { readonly type: 'rejected'; readonly f: string; readonly why: string }
  | { readonly type: 'repeated' | 'omitted' | 'misplaced'; readonly f: string }

/**
 * Returns why the order is no linearization of the object, or `undefined` if it is one. O(operations) steps.
 * @throws Interrupted if the caller requests a stop
 */
export function findLinearizationFlaw<State>(problem: Problem<State>, order: readonly number[]): OrderFlaw | undefined {
  const { operations, required } = problem
  let now = -1
  for (const i of order) {
    const { f, invoked, completed } = operations[i]!
    now = Math.max(now, invoked)
    if (required[i] && completed! < now) return { type: 'misplaced', f }
  }
  return findReplayFlaw(problem, order)
}

/**
 * Like `findLinearizationFlaw`, but ignores real time.
 * @throws Interrupted if the caller requests a stop
 */
export function findReplayFlaw<State>(problem: Problem<State>, order: readonly number[]): OrderFlaw | undefined {
  const { specification, operations, required, transitions } = problem
  const isPlaced: boolean[] = required.map(() => false)
  let state = specification.initial
  for (const i of order) {
    const operation: Operation = operations[i]!
    const { f } = operation
    if (isPlaced[i]) return { type: 'repeated', f }
    isPlaced[i] = true
    transitions.throwIfStopped()
    const next = specification.operations[f]!.step(state, callOf(specification, operation))
    if (isRejection(next)) return { type: 'rejected', f, why: next.why }
    state = next
  }
  const omitted = required.findIndex((isRequired, i) => isRequired && !isPlaced[i])
  return omitted === -1 ? undefined : { type: 'omitted', f: operations[omitted]!.f }
}

/** The reason for the verdict `unknown`. A flawed order proves nothing, and does not show that no other order exists. */
export function describeOrderFlaw<State>(specification: SequentialSpecification<State>, flaw: OrderFlaw): string {
  const what = flaw.type === 'rejected' ? `rejects ${flaw.f} (${flaw.why})` : `shows that ${flaw.f} is ${flaw.type}`
  const cause =
    flaw.type === 'rejected' && !isBuiltInSpecification(specification)
      ? `check that the steps of ${specification.name} are deterministic and leave their argument unchanged, and that any stateKey, replaces, narrowUnfinished and kind 'write' are right`
      : 'this is a bug in Faultline'
  return `the search found an order, but its replay ${what}; ${cause}`
}
