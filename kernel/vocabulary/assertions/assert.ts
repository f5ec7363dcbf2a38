/** Assertions in handlers and actions. `failure.ts` says what becomes of one that fails. */
import { UsageError } from '../../base/usage-error.js'
import { guardState } from '../../user-code/scope.js'

// The state is global because a model may be loaded with its own copy of this module.
const shared = globalThis as { [key: symbol]: { failure: Error | undefined } | undefined }
const KEY = Symbol.for('faultline.assertions.1')
shared[KEY] ??= { failure: undefined }
/** The first assertion that failed in the current call of a handler or an action. */
const currentCall = shared[KEY]

/**
 * States what must be true at this point of a handler or an action. If a run can reach it with a false condition, that
 * run violates the built-in property `assertions hold`. The functions of `node:assert` have the same effect, unless
 * the model catches their exception.
 *
 *     assert(state.holder === from, 'only the holder releases the lock')
 */
export function assert(condition: unknown, message = 'the condition is false'): asserts condition {
  // Real code runs without a scope, and may assert that a callback exists or handle the exception.
  const isInModel = guardState.scope !== undefined
  if (isInModel && typeof condition === 'function')
    throw new UsageError('assert got a function, which is always true. Pass the condition itself')
  if (condition) return
  const error = Object.assign(new Error(message), { name: 'AssertionError', code: 'ERR_ASSERTION' })
  // The stack starts at the caller, whose line the reports cite.
  Error.captureStackTrace?.(error, assert)
  if (isInModel) currentCall.failure ??= error
  throw error
}

/** Calls a handler or an action. Throws the first assertion that failed in it, even if the model caught the exception. */
export function enforceAssertions<T>(call: () => T): T {
  const outer = currentCall.failure
  currentCall.failure = undefined
  try {
    const result = call()
    if (currentCall.failure !== undefined) throw currentCall.failure
    return result
  } catch (error) {
    throw currentCall.failure ?? error
  } finally {
    currentCall.failure = outer
  }
}
