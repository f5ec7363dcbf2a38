/** Tells a mistake in the user's input from a bug in Faultline. */
import { HistoryError } from '../../checkers/history/index.js'
import { ModelError } from '../../kernel/index.js'
import { TraceFileError } from '../../traces/index.js'
import { EXIT, UsageError } from '../platform/errors.js'

export const isBadInput = (error: unknown): error is Error =>
  [UsageError, ModelError, HistoryError, TraceFileError].some((type) => error instanceof type)

export const errorExitCode = (error: unknown): number => (isBadInput(error) ? EXIT.badInput : EXIT.internal)
