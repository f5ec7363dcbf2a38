/** Classifies and describes the values that a program throws. */

const ENGINE_ERRORS = [RangeError, ReferenceError, SyntaxError, TypeError]

/** The classes that suggest faulty code, whoever threw them. A failed `fetch` is a `TypeError` too, but an expected one. */
export const isLikelyDefect = (error: unknown): boolean =>
  ENGINE_ERRORS.some((type) => error instanceof type) && (error as Error).message !== 'fetch failed'

/** `node:assert`, Chai and others share this name. */
export const isFailedAssertion = (error: unknown): boolean => error instanceof Error && error.name === 'AssertionError'

/** Any value can be thrown, including one that cannot be converted to a string. */
export function describeProgramError(error: unknown): string {
  try {
    return typeof error === 'object' && !(error instanceof Error) ? JSON.stringify(error) : String(error)
  } catch {
    return 'an object'
  }
}
