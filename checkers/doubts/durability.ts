/** Adds the comparison of final reads and acknowledged writes to the check of a recording, whatever that check is. */
import type { TallyEvidence } from '../tally/index.js'
import type { CheckResult, Verdict } from '../verdict.js'
import { durability } from '../workloads/index.js'
import type { CheckedHistory } from './checked-history.js'

/** These checkers make the comparison themselves. */
const CHECKERS_WITH_DURABILITY: readonly string[] = ['set', 'set-full', 'bank']

/**
 * Returns what the comparison found, unless that is nothing. Only `record` guarantees that final reads are not stale.
 * @param verdict that of the checker
 */
export function checkDurability(
  { view, defaults }: CheckedHistory,
  checker: string,
  verdict: Verdict,
): Exclude<CheckResult<TallyEvidence>, { readonly verdict: 'valid' }> | undefined {
  if (defaults.recording === undefined || !view.hasFinals) return undefined
  // Linearizability implies durability.
  if (checker === 'linearizable' ? verdict === 'valid' : CHECKERS_WITH_DURABILITY.includes(checker)) return undefined
  const found = durability().check(view.history)
  if (found.verdict !== 'unknown') return found.verdict === 'valid' ? undefined : found
  return { ...found, reason: `no violation was found, but durability was not checked: ${found.reason}` }
}
