/** Recognises command lines that mean `check`, which no search for a similar spelling would suggest. */
import { mayBeTarget } from '../runner/loading/index.js'
import { faultlineCommand, maskArguments, UsageError } from '../runner/platform/index.js'

const SYNONYMS = ['test', 'verify']

/** Throws `UsageError` if the first word, which is no command, is another name for `check`, or one of its targets. */
export function refuseGuessedCheck([first = '', ...rest]: readonly string[]): void {
  const meant = SYNONYMS.includes(first) ? rest : mayBeTarget(first, undefined) ? [first, ...rest] : undefined
  if (meant === undefined) return
  // Without a target, the command might check the whole catalogue.
  const command =
    meant.length === 0 ? `${faultlineCommand('check')} <target>` : faultlineCommand('check', ...maskArguments(meant))
  throw new UsageError(`unknown command '${first}': did you mean ${command}?`)
}
