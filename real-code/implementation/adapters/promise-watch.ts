/** Detects work that a synchronous step leaves to promises. No reply would show its effects or its exceptions. */
import { inspect } from 'node:util'
import { promiseHooks } from 'node:v8'
import { ignoreRejection } from '../../../kernel/value/index.js'

export interface WatchedCall<T> {
  readonly result: T
  /** Continues a sentence whose subject is the adapter. */
  readonly problem: string | undefined
}

/** A promise that has no callback and is not rejected is harmless; libraries create such promises in constructors. */
export function watchPromises<T>(action: () => T): WatchedCall<T> {
  const continuations: Promise<unknown>[] = []
  const settled: Promise<unknown>[] = []
  const stop = promiseHooks.createHook({
    init(promise, parent) {
      if (parent !== undefined) continuations.push(promise)
    },
    settled: (promise) => void settled.push(promise),
  })
  let result: T
  try {
    result = action()
  } finally {
    stop()
    for (const promise of [...continuations, ...settled]) ignoreRejection(promise)
  }
  if (continuations.length > 0)
    return { result, problem: 'uses await or a promise callback, which would run after the step' }
  const reason = settled.map(rejectionOf).find((text) => text !== undefined)
  return { result, problem: reason === undefined ? undefined : `left a rejected promise (${reason})` }
}

/** `inspect` is the only public way to read the state of a promise synchronously. */
const rejectionOf = (promise: Promise<unknown>): string | undefined =>
  /^[^{]*\{\s*<rejected> (.*)/.exec(inspect(promise, { depth: 1, customInspect: false }))?.[1]
