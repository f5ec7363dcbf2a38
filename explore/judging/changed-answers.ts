/**
 * Finds the properties whose answer for a state has changed during a search. A search calls a predicate once for equal inputs, so
 * it would not notice a handler that later writes into something that the predicate reads. After a complete search, every such
 * write has happened, however the code reaches the object.
 */
import { isInvariant, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { catchModelError, isShipped, ModelError, predicateOf, type State } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { Judge } from './judge.js'

export const CHANGED_ANSWER =
  "its answer for a state changed during the search, so it reads a value outside the state; keep that value in a node's state or an observer"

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
  const own = properties.filter(
    (each) => (isInvariant(each) || isQuiescenceProperty(each)) && !isShipped(predicateOf(each)),
  )
  // A program's nodes run in sandboxes, which share no object with a property.
  if (own.length === 0 || judge.system.cluster.protocol.definition.runtime !== undefined) return []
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
