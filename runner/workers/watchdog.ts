/** Hard time limits on synchronous user code. */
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

/** The wall time of a try, as a multiple of the limit, by the tries before it. A thread that waits uses no CPU time, so they must end. */
const WALL_FACTORS = [1.25, 5, 20, 80]

/**
 * Limits the CPU time of `action`, so that the load of the machine does not decide the result. Only wall time can interrupt code, so
 * an action that has had less than its CPU time by then starts again, with more wall time. It must therefore be repeatable.
 * `slowCode` names the user's function that was running when the time ran out, if one was.
 */
export function runWithinCpuTime<T>(
  action: () => T,
  limitMs: number,
): { readonly result: T } | { readonly slowCode: string | undefined } {
  const { threads } = currentHost()
  const outer = guardState.scope
  let slowCode: string | undefined
  for (const factor of WALL_FACTORS) {
    const start = threads.cpuMs()
    try {
      const result = threads.runWithTimeout(action, Math.ceil(factor * limitMs))
      return threads.cpuMs() - start < limitMs ? { result } : { slowCode }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
      // Termination leaves the scope of the interrupted call in place, whose guards would refuse to tell the time.
      slowCode = guardState.scope?.place
      guardState.scope = outer
      if (threads.cpuMs() - start >= limitMs) break
    }
  }
  return { slowCode }
}
