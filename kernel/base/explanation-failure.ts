/** An explanation adds to a result that is already decided, so its failure must never cost that result. */

/** Faultline's own tests listen here, because a result with this warning would otherwise pass them. */
export const explanationFailureListeners = new Set<(error: unknown) => void>()

/** Returns the warning. `part` is what the reader does not get, such as "the diagram". */
export function explanationFailure(part: string, error: unknown): string {
  for (const listener of explanationFailureListeners) listener(error)
  return `could not produce ${part}, because of an internal error; the verdict stands. Please report it: ${error}`
}

/** Returns the result of `explain`. If that throws, `fallback` gets a sentence that says so. */
export function explainOrElse<T>(part: string, explain: () => T, fallback: (warning: string) => T): T {
  try {
    return explain()
  } catch (error) {
    return fallback(`Warning: ${explanationFailure(part, error)}`)
  }
}
