/** Recovers the results that a job had reached before the model threw. */
import { type BatchRequest, type BatchResult, Sampler } from '../../explore/index.js'

/** Returns the longest prefix of a failed batch that runs without an error. Runs are deterministic, so bisection finds it. */
export function salvageBatch(
  { protocol, properties, options, scheduler }: Sampler,
  request: BatchRequest,
): BatchResult | undefined {
  let longest: BatchResult | undefined
  for (let [passing, failing] = [0, request.count]; failing - passing > 1;) {
    const count = (passing + failing) >> 1
    // A fresh sampler each time, because an error may leave its tables half updated.
    const result = tryOrUndefined(() =>
      new Sampler(protocol, properties, options, scheduler).batch({ ...request, count }),
    )
    if (result === undefined) failing = count
    else [passing, longest] = [count, result]
  }
  return longest
}

/** Runs `action`. If it throws, passes the result of `salvage`, if any, to `onSalvaged`, and rethrows the original error. */
export function withSalvage<T>(action: () => T, salvage: () => T | undefined, onSalvaged: (value: T) => void): T {
  try {
    return action()
  } catch (error) {
    const value = tryOrUndefined(salvage)
    if (value !== undefined) onSalvaged(value)
    throw error
  }
}

function tryOrUndefined<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}
