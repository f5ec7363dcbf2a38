/**
 * Identifies specifications of a standard kind, for which distinct-value histories are checked in O(n log n). Matching
 * uses the operations themselves and not a tag, so that a derived specification with a different operation or initial
 * state does not inherit the algorithm.
 */

import { markBuiltIn } from '../../history/built-in.js'
import type { SequentialSpecification } from '../../history/specification.js'

/**
 * The operation names by role. `insert` (or `add`, `append`, `write`) adds an element and `remove` takes one. A nil
 * result of `remove` or `peek` means that the object was empty.
 */
export type Pattern =
  | { readonly kind: 'register'; readonly write: string; readonly read: string }
  | { readonly kind: 'set' | 'log'; readonly add: string; readonly read: string }
  | {
      readonly kind: 'queue' | 'stack' | 'greatest-first' | 'least-first'
      readonly insert: string
      readonly remove: string
      readonly peek: string
    }

interface Known {
  readonly initial: unknown
  readonly pattern: Pattern
  /** The steps as they were registered. The caller owns the specification, and may have replaced one since. */
  readonly steps: readonly unknown[]
}

const stepsOf = <State>(operations: SequentialSpecification<State>['operations']): readonly unknown[] =>
  Object.values(operations).map(({ step }) => step)

const known = new WeakMap<object, Known>()

/**
 * Registers a specification as a standard kind. The caller guarantees that `step` implements that kind, starting from
 * an empty object (for a register, from `initial`).
 */
export function withPattern<State>(
  specification: SequentialSpecification<State>,
  pattern: Pattern,
): SequentialSpecification<State> {
  known.set(specification.operations, {
    initial: specification.initial,
    pattern,
    steps: stepsOf(specification.operations),
  })
  return markBuiltIn(specification)
}

export function patternOf<State>({ operations, initial }: SequentialSpecification<State>): Pattern | undefined {
  const found = known.get(operations)
  if (found === undefined || !Object.is(found.initial, initial)) return undefined
  const steps = stepsOf(operations)
  const isUnchanged = steps.length === found.steps.length && steps.every((step, i) => step === found.steps[i])
  return isUnchanged ? found.pattern : undefined
}
