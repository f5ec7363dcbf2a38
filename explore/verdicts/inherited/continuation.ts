/**
 * Decides a `finally` property for a run that ends before it is quiescent.
 *
 * That happens when a counterexample is replayed on another version of the model, which may still have work to do after
 * the last step. A `finally` is judged only in quiescent states, so without continuing the run, any such version would
 * seem to have fixed the bug.
 */
import { catchModelError, EVENT, kindOf, ModelError, type State, systemKind } from '../../../kernel/index.js'
import { KINDS } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'

/**
 * A counterexample usually leaves only a few messages to deliver. A search that exceeds this limit would rarely end
 * with a higher one.
 */
const STATES_MAX = 5_000

export type ContinuedOutcome =
  /** Some continuation becomes quiescent in a state that satisfies the property. */
  | { readonly type: 'holds' }
  /** Every continuation violates it. */
  | { readonly type: 'violated' }
  | { readonly type: 'unknown' }

/**
 * Searches the continuations of `start` that have no new fault or operation, each up to its first quiescent state. The
 * answer is `violated` only if all of them violate the property. A single one might do so because of the order of its
 * own steps, and not because of the replayed run.
 */
export function judgeContinuations(judge: Judge, start: State, property: AnyProperty): ContinuedOutcome {
  const outcome = catchModelError(() => searchContinuations(judge, start, property))
  return outcome instanceof ModelError ? { type: 'unknown' } : outcome
}

function searchContinuations(judge: Judge, start: State, property: AnyProperty): ContinuedOutcome {
  const { system } = judge
  // The actions of a machine do not say which of them are faults or operations.
  if (!systemKind(system).hasNetwork) return { type: 'unknown' }
  const [stack, seen] = [[start], new Set([start.join()])]
  let [isViolated, isInDoubt] = [false, false]
  for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
    if (judge.isQuiescent(state, property)) {
      const answer = judge.answer(property, state)
      if (answer === true) return { type: 'holds' }
      isViolated = true
      isInDoubt ||= answer !== false
      continue
    }
    const events = continuingEvents(judge, state)
    // The state is not quiescent, and yet nothing can happen: a spent budget hides a timeout or a recovery, after which
    // the property might hold.
    isInDoubt ||= events.length === 0
    // Deliveries are listed first, and lead to quiescence soonest. Reversing the list puts them on top of the stack.
    for (const event of events.reverse())
      for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
        const next = system.successor(state, event, alternative)
        const key = next.join()
        if (!seen.has(key)) stack.push(next)
        seen.add(key)
      }
    if (seen.size > STATES_MAX) return { type: 'unknown' }
  }
  return isViolated && !isInDoubt ? { type: 'violated' } : { type: 'unknown' }
}

/** The steps of the nodes and the clock, and the recoveries from earlier faults. */
function continuingEvents({ system }: Judge, state: State): number[] {
  const [steps, faults]: [number[], number[]] = [[], []]
  system.enabled(state, steps, faults)
  // The list of faults also has the recoveries, and the deliveries that stand for the loss of a message in a crash.
  const recoveries = faults.filter((event) => !KINDS[kindOf(event)]!.isFault && kindOf(event) !== EVENT.deliver)
  return [...steps, ...recoveries].filter((event) => kindOf(event) !== EVENT.invoke)
}
