/**
 * Lets a thread load a model's files again, as `check --watch` does after an edit. A cache must register here if its key, such
 * as a path or a shipped protocol, outlives the files on which its values depend.
 */

const listeners: (() => void)[] = []
let isPrevented = false

export function onReload(forget: () => void): void {
  listeners.push(forget)
}

/** Records that this thread has state which it cannot forget. */
export function preventReload(): void {
  isPrevented = true
}

/** Returns false if the thread must be replaced instead. */
export function forgetModels(): boolean {
  for (const forget of listeners) forget()
  return !isPrevented
}
