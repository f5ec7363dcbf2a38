/** Runs the user's code on values that it would not have seen, so that nothing may be reported from that run. */
import { Diagnostics } from '../../user-code/diagnostics.js'
import { type GuardScope, guardState } from '../../user-code/scope.js'

/** It is created once, because capturing a stack would cost more than the call that it ends. */
const GUARD_EVENT = /* @__PURE__ */ new Error('a guard has something to report')

/** Ends the run before a guard can count or remember the event, so that every run of the same code ends alike. */
class InterruptingDiagnostics extends Diagnostics {
  override suspect(): never {
    throw GUARD_EVENT
  }

  override shouldInspect(): never {
    throw GUARD_EVENT
  }
}

const speculativeScopes = new WeakMap<GuardScope, GuardScope>()

function speculativeScopeOf(scope: GuardScope): GuardScope {
  if (scope.diagnostics instanceof InterruptingDiagnostics) return scope
  return speculativeScopes.getOrInsertComputed(scope, () =>
    Object.assign(Object.create(scope), { diagnostics: new InterruptingDiagnostics(), acceptedReads: new Set() }),
  )
}

/**
 * Returns `undefined` if `run` throws, or if a guard would warn or refuse. The caller then repeats the work on the actual values,
 * where the same happens only if it concerns them. `run` is told whether slips are being looked for.
 */
export function speculate<T>(run: (looksForSlips: boolean) => T): T | undefined {
  const { scope } = guardState
  const own = scope && speculativeScopeOf(scope)
  guardState.scope = own
  try {
    const result = run(scope?.slips !== undefined)
    return own?.failure === undefined ? result : undefined
  } catch {
    return undefined
  } finally {
    if (own !== undefined) own.failure = undefined
    guardState.scope = scope
  }
}
