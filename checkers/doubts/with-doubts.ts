/** Applies the doubts to the result of a checker. */
import type { History } from '../history/index.js'
import type { EventTable } from '../history/table.js'
import {
  type CheckResult,
  type Evidence,
  type HistoryChecker,
  judgesWholeHistories,
  judgingWholeHistories,
  type Limits,
} from '../verdict.js'
import { type CheckedHistory, checkedHistoryOf } from './checked-history.js'
import { checkDurability } from './durability.js'
import { findGap } from './gaps.js'
import { findIgnoredResults } from './ignored-results.js'
import { type CheckScope, findHistoryObstacle } from './obstacles.js'

/** Defined in the bundle of a page, which reports no passes and should stay small. */
declare const FAULTLINE_PAGE: true | undefined

/** `check` is not called if no verdict would be reliable. Its result is returned as it is, if nothing is in doubt. */
export function applyDoubts<E extends Evidence, Result extends CheckResult<E> | undefined = CheckResult<E>>(
  checked: CheckedHistory,
  scope: CheckScope,
  check: () => Result,
): Result | CheckResult<E> {
  // The bundler drops the unused branch of a condition, but not the code after an early return.
  return typeof FAULTLINE_PAGE === 'undefined' ? checkWithDoubts<E, Result>(checked, scope, check) : check()
}

function checkWithDoubts<E extends Evidence, Result extends CheckResult<E> | undefined>(
  checked: CheckedHistory,
  scope: CheckScope,
  check: () => Result,
): Result | CheckResult<E> {
  const { name, specification } = scope
  const { failure, notes = [] } = specification === undefined ? {} : findIgnoredResults(checked, specification)
  const obstacle = findHistoryObstacle(checked, scope) ?? failure
  const own = obstacle === undefined ? check() : unknown(obstacle)
  if (own === undefined || own.verdict === 'invalid') return own
  const gap = own.verdict === 'valid' ? findGap(checked, name) : undefined
  const result = gap === undefined ? own : unknown(gap)
  const loss = checkDurability(checked, name, result.verdict)
  // Its evidence is of another type than the checker can explain.
  if (loss !== undefined && (loss.verdict === 'invalid' || result.verdict === 'valid'))
    return { verdict: loss.verdict, reason: loss.reason }
  return result.verdict === 'valid' && notes.length > 0 ? { ...result, notes } : result
}

const unknown = (reason: string) => ({ verdict: 'unknown', reason }) as const

const plainCheckers = new WeakMap<HistoryChecker['check'], HistoryChecker>()

/**
 * Returns the checker that users get.
 * @param checkEvents replaces the checker's own `check`, if it needs to know more than the events
 */
export function withDoubts<E extends Evidence, Checker extends HistoryChecker<E>>(
  plain: Checker & HistoryChecker<E>,
  scope: CheckScope,
  checkEvents = ({ events }: CheckedHistory<History>, limits?: Limits): CheckResult<E> => plain.check(events, limits),
): Checker {
  if (typeof FAULTLINE_PAGE !== 'undefined') return plain
  const check = (history: History, limits?: Limits): CheckResult<E> => {
    const checked = checkedHistoryOf(history, scope.specification)
    return applyDoubts<E>(checked, scope, () => checkEvents(checked, limits))
  }
  const checkTable = (table: EventTable, limits?: Limits): CheckResult<E> | undefined => {
    const checked = checkedHistoryOf(table, scope.specification)
    return applyDoubts<E, CheckResult<E> | undefined>(checked, scope, () => plain.checkTable!(checked.events, limits))
  }
  const checker: Checker = { ...plain, check, ...(plain.checkTable && { checkTable }) }
  plainCheckers.set(check, plain)
  if (judgesWholeHistories(plain)) judgingWholeHistories(checker)
  return checker
}

/** For the command, which applies the doubts itself, because it also reports their evidence. */
export const withoutDoubts = <Checker extends HistoryChecker>(checker: Checker): Checker =>
  (plainCheckers.get(checker.check) as Checker | undefined) ?? checker
