/** Work that Node does on its thread pool. It completes in a later step, so other events can come first. */
import { afterMicrotasks, expectFunction, finishInPool } from '../core.js'

/** An alternative to `finishInPool`, for work whose timing is not explored. */
export const finishInStep: typeof finishInPool = (callback, ...args) =>
  afterMicrotasks(() => callback(...(args as never[])))

/** Computes the result now, as Node copies its arguments now, and settles later. */
export function settleLater<T>(compute: () => T, finish = finishInPool): Promise<T> {
  return new Promise((resolve, reject) => {
    try {
      finish(resolve, compute())
    } catch (error) {
      finish(reject, error)
    }
  })
}

/** Converts a synchronous function to one that takes a Node-style callback as its last argument. */
export function withCallback(
  compute: (...args: never[]) => unknown,
  finish = finishInPool,
): (...args: unknown[]) => void {
  return (...args) => {
    const callback = args.pop() as () => void
    expectFunction(callback)
    try {
      finish(callback, null, compute(...(args as never[])))
    } catch (error) {
      finish(callback, error)
    }
  }
}
