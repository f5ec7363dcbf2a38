/**
 * Runs a list of phases over a ledger, in order. The commands that keep a ledger use this driver, so they share two
 * rules: an error does not discard what earlier phases have found, and after an error or an answer only the mandatory
 * phases run.
 */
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
  /** Set if the phase runs even after an error or an answer, as one that shrinks or reports a finding must. */
  readonly isMandatory?: boolean
}

export const isSearchOver = ({ ledger, isAnswered }: PhaseContext): boolean =>
  isAnswered === true || ledger.error !== undefined

/**
 * Runs the phases in order, and adds whatever one of them throws to the ledger as an `error` fact.
 *
 * The function stays synchronous unless a phase returns a promise. Phases inside a worker rely on that, because they
 * run under a watchdog.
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

/**
 * Runs synchronous phases, and throws the ledger's error if there is one. It is for callers that report no partial
 * result.
 */
export function runPhasesOrThrow<Context extends PhaseContext>(
  phases: readonly LedgerPhase<Context>[],
  context: Context,
): void {
  runPhases(phases, context)
  if (context.ledger.error !== undefined) throw context.ledger.error.error
}
