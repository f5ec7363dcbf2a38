/** `node:timers` and `node:timers/promises`. */
import { TIMER_FUNCTIONS } from '../core.js'
import { createAbortError } from './dom-exception.js'

interface WaitOptions {
  readonly signal?: AbortSignal
}

const { setTimeout, setInterval, setImmediate, clearTimeout } = TIMER_FUNCTIONS

function waitFor<T>(arm: (fire: () => void) => unknown, value: T, { signal }: WaitOptions = {}): Promise<T> {
  if (signal?.aborted) return Promise.reject(createAbortError(signal.reason))
  let cancel: () => void
  const promise = new Promise<T>((resolve, reject) => {
    const timer = arm(() => resolve(value))
    cancel = () => {
      clearTimeout(timer)
      reject(createAbortError(signal!.reason))
    }
    signal?.addEventListener('abort', cancel)
  })
  return signal === undefined ? promise : promise.finally(() => signal.removeEventListener('abort', cancel))
}

async function* every<T>(ms: number, value: T, { signal }: WaitOptions = {}): AsyncGenerator<T> {
  let pendingCount = 0
  let wake: (() => void) | undefined
  const timer = setInterval(() => {
    pendingCount++
    wake?.()
  }, ms)
  const cancel = () => {
    clearTimeout(timer)
    wake?.()
  }
  signal?.addEventListener('abort', cancel)
  try {
    while (!signal?.aborted) {
      if (pendingCount === 0)
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      for (; pendingCount > 0; pendingCount--) yield value
    }
    throw createAbortError(signal.reason)
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', cancel)
  }
}

const sleep = <T>(ms?: number, value?: T, options?: WaitOptions) =>
  waitFor((fire) => setTimeout(fire, ms), value, options)
const nextTurn = <T>(value?: T, options?: WaitOptions) => waitFor(setImmediate, value, options)

export const timersPromisesModule = {
  setTimeout: sleep,
  setImmediate: nextTurn,
  setInterval: every,
  scheduler: { wait: (ms: number, options?: WaitOptions) => sleep(ms, undefined, options), yield: () => nextTurn() },
}

export const timersModule = { ...TIMER_FUNCTIONS, promises: timersPromisesModule }
