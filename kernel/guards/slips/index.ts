/** What the kernel calls as it hands values to a property. Each function returns its argument unless a user's property is running. */
import type { Callee } from '../../user-code/location.js'
import { guardState } from '../../user-code/scope.js'
import type { Shape } from '../../user-code/shapes.js'

export { hookIterators } from './iterator-hooks.js'
export { hookSetOperations } from './native-hooks.js'
export { watchNumberConversion } from './number-conversion.js'

/** Returns a form of a lasting value that reports reads of missing members. */
export const watchValue = <T>(value: T, shape: Shape): T => guardState.scope?.slips?.watch(value, shape) ?? value

/** Like `watchValue`, but copies the array on each call, and so suits one that is built for that call. */
export const watchArray = <T>(array: readonly T[], shape: Shape): readonly T[] =>
  guardState.scope?.slips?.watchArray(array, shape) ?? array

/** Returns a form of the argument of `method` that is refused if it cannot return a value. */
export const watchPredicate = <Test extends Callee>(test: Test, method: Callee): Test =>
  (guardState.scope?.slips?.predicates.check(test, method.name, method) as Test | undefined) ?? test
