/** What a drawn counterexample has already said about the verdicts below it. */
import { counterexampleNotes } from '../../runner/check/counterexamples/index.js'
import { expectedViolationReason } from '../../runner/loading/index.js'
import { isVerbose } from '../../runner/platform/index.js'
import { groupBySchedule, type TargetFindings } from './counterexample-text.js'

export interface SaidAbove {
  /** The reason for which the suite expects the drawn violation. */
  readonly reason?: string
  /** The properties that the drawn run violates, and that are expected to fail for that reason. */
  readonly explained: readonly string[]
  /** Whether every violation is expected like the drawn one. The conclusion then says so once, and the rows do not. */
  readonly areAllExpected?: boolean
}

/** @param drawn The property whose counterexample precedes the verdicts, if any. */
export function saidAbove(found: TargetFindings, drawn: string | undefined): SaidAbove {
  const trace = found.counterexamples.get(drawn ?? '')
  if (trace === undefined || !counterexampleNotes(found, trace).some(({ label }) => label === 'EXPECTED'))
    return { explained: [] }
  const reasonOf = (name: string): string | undefined => expectedViolationReason(found.target, { name })
  const reason = reasonOf(drawn!)!
  const [run] = groupBySchedule(found.counterexamples, (name) => name === drawn)
  const areAllExpected =
    !isVerbose() && found.properties.every(({ verdict, expected }) => verdict !== 'invalid' || expected === 'refuted')
  return { reason, explained: run!.names.filter((name) => reasonOf(name) === reason), areAllExpected }
}
