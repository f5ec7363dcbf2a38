/** Arithmetic on fault budgets, which are ordered component by component. */
import { BUDGETS, type Budgets } from '../../../kernel/index.js'

const INTERMEDIATE_BUDGETS_MAX = 16
const SIDE_BUDGETS_MAX = 128

export const isWithinBudgets = (a: Budgets, b: Budgets): boolean => BUDGETS.every((name) => a[name] <= b[name])

export const intersectBudgets = (a: Budgets, b: Budgets): Budgets =>
  Object.fromEntries(BUDGETS.map((name) => [name, Math.min(a[name], b[name])])) as Budgets

/** Lowers budgets that can never be used up, such as more restarts than crashes. The set of runs stays the same. */
export const normalizeBudgets = (budgets: Budgets): Budgets => ({
  ...budgets,
  restart: Math.min(budgets.restart, budgets.crash),
  unsynced: Math.min(budgets.unsynced, budgets.crash),
  heal: Math.min(budgets.heal, budgets.partition),
  resume: Math.min(budgets.resume, budgets.pause),
})

/** Lists the normalized budgets strictly between two normalized ones, smallest first. */
export function listBudgetsBetween(
  low: Budgets,
  high: Budgets,
  max = INTERMEDIATE_BUDGETS_MAX,
): { budgets: Budgets[]; isComplete: boolean } {
  const seen = new Map([[JSON.stringify(low), low]])
  // A Map iterates over entries added during the iteration, which makes this breadth-first.
  for (const budgets of seen.values())
    for (const name of BUDGETS.filter((each) => budgets[each] < high[each])) {
      const next = normalizeBudgets({ ...budgets, [name]: budgets[name] + 1 })
      const key = JSON.stringify(next)
      if (seen.has(key) || isWithinBudgets(high, next)) continue
      if (seen.size > max) return { budgets: [...seen.values()].slice(1), isComplete: false }
      seen.set(key, next)
    }
  return { budgets: [...seen.values()].slice(1), isComplete: true }
}

/** Lists the budgets within `high` that allow more of one fault than `low` does, and less of another. */
export function listBudgetsBeside(low: Budgets, high: Budgets): Budgets[] {
  const floor = Object.fromEntries(BUDGETS.map((name) => [name, high[name] === Infinity ? low[name] : 0])) as Budgets
  return listBudgetsBetween(normalizeBudgets(floor), high, SIDE_BUDGETS_MAX).budgets.filter(
    (each) => !isWithinBudgets(each, low) && !isWithinBudgets(low, each),
  )
}
