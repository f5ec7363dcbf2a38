/** Evaluates protocol options that are either constants or functions of the configuration. */
import { ModelError, stringifyThrown } from '../base/errors.js'

/** Calls a function of the model, and wraps any exception in a `ModelError` that names the place. */
function callModel<T>(location: string, what: string, call: () => unknown): T {
  try {
    return call() as T
  } catch (error) {
    throw new ModelError(
      location,
      `${what} threw: ${error instanceof Error ? error.message : stringifyThrown(error)}`,
      {
        cause: error,
      },
    )
  }
}

export const perConfig = <T>(location: string, what: string, value: unknown, config: object): T =>
  typeof value === 'function' ? callModel<T>(location, what, () => value(config)) : (value as T)
