/** Runs a list of phases over a ledger. Every command that combines searches to decide a property does so through this driver. */
import { errorFact } from './facts.js'
import type { Ledger } from './ledger.js'

/** The state that the phases of one list share. */
export interface PhaseContext {
  readonly ledger: Ledger
  /** Whether the answer is known, so that further search would be wasted. An error has the same effect. */
  readonly isAnswered?: boolean
}

/** A phase never sets a verdict: it adds the facts from which the ledger derives one. It may also read and write the rest of its context. */
export interface LedgerPhase<Context, Result = void> {
  readonly run: (context: Context) => Result
  /** It also runs after an error, or once the answer is known, as phases do that shrink or report what was found. */
  readonly isMandatory?: boolean
}

export const isSearchOver = ({ ledger, isAnswered }: PhaseContext): boolean =>
  isAnswered === true || ledger.error !== undefined

/**
 * What a phase throws becomes a fact, so earlier findings survive it. Phases inside a worker are synchronous, because they run
 * under a watchdog; the result is a promise only if a phase returns one.
 */
export function runPhases<Context extends PhaseContext, Result>(
  phases: readonly LedgerPhase<Context, Result>[],
  context: Context,
): Result | undefined {
  const fail = (thrown: unknown): void => void context.ledger.add(errorFact(thrown))
  for (const [i, phase] of phases.entries()) {
    if (!phase.isMandatory && isSearchOver(context)) continue
    try {
      const result = phase.run(context)
      if (result instanceof Promise)
        return result.catch(fail).then(() => runPhases(phases.slice(i + 1), context)) as Result
    } catch (error) {
      fail(error)
    }
  }
  return undefined
}

/** For synchronous phases, whose caller has no use for what they found before an error. */
export function runPhasesOrThrow<Context extends PhaseContext>(
  phases: readonly LedgerPhase<Context>[],
  context: Context,
): void {
  runPhases(phases, context)
  if (context.ledger.error !== undefined) throw context.ledger.error.error
}
