/**
 * Finds the values that an object holds at the start. A state need not be a value: it may be a record with a version, a
 * `Map`, or an instance of a class. An explanation must not say that a value was absent unless that is known.
 */
import type { Operation, Value } from '../../history/index.js'
import { callOf } from '../search/index.js'
import { isBuiltInSpecification, isRejection, type SequentialSpecification } from '../specifications/index.js'

export function isCollection<State>({ holds, operations }: SequentialSpecification<State>): boolean {
  return holds !== undefined || Object.values(operations).some(({ traffic }) => traffic !== undefined)
}

/** Returns one value for a single-value object, any number for a collection, and `undefined` if they are unknown. */
export function initialValuesOf<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
): readonly Value[] | undefined {
  const { initial, holds } = specification
  if (isCollection(specification)) return holds ?? (isEmpty(initial) ? [] : undefined)
  if (Object.values(specification.operations).every(({ values }) => values === undefined)) return undefined
  // The built-in specifications that define `values` have their value as their state.
  if (isBuiltInSpecification(specification)) return [initial as Value]
  // An operation that the initial state accepts has found the initial value, however the state represents it.
  for (const operation of operations) {
    if (operation.status !== 'ok') continue
    const rules = specification.operations[operation.f]!
    const call = callOf(specification, operation)
    const found = rules.values?.(call).found
    if (found !== undefined && !isRejection(rules.step(initial, call))) return [found]
  }
  return initial === null || ['string', 'number', 'boolean'].includes(typeof initial) ? [initial as Value] : undefined
}

function isEmpty(state: unknown): boolean {
  if (state instanceof Set || state instanceof Map) return state.size === 0
  return state === null || state === '' || (Array.isArray(state) && state.length === 0)
}
