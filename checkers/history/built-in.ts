/**
 * Tells the built-in specifications from those of users. Only the former are known to share the readers' conventions,
 * and to answer every call, including one without a result. The mark is on each `step`, so that a derived specification
 * inherits it only for the operations that it leaves unchanged.
 */
import type { Value } from '../../kernel/base/index.js'
import type { OperationSpecification, SequentialSpecification } from './specification.js'

/** A registered symbol, because a user's file may load its own copy of Faultline. */
const BUILT_IN = Symbol.for('faultline.built-in-step')

export function markBuiltIn<State>(specification: SequentialSpecification<State>): SequentialSpecification<State> {
  for (const { step } of Object.values(specification.operations)) Object.defineProperty(step, BUILT_IN, { value: true })
  return specification
}

export const isBuiltInOperation = <State>({ step }: OperationSpecification<State>): boolean => BUILT_IN in step

export const isBuiltInSpecification = <State>({ operations }: SequentialSpecification<State>): boolean =>
  Object.values(operations).every(isBuiltInOperation)

/** Whether the result of a built-in `cas` says that it did not swap: as a flag, or as the number of rows that it changed. */
export const isRefusedSwap = (output: Value | undefined): boolean => output === false || output === 0

/** Whether a specification gets a history as it was recorded, and not by the conventions of the built-in ones. */
export const isOwnSpecification = <State>(specification: SequentialSpecification<State>): boolean =>
  Boolean(specification.asRecorded || specification.operationName) || !isBuiltInSpecification(specification)

/**
 * Computes a part of an explanation, or returns `undefined` if a user's specification throws. Explaining asks about
 * states and calls that the verdict did not need, so such an error must not cost the verdict.
 */
export function tryExplaining<State, Result>(
  specification: SequentialSpecification<State>,
  explain: () => Result,
): Result | undefined {
  try {
    return explain()
  } catch (error) {
    if (isBuiltInSpecification(specification)) throw error
    return undefined
  }
}
