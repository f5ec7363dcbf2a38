/** Refutes a level whatever the indeterminate transactions wrote, by trying every value that some read returned. */
import type { Value } from '../history/index.js'
import type { Limits, Verdict } from '../verdict.js'
import { type Observations, observeItems } from './observations/index.js'

/** The cases multiply with each write, so only this many writes are tried, in this many cases, with this many steps in all. */
const [WRITES_MAX, CASES_MAX, STEPS_MAX] = [12, 4_000, 500_000]

interface Outcome {
  readonly verdict: Verdict | 'flawed'
}

export interface RefutedCase<Result> {
  readonly supposed: Observations
  readonly result: Result
}

/**
 * Returns one of the cases if all of them fail, and `undefined` if one holds or a limit is reached. Each level of the search
 * fixes one write. A case that fails without the reads that later writes could explain needs no further cases.
 */
export function refuteEveryValue<Result extends Outcome>(
  seen: Observations,
  decide: (supposed: Observations) => Result,
  { shouldStop }: Limits,
): RefutedCase<Result> | undefined {
  const { uncertain } = seen.incomplete ?? {}
  const steps = seen.history.transactions.reduce((sum, { accesses }) => sum + accesses.length + 1, 0)
  let casesLeft = Math.min(CASES_MAX, Math.floor(STEPS_MAX / steps))
  const writes = casesLeft > 1 ? uncertain?.listWrites(WRITES_MAX) : undefined
  if (writes === undefined || writes[0]!.values.length > casesLeft) return undefined
  let example: RefutedCase<Result> | undefined

  const failsAfter = (values: readonly (Value | undefined)[]): boolean =>
    writes[values.length]!.values.every((value) => fails([...values, value]))

  const fails = (values: readonly (Value | undefined)[]): boolean => {
    // The reads of a key come back only with its last write.
    if (writes[values.length]?.key === writes[values.length - 1]!.key) return failsAfter(values)
    if (casesLeft-- <= 0 || shouldStop?.()) return false
    const supposed = observeItems(uncertain!.supposing(writes, values))
    const result = decide(supposed)
    if (result.verdict === 'unknown') return false
    if (result.verdict === 'valid') return values.length < writes.length && failsAfter(values)
    // A read of an unwritten value usually shows only that the case was a poor guess.
    if (example === undefined || (example.result.verdict === 'flawed' && result.verdict === 'invalid'))
      example = { supposed, result }
    return true
  }

  return failsAfter([]) ? example : undefined
}
