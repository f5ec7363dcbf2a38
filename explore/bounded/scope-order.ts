/** Orders the smaller scopes of a configuration: its cluster and workload, with lower budgets for faults and timeouts. */
import { type BudgetName, isPartOfCrash } from '../../kernel/base/events/index.js'
import type { Budgets } from '../../kernel/index.js'
import { FAULT_GROUPS } from './restrictions.js'

export interface SmallerScope {
  /** For each kind of fault and bound that is declared, how often it may occur. */
  readonly levels: readonly number[]
  readonly budgets: Budgets
  /** An estimate from the scopes below it. */
  readonly expectedStates: number
}

/** An unlimited budget is counted up to this, and then taken as declared. */
const COUNTED_MAX = 2
/** The factor by which one more event is assumed to multiply the states, until a search has measured it. */
const GROWTH_DEFAULT = 4

export const isWithinScope = (scope: Pick<SmallerScope, 'levels'>, other: Pick<SmallerScope, 'levels'>): boolean =>
  scope.levels.every((level, i) => level <= other.levels[i]!)

export const withSharedBound = ({ freeTimers: _, ...budgets }: Budgets): Budgets => budgets

export class ScopeOrder {
  /** The first budget of each is the fault or bound itself, and the others are its recoveries and variations. */
  readonly #kinds: readonly (readonly BudgetName[])[]
  readonly #growth: number[] = []
  readonly #searched: { readonly levels: readonly number[]; readonly states: number }[] = []

  constructor(private readonly declared: Budgets) {
    this.#kinds = [...FAULT_GROUPS, ['timeout'] as const].filter(([name]) => declared[name!] > 0)
  }

  /** Records the size of a scope whose search finished. */
  add({ levels }: SmallerScope, states: number): void {
    for (const smaller of this.#searched) {
      const kind = levels.findIndex((_, i) => String(this.#raised(smaller.levels, i)) === String(levels))
      if (kind >= 0) this.#growth[kind] = states / smaller.states
    }
    this.#searched.push({ levels, states })
  }

  /** The scopes just above those that were searched, the smallest first. The declared one may be among them. */
  next(): SmallerScope[] {
    if (this.#searched.length === 0)
      return [
        this.#scopeOf(
          this.#kinds.map(() => 0),
          0,
        ),
      ]
    const estimates = new Map<string, SmallerScope>()
    for (const { levels, states } of this.#searched)
      for (const kind of levels.keys()) {
        const scope = this.#scopeOf(this.#raised(levels, kind), states * (this.#growth[kind] ?? GROWTH_DEFAULT))
        const known = estimates.get(String(scope.levels))?.expectedStates ?? 0
        if (scope.expectedStates > known) estimates.set(String(scope.levels), scope)
      }
    return [...estimates.values()]
      .filter((scope) => !this.#searched.some((searched) => isWithinScope(scope, searched)))
      .sort((a, b) => a.expectedStates - b.expectedStates)
  }

  /** The scope that has every budget as declared. */
  get whole(): SmallerScope {
    const levels = this.#kinds.map(([name]) => this.declared[name!])
    return this.#scopeOf(levels, 0)
  }

  isDeclared({ levels }: SmallerScope): boolean {
    return this.#kinds.every(([name], i) => levels[i] === this.declared[name!])
  }

  /** The faults and bounds that the scope allows. */
  eventsOf({ levels }: SmallerScope): BudgetName[] {
    return this.#kinds.flatMap(([name], i) => (levels[i]! > 0 ? name! : []))
  }

  #raised(levels: readonly number[], kind: number): number[] {
    const [limit, level] = [this.declared[this.#kinds[kind]![0]!], levels[kind]! + 1]
    return levels.with(kind, limit === Infinity && level > COUNTED_MAX ? limit : Math.min(limit, level))
  }

  #scopeOf(levels: readonly number[], expectedStates: number): SmallerScope {
    const { declared } = this
    // Several faults may share a recovery, which then needs a budget for all of them.
    const allowances = new Map<BudgetName, number>()
    for (const [i, names] of this.#kinds.entries()) {
      const allowance = levels[i] === declared[names[0]!] ? Infinity : levels[i]!
      for (const name of names) allowances.set(name, (allowances.get(name) ?? 0) + allowance)
    }
    // Fewer crashes are a smaller scope, but each of them still loses as many messages as declared.
    const limitOf = (name: BudgetName, allowance: number): number =>
      isPartOfCrash(name) && allowance > 0 ? declared[name] : Math.min(declared[name], allowance)
    const lowered = [...allowances].map(([name, allowance]) => [name, limitOf(name, allowance)])
    const budgets: Budgets = { ...declared, ...Object.fromEntries(lowered) }
    // The command that repeats the proof gives its bound, which then counts every timer.
    return { levels, expectedStates, budgets: budgets.timeout < declared.timeout ? withSharedBound(budgets) : budgets }
  }
}
