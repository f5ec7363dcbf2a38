/** Prints errors and maps them to exit codes. */
import { EXIT, logVerbose, maskQuotedArguments, stackOf, UsageError } from '../runner/platform/index.js'
import { currentIo } from './io.js'
import { printError } from './print.js'

/** Returns the exit code. */
export async function reportError(error: unknown): Promise<number> {
  const problem = error instanceof UsageError ? error.message : await describeBadInput(error)
  if (problem === undefined) {
    printError(`internal error, please report it: ${stackOf(error)}`)
    return EXIT.internal
  }
  printError(`error: ${maskQuotedArguments(problem, currentIo().argv)}`)
  // The loader has already logged the stack of a file that failed to load.
  if (!(error instanceof UsageError)) logVerbose(() => stackOf(error))
  return EXIT.badInput
}

/** Describes a fault in a model, history or trace; undefined for any other error. */
async function describeBadInput(error: unknown): Promise<string | undefined> {
  const { isBadInput } = await import('../runner/summary/index.js')
  const { ModelError } = await import('../kernel/index.js')
  if (!(error instanceof ModelError)) return isBadInput(error) ? error.message : undefined
  const { describeModelError } = await import('../traces/index.js')
  return describeModelError(error)
}
