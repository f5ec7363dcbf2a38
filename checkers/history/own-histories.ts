/** Caches results by history, for the histories that no caller can change. */
import type { History } from '../../kernel/base/index.js'

const ownHistories = new WeakSet<History>()

/** Marks an array that Faultline has built and never changes. Only the results for such an array may be cached. */
export function asOwnHistory(history: History): History {
  ownHistories.add(history)
  return history
}

/** Returns `compute`, with a cache for the arrays of `asOwnHistory`. Any other may have changed since the last call. */
export function cachedForOwnHistories<Rest extends readonly unknown[], Result>(
  compute: (history: History, ...rest: Rest) => Result,
): (history: History, ...rest: Rest) => Result {
  const results = new WeakMap<History, Result>()
  return (history, ...rest) => {
    if (!ownHistories.has(history)) return compute(history, ...rest)
    if (!results.has(history)) results.set(history, compute(history, ...rest))
    return results.get(history)!
  }
}
