/**
 * Formats fault budgets and bounds, by which a report says what its result covers: briefly for tables (`budgetsText`),
 * or as part of a sentence (`limitsText`). A parameter `errors` is the budget of `error-budget.ts`.
 */

import { BUDGETS, type BudgetName, comesWithCrash, eventOfBudget } from '../../../kernel/base/events/index.js'
import { listText } from '../../../kernel/base/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { budgetsJson } from '../../../kernel/system/index.js'

/** For example `crash ≤ 1, drop without limit`. `budgets` is undefined if the cluster was never built. */
export function budgetsText(budgets: Budgets | undefined, { atMost }: { readonly atMost: string }, errors = 0): string {
  if (budgets === undefined) return 'faults unknown'
  const limits = Object.entries(budgetsJson(budgets)).map(([name, limit]) =>
    limit === null ? `${name} without limit` : `${name} ${atMost} ${limit}`,
  )
  if (errors > 0) limits.push(errors === Infinity ? 'errors without limit' : `errors ${atMost} ${errors} per node`)
  return limits.join(', ') || 'no faults'
}

/**
 * Sentences leave out the budget for ending a partition or a pause, because by default it equals that of the fault
 * itself.
 */
const isMentioned = (name: BudgetName): boolean => !eventOfBudget(name).isImplied

/** Example: `crashes and lost messages`. */
export const faultKindsText = (kinds: readonly BudgetName[]): string =>
  listText(kinds.filter(isMentioned).map((kind) => eventOfBudget(kind).budget.nouns[1]))

/** Example: `2 timeouts`. */
export const countOfBudget = (name: BudgetName, times: number): string =>
  `${times} ${eventOfBudget(name).budget.nouns[times === 1 ? 0 : 1]}`

/** Example: `reached only with 8 timeouts`. */
export const reachedWithText = (bounds: Readonly<Record<string, number>>): string =>
  `reached only with ${listText(Object.entries(bounds).map(([name, times]) => countOfBudget(name as BudgetName, times)))}`

/** Example: `at most 1 crash and 5 timeouts, and any number of lost messages`. Empty if nothing is allowed. */
export function limitsText(budgets: Budgets, errors = 0): string {
  const names = BUDGETS.filter((name) => budgets[name] > 0 && isMentioned(name) && !comesWithCrash(name, budgets[name]))
  const finite = names.filter((name) => budgets[name] < Infinity).map((name) => countOfBudget(name, budgets[name]))
  const unlimited = names.filter((name) => budgets[name] === Infinity).map((name) => faultKindsText([name]))
  if (errors === Infinity) unlimited.push('errors')
  else if (errors > 0) finite.push(`${errors} ${errors === 1 ? 'error' : 'errors'} per node`)
  return [
    ...(finite.length === 0 ? [] : [`at most ${listText(finite)}`]),
    ...(unlimited.length === 0 ? [] : [`any number of ${listText(unlimited)}`]),
  ].join(', and ')
}
