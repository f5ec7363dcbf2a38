/** Checks the strongest level first: if it holds, all weaker levels hold and their checkers can be skipped. */

import type { HistoryChecker, Limits } from '../../../checkers/index.js'
import { cachedForOwnHistories, judgingWholeHistories } from '../../../checkers/internal.js'

/**
 * Wraps `checkers`, each of which `top` implies, without changing their verdicts. A non-vacuous pass of `top` is also a
 * non-vacuous pass of each weaker level, even if that level's own checker would find nothing to check.
 */
export function strongestFirst(top: HistoryChecker, checkers: readonly HistoryChecker[]): HistoryChecker[] {
  const strongest = cachedForOwnHistories((history, limits?: Limits) => top.check(history, limits))
  return checkers.map((checker) =>
    judgingWholeHistories({
      name: checker.name,
      check: (history, limits) => {
        const result = strongest(history, limits)
        if (checker === top) return result
        return result.verdict === 'valid' && (result.vacuous ?? result.vacuousInSearch) === undefined
          ? { verdict: 'valid' }
          : checker.check(history, limits)
      },
      ...(checker.explain === undefined ? {} : { explain: checker.explain }),
    }),
  )
}
