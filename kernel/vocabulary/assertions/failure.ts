/**
 * A step fails if its handler or action fails an assertion, or throws an exception. Either is thrown as a `ModelError` with the
 * field of that name, so it ends every search, whichever properties that search judges. The runner reports it as a violation (see
 * `explore/analyses/assertions/`). An exception takes the path of a failed assertion, so the code on that path is named after those.
 */
import { KernelBug, ModelError } from '../../base/errors.js'
import { UsageError } from '../../base/usage-error.js'
import { messageWithLine } from '../../user-code/error-location.js'

export type StepFailureKind = 'assertion' | 'exception'

/**
 * The message types or variables that record a failure in the model from which its trace is made. The parentheses keep them
 * apart from the user's names.
 */
export const FAILURE_MARKERS = { assertion: '(assertion failed)', exception: '(exception thrown)' } as const

/** Returns the words that a diagram shows in place of a marker, and `undefined` for any other name. */
export const markerWords = (name: unknown): string | undefined =>
  name === FAILURE_MARKERS.assertion || name === FAILURE_MARKERS.exception ? name.slice(1, -1) : undefined

/** Whether the message is that of a write to a frozen value. */
export const isWriteError = (message: string): boolean =>
  /read only property|not extensible|Cannot delete property|immutable record/.test(message)

/** Faultline's own errors say how to use it, and nothing about the design. So does a write to a handler's input. */
const isMistake = (thrown: Error): boolean =>
  [ModelError, UsageError, KernelBug].some((type) => thrown instanceof type) || isWriteError(thrown.message)

/** Returns the message and source line of what a handler or an action threw, if that is a failure of this kind. */
export function describeFailure(kind: StepFailureKind, thrown: unknown): string | undefined {
  // Each assertion library has its own class, so the name decides.
  const isAssertion = (thrown as Error | undefined)?.name === 'AssertionError'
  if (isAssertion !== (kind === 'assertion')) return undefined
  if (isAssertion || !(thrown instanceof Error)) return messageWithLine(thrown)
  return isMistake(thrown) ? undefined : `${thrown.name}: ${messageWithLine(thrown)}`
}

/** Marks the error of a handler or an action if a failure of this kind caused it. */
export function markFailure<T>(kind: StepFailureKind, error: T): T {
  if (!(error instanceof ModelError) || !('cause' in error)) return error
  const description = describeFailure(kind, error.cause)
  if (description !== undefined) error[kind] = description
  return error
}

/** A failed assertion or an exception, with the steps that led to it. Survives structured cloning. */
export type FailedAssertion = Pick<ModelError, 'schedule' | 'machineSteps' | StepFailureKind>

export function failedAssertionOf(error: unknown): FailedAssertion | undefined {
  if (!(error instanceof ModelError) || (error.assertion ?? error.exception) === undefined) return undefined
  const { assertion, exception, schedule, machineSteps } = error
  return {
    ...(assertion === undefined ? { exception } : { assertion }),
    schedule,
    ...(machineSteps && { machineSteps }),
  }
}

export const failureKindOf = ({ assertion }: FailedAssertion): StepFailureKind =>
  assertion === undefined ? 'exception' : 'assertion'
