/**
 * Finds the properties whose answer for a state has changed during a search. A search calls a predicate once for equal inputs, so
 * it would not notice a handler that later writes into something that the predicate reads. After a complete search, every such
 * write has happened, however the code reaches the object.
 */
import { isInvariant } from '../../kernel/base/property-kinds/index.js'
import { catchModelError, ModelError, type State } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { mayReadOutsideState } from './held-answers.js'
import { Judge } from './judge.js'

/** The number of states to judge again from the start of a list, from its end, and at even distances. */
const SAMPLE_SIZE = 8

/** The last states of a breadth-first search are the likeliest to be quiescent. */
export function samplePositions(size: number): number[] {
  const offsets = Array.from({ length: Math.min(size, SAMPLE_SIZE) }, (_, i) => i)
  return [...new Set(offsets.flatMap((i) => [i, size - 1 - i, Math.floor((i * size) / SAMPLE_SIZE)]))]
}

/** `judge` has judged a complete search, which has reached `states` and violated none of `properties`. */
export function findChangedAnswers(
  judge: Judge,
  properties: readonly AnyProperty[],
  states: () => readonly State[],
): AnyProperty[] {
  const own = properties.filter((each) => mayReadOutsideState(judge.system, each))
  if (own.length === 0) return []
  const [sample, fresh] = [states(), new Judge(judge.system)]
  const hasHeld = (property: AnyProperty, state: State): boolean =>
    isInvariant(property) || (judge.isQuiescent(state, property) && judge.answer(property, state) === true)
  return own.filter((property) =>
    sample.some((state) => {
      const isChanged = catchModelError(() => hasHeld(property, state) && fresh.answer(property, state) !== true)
      return isChanged instanceof ModelError || isChanged
    }),
  )
}
