/**
 * Shrinks an invalid history by removing transactions, then steps, then pairs of either once few remain. The search is
 * greedy, so the result need not be a global minimum.
 *
 * Every removal preserves validity, so an invalid subhistory proves the original invalid. These can be removed:
 * - a read, which only adds constraints;
 * - a write with all reads of its value, since an unread write only takes part in the version order. Reads go even if
 *   the value has other writers, because they would lose a candidate. An append goes with all lists containing it. An
 *   omitted row counts as a read of every version that does not match;
 * - a transaction with all reads of its writes.
 */
import { type Value, valueKey } from '../../history/index.js'
import type { Access, Transaction } from '../../history/transactions.js'
import { explainsRead, type TransactionHistory } from '../observations/index.js'
import type { Subhistory } from './evidence.js'

const TRIES_MAX = 5_000
const STEPS_MAX = 150_000
const PAIRWISE_TRANSACTIONS_MAX = 8
const PAIRWISE_STEPS_MAX = 20

/**
 * @param transactions indices of a subset expected to be invalid by itself. If it is not, shrinking starts from the
 * whole history
 */
export function minimise(
  history: TransactionHistory,
  transactions: readonly number[],
  isInvalid: (history: TransactionHistory) => boolean,
  shouldStop: () => boolean,
): Subhistory {
  const shrinker = new Shrinker(history, isInvalid, shouldStop)
  const subset = closeSubset(history, transactions)
  // Trust the subset if there is no time left to check it.
  let kept = shrinker.isBudgetSpent || shrinker.isInvalid(subset) ? subset : allSteps(history)
  for (let before = Number.POSITIVE_INFINITY; weightOf(kept) < before && !shrinker.isBudgetSpent;) {
    before = weightOf(kept)
    kept = shrinker.withoutTransactions(kept)
    kept = shrinker.withoutSteps(kept)
    if (weightOf(kept) === before) kept = shrinker.withoutPairs(kept)
  }
  return partOf(history, kept)
}

/** Restricts a history to some transactions. If the result is invalid, so is the original. */
export function partOfTransactions(history: TransactionHistory, transactions: readonly number[]): Subhistory {
  return partOf(history, closeSubset(history, transactions))
}

/** Retained step indices, ascending, by transaction index. */
type RetainedSteps = ReadonlyMap<number, readonly number[]>
type Step = readonly [transaction: number, access: number]

const weightOf = (kept: RetainedSteps): number => [...kept.values()].reduce((sum, { length }) => sum + length + 1, 0)
const stepsOf = (kept: RetainedSteps): Step[] =>
  [...kept].flatMap(([index, accesses]) => accesses.map((access): Step => [index, access]))

class Shrinker {
  #tries = 0
  #steps = 0

  constructor(
    private readonly history: TransactionHistory,
    private readonly judge: (history: TransactionHistory) => boolean,
    private readonly shouldStop: () => boolean,
  ) {}

  get isBudgetSpent(): boolean {
    return this.#tries >= TRIES_MAX || this.#steps >= STEPS_MAX || this.shouldStop()
  }

  isInvalid(kept: RetainedSteps): boolean {
    if (this.isBudgetSpent) return false
    this.#tries += 1
    this.#steps += weightOf(kept)
    return this.judge(partOf(this.history, kept).history)
  }

  /** Removes chunks of transactions, halving the chunk size down to one. */
  withoutTransactions(all: RetainedSteps): RetainedSteps {
    let kept = all
    for (let size = Math.ceil(kept.size / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let from = 0; from < kept.size && !this.isBudgetSpent;) {
        const candidate = this.#tryRemove(kept, [...kept.keys()].slice(from, from + size), [])
        if (candidate === undefined) from += size
        else kept = candidate
      }
    }
    return kept
  }

  withoutSteps(all: RetainedSteps): RetainedSteps {
    let kept = all
    for (const step of stepsOf(all)) {
      if (this.isBudgetSpent) break
      if (isKept(kept, step)) kept = this.#tryRemove(kept, [], [step]) ?? kept
    }
    return kept
  }

  withoutPairs(all: RetainedSteps): RetainedSteps {
    let kept = all
    if (all.size <= PAIRWISE_TRANSACTIONS_MAX) {
      for (const pair of pairsOf([...all.keys()]))
        if (pair.every((index) => kept.has(index))) kept = this.#tryRemove(kept, pair, []) ?? kept
    }
    const steps = stepsOf(kept)
    if (steps.length <= PAIRWISE_STEPS_MAX) {
      for (const pair of pairsOf(steps))
        if (pair.every((step) => isKept(kept, step))) kept = this.#tryRemove(kept, [], pair) ?? kept
    }
    return kept
  }

  #tryRemove(kept: RetainedSteps, transactions: readonly number[], steps: readonly Step[]): RetainedSteps | undefined {
    const candidate = without(this.history, kept, transactions, steps)
    return candidate.size > 0 && this.isInvalid(candidate) ? candidate : undefined
  }
}

const isKept = (kept: RetainedSteps, [index, access]: Step) => kept.get(index)?.includes(access) === true

function pairsOf<T>(items: readonly T[]): (readonly [T, T])[] {
  return items.flatMap((first, i) => items.slice(i + 1).map((second) => [first, second] as const))
}

/** Removes transactions and steps, and all reads of the values they wrote. */
function without(
  { type, transactions: all }: TransactionHistory,
  kept: RetainedSteps,
  transactions: readonly number[],
  steps: readonly Step[],
): RetainedSteps {
  const removedTransactions = new Set(transactions)
  const removedSteps = new Map<number, number[]>(transactions.map((index) => [index, [...kept.get(index)!]]))
  for (const [index, access] of steps) removedSteps.set(index, [...(removedSteps.get(index) ?? []), access])
  const written = new Set<string>()
  const installed = new InstalledValues()
  for (const [index, accesses] of removedSteps) {
    for (const access of accesses) {
      const step = all[index]!.accesses[access]!
      if (step.type !== 'read') written.add(nameOf(step.key, step.value ?? null))
      installed.add(all[index]!, step)
    }
  }
  const isRetained = (access: Access) =>
    !installed.explainOmission(access) && !versionsRead(access, type).some((name) => written.has(name))
  const left = new Map<number, readonly number[]>()
  for (const [index, accesses] of kept) {
    if (removedTransactions.has(index)) continue
    const staying = accesses.filter((access) => {
      return (
        removedSteps.get(index)?.includes(access) !== true &&
        (written.size === 0 || isRetained(all[index]!.accesses[access]!))
      )
    })
    left.set(index, staying)
  }
  return left
}

/** Register writes that are not known to have aborted, by key. */
class InstalledValues {
  readonly #values = new Map<string, Value[]>()

  add({ status }: Transaction, { type, key, value = null }: Access): void {
    if (type === 'write' && status !== 'aborted') this.#values.getOrInsertComputed(valueKey(key), () => []).push(value)
  }

  /** Whether a step is an omitted row, and one of the values does not match its predicate. */
  explainOmission(read: Access): boolean {
    return (
      read.isOmitted === true && (this.#values.get(valueKey(read.key)) ?? []).some((value) => explainsRead(value, read))
    )
  }
}

/** Returns a string id for each version that a read observed: one value, or all elements of a list. */
function versionsRead({ type, key, value }: Access, of: TransactionHistory['type']): string[] {
  if (type !== 'read' || value === undefined) return []
  if (of !== 'list-append') return [nameOf(key, value)]
  return ((value ?? []) as readonly Value[]).map((element) => nameOf(key, element))
}

const nameOf = (key: Value, value: Value) => `${valueKey(key)} ${valueKey(value)}`

function allSteps({ transactions }: TransactionHistory): RetainedSteps {
  return new Map(transactions.map(({ accesses }, index) => [index, accesses.map((_, access) => access)]))
}

/**
 * Makes a subset self-contained. Register reads of outside writes are dropped. List reads carry order information, so
 * they are kept and the outside appends that they observe are added.
 */
function closeSubset(history: TransactionHistory, transactions: readonly number[]): RetainedSteps {
  const { type, transactions: all } = history
  const inside = new Set(transactions)
  const writers = writersOutside(history, inside)
  const outside = new InstalledValues()
  if (transactions.some((index) => all[index]!.accesses.some(({ isOmitted }) => isOmitted)))
    for (const [index, transaction] of all.entries())
      if (!inside.has(index)) for (const access of transaction.accesses) outside.add(transaction, access)
  const kept = new Map<number, number[]>()
  for (const index of inside) {
    const { accesses } = all[index]!
    const isWithin = (access: Access) =>
      type === 'list-append' ||
      (!outside.explainOmission(access) && !versionsRead(access, type).some((name) => writers.has(name)))
    kept.set(
      index,
      [...accesses.keys()].filter((access) => isWithin(accesses[access]!)),
    )
  }
  if (type === 'list-append') {
    for (const [index, access] of [...writers.values()].flat()) {
      const steps = kept.get(index)
      if (steps === undefined) kept.set(index, [access])
      else steps.push(access)
    }
  }
  return new Map([...kept].sort(([a], [b]) => a - b))
}

/** Returns the outside writes that `inside` observed, by version id. */
function writersOutside({ type, transactions }: TransactionHistory, inside: ReadonlySet<number>): Map<string, Step[]> {
  const names = new Set<string>()
  // Prefilter by value to avoid stringifying every write.
  const values = new Set<Value>()
  for (const index of inside) {
    for (const access of transactions[index]!.accesses) {
      for (const name of versionsRead(access, type)) names.add(name)
      const { value = null } = access
      for (const each of Array.isArray(value) ? (value as readonly Value[]) : [value]) values.add(each)
    }
  }
  const writers = new Map<string, Step[]>()
  for (const [index, { accesses }] of transactions.entries()) {
    if (inside.has(index)) continue
    for (const [access, { type, key, value = null }] of accesses.entries()) {
      if (type === 'read' || (typeof value !== 'object' && !values.has(value))) continue
      const name = nameOf(key, value)
      if (names.has(name)) writers.set(name, [...(writers.get(name) ?? []), [index, access]])
    }
  }
  return writers
}

function partOf(history: TransactionHistory, kept: RetainedSteps): Subhistory {
  const transactions = [...kept.keys()]
  const accesses = [...kept.values()]
  const within = transactions.map((index, i): Transaction => {
    const { unknownWrites: _, ...original } = history.transactions[index]!
    return { ...original, accesses: accesses[i]!.map((access) => original.accesses[access]!) }
  })
  return { history: { ...history, transactions: within }, transactions, accesses }
}
