/** Timeouts and error texts for calls into adapters and drivers. */
import { inspect } from 'node:util'

/** The timeout of `setup`, `teardown` and fault hooks, unless that of operations is longer. */
export const HOOK_TIMEOUT_MS = 60_000

export class CallTimeout extends Error {
  override readonly name = 'CallTimeout'

  constructor(timeoutMs: number) {
    super(`no response within ${timeoutMs / 1000} s`)
  }
}

/** Rejects with `CallTimeout` if `call` takes too long. It keeps running; `onLate` receives its result. */
export function callWithTimeout<T>(
  timeoutMs: number,
  call: () => T | PromiseLike<T>,
  onLate?: (result: T) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const pending = Promise.resolve(call())
    let isLate = false
    const timer = setTimeout(() => {
      isLate = true
      reject(new CallTimeout(timeoutMs))
    }, timeoutMs)
    pending.then(
      (result) => {
        clearTimeout(timer)
        if (isLate) onLate?.(result)
        else resolve(result)
      },
      (error: unknown) => {
        clearTimeout(timer)
        reject(error)
      },
    )
  })
}

/** Describes anything that was thrown. The text is not redacted. */
export function describeThrown(error: unknown): string {
  if (typeof error === 'string') return error
  // Node reports a host with several addresses as an AggregateError without a message.
  if (error instanceof AggregateError && error.errors.length > 0)
    return [...new Set(error.errors.map(describeThrown))].join('; ')
  const { message, code, cause } = Object(error) as { message?: unknown; code?: unknown; cause?: unknown }
  if (typeof message !== 'string') return inspect(error, { depth: 1, breakLength: Infinity })
  const text = message === '' ? String(code ?? error) : message
  return cause instanceof Error && !text.includes(cause.message) ? `${text}: ${cause.message}` : text
}

/** A one-way switch that also ends sleeps. */
export class Latch {
  isSet = false
  readonly #sleepers = new Set<() => void>()

  set(): void {
    this.isSet = true
    for (const wake of this.#sleepers) wake()
  }

  wait(): Promise<void> {
    return this.isSet ? Promise.resolve() : new Promise((resolve) => this.#sleepers.add(resolve))
  }

  /** Resolves after `ms`, or as soon as the latch is set. */
  sleep(ms: number): Promise<void> {
    if (this.isSet) return Promise.resolve()
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer)
        this.#sleepers.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, ms)
      this.#sleepers.add(wake)
    })
  }
}
