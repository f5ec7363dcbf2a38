/** Errors are choices of a model's handlers, so the kernel does not count them. Reports find their budget by its name. */
import { isRecord } from './value.js'

/** The field `errors` of a configuration if it is a count, and otherwise 0. */
export function errorsFieldOf(config: unknown): number {
  const errors = isRecord(config) ? config.errors : undefined
  return typeof errors === 'number' && errors > 0 && (Number.isInteger(errors) || errors === Infinity) ? errors : 0
}
