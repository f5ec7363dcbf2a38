/**
 * Turns the error of a failed assertion or an exception into a violation.
 *
 * It reads the error in the ledger. If that is such a failure, it adds a witness with a shrunk trace. It then adds
 * a stop for the other properties, because no run continues past a failure, so their passes would mean
 * nothing.
 *
 * Any search can meet one, so it stands after all of them. Until then the failure is an ordinary error,
 * which skips the phases that are not mandatory.
 */
import { failedAssertionOf, failureKindOf, type StepFailureKind } from '../../../kernel/vocabulary/assertions/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { FAILURE_PROPERTIES } from '../../../properties/kinds/failures/index.js'
import type { SharedPhase } from '../check-state.js'
import { traceAssertion } from '../counterexamples/assertions.js'

const STOP_REASONS = { assertion: 'stopped by the failed assertion', exception: 'stopped by the exception' }

/** A failure of any other kind stays an error. */
const traceFailures = (kinds: readonly StepFailureKind[]): SharedPhase => ({
  isMandatory: true,
  async run({ inputs: { pool, stop }, target, plan, ledger }) {
    const { error, origin: found } = ledger.error ?? {}
    const origin = { seed: found?.guided?.seed ?? (found && plan.seed) ?? null, run: found?.run ?? null }
    const failed = failedAssertionOf(error)
    // The stop explains the error, so a saved failure of the other kind must not add it.
    for (const kind of kinds.filter((each) => failed === undefined || each === failureKindOf(failed))) {
      const property = FAILURE_PROPERTIES[kind]
      if (!isAssertionsProperty(target.suite, property)) continue
      const isNew = failed !== undefined && ledger.about(property).witness?.source !== 'saved'
      const trace = isNew ? await traceAssertion(pool, target, failed, { ...plan, origin }, stop) : undefined
      if (trace !== undefined)
        ledger.add({ type: 'witness', property, source: 'run', verdict: 'invalid', origin: { ...found }, trace })
      if (ledger.hasWitness(property)) ledger.add({ type: 'stop', by: 'assertion', reason: STOP_REASONS[kind] })
    }
  },
})

export const traceFailedAssertion: SharedPhase = traceFailures(['assertion', 'exception'])

/** For a mutant. One that merely throws says nothing about the strength of the suite. */
export const traceOnlyAssertions: SharedPhase = traceFailures(['assertion'])
