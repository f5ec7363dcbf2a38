/** Adds source lines to model errors. An error in a function's result has no stack frame in that function. */

import type { SourceLocation } from '../base/errors.js'
import { ModelError, stringifyThrown } from '../base/errors.js'
import { findUserFrame, locationSuffix } from './location.js'
import { callUnguarded } from './scope.js'

/** Whether a line of the message ends in the output of `locationSuffix`. */
export const citesLocation = ({ message }: Error): boolean => /:\d+\)$/m.test(message)

/** Appends a source line to a `ModelError` that has none yet. Other errors are returned unchanged. */
export function withLocation<T>(error: T, locate: () => SourceLocation | undefined): T {
  if (error instanceof ModelError && !citesLocation(error)) error.message += suffixOf(locate)
  return error
}

/** Returns the message of an exception, followed by the line of the user's code that threw it. */
export const messageWithLine = (error: unknown): string =>
  error instanceof Error
    ? error.message + (citesLocation(error) ? '' : suffixOf(() => findUserFrame(error)))
    : stringifyThrown(error)

const suffixOf = (locate: () => SourceLocation | undefined): string => callUnguarded(() => locationSuffix(locate()))
