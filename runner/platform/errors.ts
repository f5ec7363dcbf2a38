/** Exit codes and usage errors. Scripts depend on the exit codes. */
import type { Verdict } from '../../checkers/index.js'
import { noSuchName, stringifyThrown, UsageError } from '../../kernel/base/index.js'

export const EXIT = { valid: 0, invalid: 1, unknown: 2, badInput: 254, internal: 255 } as const

export const exitCodeOf = (verdict: Verdict): number => EXIT[verdict]

export { UsageError }

/** Whether a collection or string hit an engine limit, such as about 16 million entries for a `Map`. */
export const isTooLarge = (error: unknown): error is RangeError =>
  error instanceof RangeError && /maximum size exceeded|allocation failed|Invalid string length/i.test(error.message)

/** Example: `no protocol 'rfat': did you mean raft? (faultline list shows all)`. */
export const unknownName = (...given: Parameters<typeof noSuchName>): UsageError => new UsageError(noSuchName(...given))

export const toError = (thrown: unknown): Error =>
  thrown instanceof Error ? thrown : new Error(stringifyThrown(thrown))
