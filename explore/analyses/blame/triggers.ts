/**
 * Finds the smallest sets of faults and timers with which a property fails, by forbidding some and searching again. They are
 * triggers and not causes: one bug may have several, and a second bug that needs more than the first is in none of them.
 */
import { isLiveness } from '../../../kernel/base/property-kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { isFiniteViolation } from '../rechecks/counterpart.js'
import { type CleanSearch, type FailingDesign, isTrace } from './failure.js'
import { ingredientsOf, isTimer, withoutTimers } from './ingredients.js'

export interface TriggerResult {
  /** Each has a run that takes no other fault or timer. */
  readonly failsWith: readonly { readonly ingredients: readonly string[]; readonly steps: number }[]
  /** Each forbids a part of every set above. `search` is absent if the verdict is unknown. */
  readonly without: readonly { readonly ingredients: readonly string[]; readonly search?: CleanSearch }[]
  /** False for a run that never ends. Forbidding a timer would make such a run unfair, so only faults are listed then. */
  readonly listsTimers: boolean
  /** Whether one of `without` has a timer. */
  readonly forbidsTimers: boolean
  /** Whether the limit on searches left some sets untried. */
  readonly isCutShort: boolean
}

const SEARCHES_MAX = 16

const isSubset = (a: readonly string[], b: readonly string[]): boolean => a.every((each) => b.includes(each))

export function findTriggers(failure: FailingDesign): TriggerResult {
  const { trace: first } = failure.options
  const listsTimers = isFiniteViolation(first) && !isLiveness(first.property)
  const triggerOf = (trace: Trace) => ({
    ingredients: ingredientsOf(trace).filter((each) => listsTimers || !isTimer(each)),
    steps: trace.steps.length,
  })
  let failsWith = [triggerOf(first)]
  const without: TriggerResult['without'][number][] = []
  for (let searches = 0; ; searches++) {
    const forbidden = hittingSets(failsWith.map(({ ingredients }) => ingredients)).find(
      (set) => !without.some(({ ingredients }) => isSubset(ingredients, set)),
    )
    if (forbidden === undefined || searches === SEARCHES_MAX) {
      // A later run may have been found with all that an earlier, unfinished search was left with.
      const standing = without.filter(({ ingredients: absent }) =>
        failsWith.every(({ ingredients }) => ingredients.some((each) => absent.includes(each))),
      )
      const forbidsTimers = standing.some(({ ingredients }) => ingredients.some(isTimer))
      return { failsWith, without: standing, listsTimers, forbidsTimers, isCutShort: forbidden !== undefined }
    }
    const timers = forbidden.filter(isTimer)
    const result = failure.search({
      budgets: Object.fromEntries(forbidden.filter((each) => !isTimer(each)).map((name) => [name, 0])),
      mayHappen: timers.length === 0 ? undefined : withoutTimers(timers),
    })
    // A lower budget can violate a `finally` by itself, and shrinking can bring a forbidden step back.
    const confirmed = isTrace(result) ? failure.confirm(result) : undefined
    const found = confirmed?.verdict === undefined ? confirmed && triggerOf(confirmed) : undefined
    if (found === undefined || found.ingredients.some((each) => forbidden.includes(each)))
      without.push({ ingredients: forbidden, ...(result !== undefined && !isTrace(result) && { search: result }) })
    else failsWith = [...failsWith.filter(({ ingredients }) => !isSubset(found.ingredients, ingredients)), found]
  }
}

/** The minimal sets that share a member with each of `sets`, smallest first. It is exponential, but there are a few small sets. */
export function hittingSets(sets: readonly (readonly string[])[]): string[][] {
  return sets.reduce<string[][]>(
    (found, set) =>
      found
        .flatMap((each) =>
          each.some((member) => set.includes(member)) ? [each] : set.map((member) => [...each, member]),
        )
        .sort((a, b) => a.length - b.length)
        .filter((each, i, all) => !all.slice(0, i).some((smaller) => isSubset(smaller, each))),
    [[]],
  )
}
