/** Prints the errors that a command survived. */
import { brokenFiles, type CheckFileOutput } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { reportError } from '../report-error.js'

export async function printErrors(
  outcomes: readonly { readonly error?: Error | undefined }[],
  checkFiles: readonly CheckFileOutput[] | undefined,
): Promise<void> {
  const errors = [
    ...brokenFiles(checkFiles).map(({ reason }) => new UsageError(reason)),
    ...outcomes.flatMap(({ error }) => error ?? []),
  ]
  for (const error of new Map(errors.map((each) => [each.message, each])).values()) await reportError(error)
}
