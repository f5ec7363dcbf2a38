/** Declares the initial values of transactions, and suggests them for a violation that they may explain. */
import type { CheckedHistory } from '../doubts/index.js'
import { HistoryError, type RecordedTransactions, type Value } from '../history/index.js'
import { describeInitialValues, findInitialValues } from '../history/initial-values.js'
import { declaredInitial } from '../history/row-checks.js'
import type { Limits } from '../verdict.js'

/** Like `--initial`, the option takes precedence over what the file declares. */
export function withInitial(recorded: RecordedTransactions, initial: Value | undefined): RecordedTransactions {
  if (initial === undefined) return recorded
  return { ...recorded, initial: declaredInitial(initial, { ...recorded, initial: null }) }
}

/** Returns the hint of `history`, with the option in place of the flag. A value is suggested only after a check with it. */
export function findInitialHint(
  { view, defaults }: CheckedHistory,
  { shouldStop }: Limits,
  isViolatedWith: (initial: Value) => boolean,
): string | undefined {
  // The recorder verifies the initial state.
  const found = defaults.recording === undefined ? findInitialValues(view.history, defaults) : undefined
  if (found === undefined) return undefined
  const passing = found.candidates.find((candidate) => {
    try {
      return !isViolatedWith(candidate)
    } catch (error) {
      // The keys cannot start with this value.
      if (error instanceof HistoryError) return false
      throw error
    }
  })
  const option = (initial: Value): string => `{ initial: ${JSON.stringify(initial)} }`
  return shouldStop?.() ? undefined : describeInitialValues(found, passing, { place: '', option })
}
