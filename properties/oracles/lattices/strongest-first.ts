/** Checks the strongest level first: if it holds, all weaker levels hold and their checkers can be skipped. */

import type { History } from '../../../checkers/history/index.js'
import type { CheckResult, HistoryChecker } from '../../../checkers/index.js'
import { judgingWholeHistories } from '../../../checkers/internal.js'

/**
 * Wraps `checkers`, each of which `top` implies, without changing their verdicts. A non-vacuous pass of `top` is also a
 * non-vacuous pass of each weaker level, even if that level's own checker would find nothing to check.
 */
export function strongestFirst(top: HistoryChecker, checkers: readonly HistoryChecker[]): HistoryChecker[] {
  const known = new WeakMap<History, CheckResult>()
  const strongest: HistoryChecker['check'] = (history, limits) => {
    let result = known.get(history)
    if (result === undefined) {
      result = top.check(history, limits)
      known.set(history, result)
    }
    return result
  }
  return checkers.map((checker) =>
    judgingWholeHistories({
      name: checker.name,
      check: (history, limits) => {
        const result = strongest(history, limits)
        if (checker === top) return result
        return result.verdict === 'valid' && result.vacuous === undefined
          ? { verdict: 'valid' }
          : checker.check(history, limits)
      },
      ...(checker.explain === undefined ? {} : { explain: checker.explain }),
    }),
  )
}
