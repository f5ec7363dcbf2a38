/** Runs the work for a part of a report that no verdict depends on. */
import { explanationFailure } from '../../kernel/base/index.js'
import { warn } from './environment.js'
import { stackOf } from './stack.js'
import { logVerbose } from './verbose.js'

/** Resolves with `undefined`, after a warning, if the work fails. */
export async function optionalPart<T>(part: string, work: Promise<T>): Promise<T | undefined> {
  try {
    return await work
  } catch (error) {
    warn(explanationFailure(part, error))
    logVerbose(() => stackOf(error))
    return undefined
  }
}
