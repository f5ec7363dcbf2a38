/** A hard time limit on synchronous user code. */
import { guardState } from '../../kernel/guards/index.js'
import { currentHost } from '../host/index.js'

/** Throws an error with the code `ERR_SCRIPT_EXECUTION_TIMEOUT` if `action` takes longer than `timeoutMs`. */
export function runWithWatchdog<T>(action: () => T, timeoutMs: number): T {
  const { scope } = guardState
  try {
    return currentHost().threads.runWithTimeout(action, timeoutMs)
  } finally {
    // Termination skips the `finally` blocks inside `action`, which would leave the handler's guards active.
    guardState.scope = scope
  }
}
