/** Keeps a verdict from resting on an absent value, which may be a nil that was left out or a result that was not recorded. */
import type { History } from '../history/index.js'
import { findAmbiguousResults } from '../history/missing-results.js'
import { plural } from '../tally/index.js'
import type { CheckResult, Evidence, HistoryChecker, Limits } from '../verdict.js'
import type { CheckedHistory } from './checked-history.js'

/** Checks the history with such values as nil, and with their operations as indeterminate. Returns `unknown` unless both agree. */
export function checkBothReadings<E extends Evidence>(
  checker: HistoryChecker<E>,
  { view, defaults, placeOf }: CheckedHistory,
  limits: Limits | undefined,
): CheckResult<E> {
  const { history } = view
  const asNil = checker.check(history, limits)
  // `record` writes every result that an adapter returns.
  if (asNil.verdict === 'unknown' || defaults.recording !== undefined) return asNil
  const { positions, hasLastRead } = findAmbiguousResults(view)
  if (positions.length === 0) return asNil
  const asUnknown = checker.check(withIndeterminate(history, new Set(positions)), limits)
  if (asNil.verdict === 'invalid' && asUnknown.verdict === 'invalid') return asUnknown
  // Without its last read, a register is not checked, and the other keys would pass for it.
  if (asNil.verdict === 'valid' && asUnknown.verdict === 'valid' && !hasLastRead)
    return asUnknown.vacuous === undefined ? asNil : asUnknown
  const first = positions[0]!
  const lacking = plural(positions.length, `successful ${history[first]!.f}`, 'has')
  return {
    verdict: 'unknown',
    reason: `${lacking} no recorded result (first on ${placeOf(first)}); record nil for one that found nothing`,
  }
}

/** Each of these operations moves to a process of its own, because a process ends with an indeterminate operation. */
function withIndeterminate(history: History, completions: ReadonlySet<number>): History {
  const events = [...history]
  const invocations = new Map<number, number>()
  const used = new Set(history.map(({ process }) => process))
  let process = 0
  for (const [at, event] of history.entries()) {
    if (event.type === 'invoke') invocations.set(event.process, at)
    if (!completions.has(at)) continue
    while (used.has(process)) process += 1
    used.add(process)
    const invoked = invocations.get(event.process)!
    events[invoked] = { ...history[invoked]!, process }
    events[at] = { ...event, process, type: 'info' }
  }
  return events
}
