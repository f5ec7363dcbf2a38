/** The error for an invalid argument. It is here because checkers throw it too. */

/** An invalid argument or option. The message says what was expected and what was found. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** A mistake in the user's call, rather than in the environment. In a model file, it is reported with its line. */
export class ArgumentError extends UsageError {
  readonly code = 'ERR_INVALID_ARG_VALUE'
}
