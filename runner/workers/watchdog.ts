/** A hard time limit on synchronous user code. */
import { type Context, createContext, Script } from 'node:vm'
import { guardState } from '../../kernel/guards/index.js'

/** Reused, because a new context costs more than most actions. */
let caller: { readonly script: Script; readonly context: Context } | undefined

/** Throws an error with the code `ERR_SCRIPT_EXECUTION_TIMEOUT` if `action` takes longer than `timeoutMs`. */
export function runWithWatchdog<T>(action: () => T, timeoutMs: number): T {
  const { scope } = guardState
  caller ??= { script: new Script('action()'), context: createContext() }
  caller.context.action = action
  try {
    return caller.script.runInContext(caller.context, { timeout: timeoutMs }) as T
  } finally {
    caller.context.action = undefined
    // Termination skips the `finally` blocks inside `action`, which would leave the handler's guards active.
    guardState.scope = scope
  }
}
