/**
 * A changed design may have states that an inherited observer cannot read. The observer then stops for the rest of the
 * run. It cannot influence the run, so the answer of a property that does not read it stays exact.
 */
import { Record } from 'immutable'
import { ModelError } from '../base/errors.js'
import { isShipped } from '../base/shipped.js'
import { locateHandler } from '../protocol/handler-location.js'
import type { AnyProtocol } from '../protocol/protocol.js'
import { hasLemmas } from '../protocol/provenance.js'
import { makeWarning } from '../user-code/diagnostics.js'
import { guardState } from '../user-code/scope.js'
import type { Cluster } from './cluster.js'

/** The state of an observer from its failure on. The fields are those of its `ModelError`. */
const StoppedObserver = Record({ $place: '', $problem: '' })
type StoppedObserver = ReturnType<typeof StoppedObserver>

export const isStoppedObserver = (state: unknown): state is StoppedObserver => state instanceof StoppedObserver

/** With real code, an unreadable state means that its mapping is wrong, and so is what the other properties read. */
const mayStopObservers = (protocol: AnyProtocol): boolean =>
  !isShipped(protocol) && protocol.definition.runtime === undefined && hasLemmas(protocol)

/** A guard's refusal has no cause. Any other exception may be an assertion, which must count even if nothing reads it. */
const isUnreadableState = (error: ModelError): boolean => !('cause' in error) || error.cause instanceof TypeError

/** Returns the state of an observer that has failed. Throws the error instead if it must end the check. */
export function stopObserver({ protocol, nodes, guards }: Cluster, name: string, error: unknown): StoppedObserver {
  if (!(error instanceof ModelError) || !isUnreadableState(error) || !mayStopObservers(protocol)) throw error
  guards.diagnostics.warn(
    makeWarning(
      'stopped-observer',
      `the observer ${name} fails in some runs, and records nothing after that`,
      locateHandler(protocol, error.place) ?? { file: '', line: 0, column: 0 },
    ),
  )
  // Symmetric states must give equal results, so the text names no node.
  const problem = error.message
    .slice(`${error.place}: `.length)
    .replace(/[\w-]+/g, (word) => (nodes.some(({ id, role }) => id === word && id !== role) ? '<node>' : word))
  return StoppedObserver({ $place: error.place, $problem: problem })
}

/** Returns the state for a view. A lemma that reads a stopped observer throws, and any other property gets its error. */
export function readObserver(name: string, state: unknown): unknown {
  if (!isStoppedObserver(state)) return state
  const { scope } = guardState
  if (scope === undefined || scope.isLemma) throw new Error(`the observer ${name} has failed: ${state.$problem}`)
  const reader =
    scope.property === undefined
      ? ''
      : `\nThe property '${scope.property}' needs this observer. Adapt the observer, or waive the property if it is a lemma.`
  scope.failure ??= new ModelError(state.$place, state.$problem + reader)
  throw scope.failure
}
