/**
 * Shrinks an object's invalid history to a core that is invalid on its own.
 *
 * Every reduction preserves validity, so an invalid core proves that the whole history is invalid. It may remove:
 * - everything after some instant, after which the open operations need not have happened (sound only under real-time order);
 * - a passive operation (a read, an empty dequeue, a refused compare-and-set);
 * - all operations on one value, if the specification allows it (`concerns`);
 * - segments that leave the object's state unchanged (`ineffective-segments.ts`).
 *
 * Shrinking is greedy delta debugging (Zeller & Hildebrandt, "Simplifying and isolating failure-inducing input"
 * (2002)). It stops when no single reduction applies or the budget is exhausted.
 */
import { firstIndexWhere } from '../../../kernel/base/index.js'
import { type HistoryEvent, type Operation, valueKey } from '../../history/index.js'
import { judgeDistinctValues } from '../distinct-values/index.js'
import { callOf, isCompleted, isPassive, type Problem, problemOf, Search } from '../search/index.js'
import { isBuiltInSpecification, type SequentialSpecification, tryExplaining } from '../specifications/index.js'
import type { Core } from './evidence.js'
import { isSuppliedBy } from './impossible-values.js'
import { dropIneffectiveSegments } from './ineffective-segments.js'

/** Budgets are in configurations. A fast algorithm is charged one per operation. */
const TOTAL_BUDGET = 300_000
const BUDGET_PER_ATTEMPT = 20_000

/** Returns whether the operations are certainly illegal, and the cost of the test. */
export type IllegalityTest = (
  operations: readonly Operation[],
  budget: number,
) => { readonly isIllegal: boolean; readonly cost: number }

export interface CoreOptions<State> {
  readonly specification: SequentialSpecification<State>
  readonly isIllegal: IllegalityTest
  /** Whether real-time order applies, so that a suffix can be removed. */
  readonly isTimed: boolean
  readonly suspects: readonly Operation[]
  /** Stopping early gives a larger core but does not affect the verdict. */
  readonly shouldStop: () => boolean
}

/** Returns the remaining operations. For a built-in specification, those that are open at the cut-off become pending. */
export function reduceToCore<State>(
  operations: readonly Operation[],
  { specification, isIllegal, isTimed, suspects, shouldStop }: CoreOptions<State>,
): readonly Operation[] {
  let current = operations
  let left = TOTAL_BUDGET
  const isSpent = (): boolean => left <= 0 || shouldStop()
  const attempt = (candidate: readonly Operation[]): boolean => {
    if (candidate.length >= current.length && candidate.every((operation, i) => operation === current[i])) return false
    if (isSpent()) return false
    const budget = Math.min(left, BUDGET_PER_ATTEMPT)
    const { isIllegal: isBad = false, cost = budget } =
      tryExplaining(specification, () => isIllegal(candidate, budget)) ?? {}
    left -= cost
    if (isBad) current = candidate
    return isBad
  }
  const units = () => tryExplaining(specification, () => unitsOf(specification, current)) ?? []
  const isBuiltIn = isBuiltInSpecification(specification)
  const cut: Cut = isBuiltIn ? operationsBefore : (all, position) => recordedBefore(specification, all, position)
  if (suspects.length > 0) {
    const isSuspect = new Set(suspects.map(({ index }) => index))
    const unsuspected = units().filter((unit) => unit.every(({ index }) => !isSuspect.has(index)))
    attempt(withoutOperations(current, unsuspected.flat()))
  }
  for (let before = -1; before !== current.length && !isSpent();) {
    before = current.length
    if (isTimed) {
      shortestIllegalPrefix(current, cut, attempt, isSpent)
      if (isSpent()) break
      tryExplaining(specification, () => {
        const unsettled = dropIneffectiveSegments(problemOf(specification, undefined, current, () => false))
        // Keep the origin of every remaining value, so that the explanation is accurate.
        if (!isSuppliedBy(specification, unsettled, withoutOperations(current, unsettled))) attempt(unsettled)
      })
    }
    removeByParts(units, () => current, attempt, isSpent)
  }
  if (isBuiltIn) return current
  // Giving the open operations their ends back only adds constraints, so the core stays invalid.
  const kept = new Set(current.map(({ index }) => index))
  return operations.filter(({ index }) => kept.has(index))
}

type Cut = (operations: readonly Operation[], position: number) => readonly Operation[]

function shortestIllegalPrefix(
  operations: readonly Operation[],
  cut: Cut,
  attempt: (candidate: readonly Operation[]) => boolean,
  isSpent: () => boolean,
): void {
  const ends = operations.filter(isCompleted).map(({ completed }) => completed!)
  ends.sort((a, b) => a - b)
  firstIndexWhere(ends.length - 1, (i) => !isSpent() && attempt(cut(operations, ends[i]!)))
}

/** The operations invoked before a position. Those still open there become pending. */
export function operationsBefore(operations: readonly Operation[], position: number): readonly Operation[] {
  return operations
    .filter(({ invoked }) => invoked < position)
    .map((operation) => {
      if (operation.completed === undefined || operation.completed <= position) return operation
      const { completed: _, output: __, error: ___, ...open } = operation
      return { ...open, status: 'pending' }
    })
}

/**
 * Like `operationsBefore`, but every call stays as it was recorded, because a user's specification may throw for a call
 * without a result, or reject it. An open operation only loses its end, which makes it optional. That preserves
 * validity: a linearization of the whole, cut at the position, has some of the open operations with their results.
 */
function recordedBefore<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
  position: number,
): readonly Operation[] {
  return operations.flatMap((operation) => {
    if (operation.invoked >= position) return []
    if (!isCompleted(operation) || operation.completed! <= position) return [operation]
    const { completed: _, ...open } = operation
    return isPassive(specification, operation) ? [] : [open]
  })
}

/** Building a candidate takes time in proportion to the history, so none is built once the budget is spent. */
function removeByParts(
  units: () => readonly (readonly Operation[])[],
  current: () => readonly Operation[],
  attempt: (candidate: readonly Operation[]) => boolean,
  isSpent: () => boolean,
): void {
  for (let size = Math.ceil(units().length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    const parts = units()
    for (let at = 0; at < parts.length; at += size) {
      if (isSpent()) return
      attempt(withoutOperations(current(), parts.slice(at, at + size).flat()))
    }
  }
}

export function withoutOperations(
  operations: readonly Operation[],
  removed: readonly Operation[],
): readonly Operation[] {
  const indices = new Set(removed.map(({ index }) => index))
  return operations.filter(({ index }) => !indices.has(index))
}

/** The removable groups: each passive operation, then all operations on each value. */
export function unitsOf<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
): readonly (readonly Operation[])[] {
  const passive = operations.filter((operation) => isPassive(specification, operation)).map((operation) => [operation])
  return [...valueUnits(specification, operations), ...passive]
}

function valueUnits<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
): readonly (readonly Operation[])[] {
  const about = operations.map((operation) =>
    specification.operations[operation.f]!.concerns?.(callOf(specification, operation))?.map(valueKey),
  )
  if (about.some((values) => values === undefined)) return []
  // Union-find: values linked by one operation are removed together.
  const parent = new Map<string, string>()
  const root = (key: string): string => {
    let at = key
    while (parent.has(at)) at = parent.get(at)!
    return at
  }
  for (const [i, operation] of operations.entries()) {
    const keys = about[i] ?? []
    if (isPassive(specification, operation)) continue
    for (const key of keys.slice(1)) if (root(key) !== root(keys[0]!)) parent.set(root(key), root(keys[0]!))
  }
  const units = new Map<string, Operation[]>()
  for (const [i, operation] of operations.entries()) {
    for (const key of new Set((about[i] ?? []).map(root))) {
      const unit = units.get(key)
      if (unit) unit.push(operation)
      else units.set(key, [operation])
    }
  }
  return [...units.values()]
}

/** Uses a fast algorithm if one applies, and otherwise the search. */
export function illegalityTest<State>(specification: SequentialSpecification<State>): IllegalityTest {
  return (operations, budget) => {
    const problem: Problem<State> = problemOf(specification, undefined, operations, () => false)
    const fast = judgeDistinctValues(specification, problem)
    if (fast) return { isIllegal: !fast.isLegal, cost: operations.length }
    const search = new Search(problem)
    return { isIllegal: search.run(budget) === 'illegal', cost: search.cost + operations.length }
  }
}

export function coreOf(event: (position: number) => HistoryEvent, operations: readonly Operation[]): Core {
  const positions = operations.flatMap(({ invoked, completed }) =>
    completed === undefined ? [invoked] : [invoked, completed],
  )
  positions.sort((a, b) => a - b)
  return { history: positions.map(event), positions }
}
