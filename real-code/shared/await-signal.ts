/** Blocks until another thread has set a signal to 1. */

/** Returns false at the timeout. The notification for one answer may arrive only during the wait for the next. */
export function awaitSignal(signal: Int32Array, timeoutMs: number): boolean {
  while (Atomics.load(signal, 0) === 0) if (Atomics.wait(signal, 0, 0, timeoutMs) === 'timed-out') return false
  return true
}
