/** Checks that a configuration reaches real code as it was written. */
import { findLostPart, lostByToJson } from '../../kernel/value/index.js'

/** Returns why a configuration, or a value of one, cannot be given to a program. `path` names it in the message. */
export function findConfigLoss(config: unknown, path = 'config'): string | undefined {
  const loss = findLostPart(config, path, lostByToJson)
  return (
    loss &&
    `${loss}, which cannot be passed to the program. Use finite numbers, strings, booleans, null, arrays and plain objects, and build the value there`
  )
}
