/** Reports a failed assertion or an exception, which ends a check or a search like any model error, as a violation. */

import type { SearchReport } from '../../../explore/exhaustive/index.js'
import type { PropertyVerdict } from '../../../explore/index.js'
import type { Ledger } from '../../../explore/verdicts/ledger/index.js'
import { ModelError } from '../../../kernel/index.js'
import type { FailedAssertion } from '../../../kernel/vocabulary/assertions/index.js'
import { isAssertionsProperty } from '../../../properties/internal.js'
import { FAILURE_PROPERTIES, NO_EXCEPTIONS } from '../../../properties/kinds/failures/index.js'
import type { Trace } from '../../../traces/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { UsageError } from '../../platform/errors.js'
import { awaitJob, SHRINK_GRACE } from '../../workers/deadline.js'
import type { AssertionRequest } from '../../workers/messages.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'

/** The built-in properties that the ledger has a violation of. */
export const violatedFailureProperties = (ledger: Ledger): string[] =>
  Object.values(FAILURE_PROPERTIES).filter((name) => ledger.hasWitness(name))

/** Restores the error that ended a search after it had found a violation. */
export function searchErrorOf(report: Pick<SearchReport, 'error' | 'failedAssertion'> | undefined): Error | undefined {
  const { error: message, failedAssertion } = report ?? {}
  if (message === undefined) return undefined
  if (failedAssertion === undefined) return new UsageError(message)
  return Object.assign(new ModelError('', ''), { message }, failedAssertion)
}

/**
 * Returns the shrunk counterexample. Returns `undefined` if no run of the target reproduces the failure before the time
 * limit, so that it stays a model error.
 */
export async function traceAssertion(
  pool: WorkerPool,
  target: Target,
  failed: FailedAssertion,
  { faults, proofStates, origin }: Omit<AssertionRequest, 'failed'> & { readonly faults: FaultBudgets },
  stop: Stop,
): Promise<Trace | undefined> {
  let unproved: Trace | undefined
  const request = { failed, proofStates, origin }
  const job = pool.run({ type: 'assertion', target: wireTarget(target, faults), request }, (trace) => {
    unproved = trace
  })
  try {
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    return ('answer' in result ? result.answer : unproved) ?? undefined
  } catch (error) {
    if (error instanceof ModelError) return unproved
    throw error
  }
}

/** Whether a step of the target threw. That fails the check even in a planted bug, whose violations otherwise do not count. */
export const hasThrown = ({
  target,
  properties,
}: {
  readonly target: Target
  readonly properties: readonly PropertyVerdict[]
}): boolean =>
  isAssertionsProperty(target.suite, NO_EXCEPTIONS) && properties.some(({ name }) => name === NO_EXCEPTIONS)

/** A planted bug may fail an assertion too, unless that keeps it from being caught as declared. Nothing excuses an exception. */
export function assertionExpectation(
  { caughtBy }: Target,
  failed: string,
  properties: readonly PropertyVerdict[],
): PropertyVerdict['expected'] {
  if (failed === NO_EXCEPTIONS) return 'holds'
  if (caughtBy === failed) return 'refuted'
  return properties.some(({ name, verdict }) => name === caughtBy && verdict === 'invalid') ? null : 'holds'
}
