/** An explanation adds to a result that is already decided, so its failure must never cost that result. */

/** `part` is what the reader does not get, such as "the diagram". */
export const explanationFailure = (part: string, error: unknown): string =>
  `could not produce ${part}, because of an internal error; the verdict stands. Please report it: ${error}`

/** Returns the result of `explain`. If that throws, `fallback` gets a sentence that says so. */
export function explainOrElse<T>(part: string, explain: () => T, fallback: (warning: string) => T): T {
  try {
    return explain()
  } catch (error) {
    return fallback(`Warning: ${explanationFailure(part, error)}`)
  }
}
