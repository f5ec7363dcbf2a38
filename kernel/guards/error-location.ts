/** Adds source lines to model errors. An error in a function's result has no stack frame in that function. */
import { ModelError } from '../errors.js'
import { findUserFrame, locationSuffix, type SourceLocation } from './location.js'
import { guardState, inspectUnguarded } from './scope.js'
import { blankStrings, leadingCall, locateOffset, splitCode } from './source.js'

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
    : String(error)

function suffixOf(locate: () => SourceLocation | undefined): string {
  if (guardState.scope === undefined) return locationSuffix(locate())
  let suffix = ''
  inspectUnguarded(() => {
    suffix = locationSuffix(locate())
  })
  return suffix
}

/** Finds a path of nested keys, such as `['receive', 'vote']`, in the text of a call. */
export function findKeyPath(call: SourceLocation | undefined, keys: readonly string[]): SourceLocation | undefined {
  if (call === undefined) return undefined
  const [before, after] = splitCode(call)
  const code = leadingCall(after)
  const outsideStrings = blankStrings(code)
  let offset = 0
  for (const key of keys) {
    const pattern = new RegExp(`(?<=[{,]\\s*)['"]?${key.replace(/\W/g, '\\$&')}['"]?\\s*[:,}(]`, 'g')
    const found = [...code.matchAll(pattern)].find(({ index }) => index > offset && outsideStrings[index] !== ' ')
    if (found === undefined) return undefined
    offset = found.index
  }
  return locateOffset(call.file, before.length + offset)
}
