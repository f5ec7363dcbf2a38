/** The error for a history whose operations select no specification. It names the options that would accept them. */
import { namesAccepting } from '../../checkers/history/internal.js'
import { UsageError } from '../platform/errors.js'

/** Maximum number of operation names in a message. */
const NAMES_MAX = 8

/** @param source names the history, such as its file */
export function missingModelError(used: ReadonlySet<string>, source: string | undefined): UsageError {
  const listed = [...used].slice(0, NAMES_MAX).join(', ')
  const models = namesAccepting('model', used)
  if (models.length > 0)
    return new UsageError(
      `expected --model (${models.join(', ')}) for ${source}: its operations (${listed}) do not suggest one`,
    )
  const checks = namesAccepting('check', used)
  const own = '--model <file.ts>, a specification of your own'
  return new UsageError(
    checks.length > 0
      ? `expected --check (${checks.join(', ')}) or ${own}, for ${source}: those checkers accept its operations (${listed}), but no built-in specification does`
      : `expected ${own}, for ${source}: none that comes with Faultline has all of its operations (${listed})`,
  )
}
