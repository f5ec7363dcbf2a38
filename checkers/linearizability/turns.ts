/**
 * Searching the objects of a history by turns: what a turn has to say of an object depends on nothing but the object and the
 * turn, so that it does not matter who takes it, or when.
 */

import type { Orders } from './explanation/index.js'
import { Interrupted, type Problem, problemIn, Search, type Shares } from './search/index.js'
import type { SequentialSpecification } from './specifications/index.js'

/** To search an object, from its beginning or from where one stopped, until that has cost `target` in all. */
export interface Turn {
  readonly share: number
  /** What was spent on it before. */
  readonly spent: number
  readonly target: number
}

/** What came of a turn: plain data, for it may come from another thread. */
export type TurnResult =
  /** With the operations in their order, by number. */
  | { readonly type: 'legal'; readonly cost: number; readonly placed: Int32Array }
  /** Without the longest orders where the search gave orders up early. */
  | { readonly type: 'illegal'; readonly cost: number; readonly longest?: Orders }
  | { readonly type: 'unfinished'; readonly cost: number }
  /** Told to stop. */
  | { readonly type: 'interrupted' }
  /** Whoever took the turn is no more. */
  | { readonly type: 'lost'; readonly why: string }

/** With more operations than it costs to look at them a few times, the first turn is longer. */
const turnFirst = 4_096
const perOperation = 4

/** What the first turn of an object may cost. */
export function firstTurn(operations: number): number {
  return Math.max(turnFirst, perOperation * operations)
}

export function searchedUntil<State>(search: Search<State>, target: number): TurnResult {
  try {
    const type = search.run(target - search.cost)
    const { cost } = search
    if (type === 'legal') return { type, cost, placed: Int32Array.from(search.solution) }
    return type !== 'illegal' || search.hasGivenUp ? { type, cost } : { type, cost, longest: search.longest }
  } catch (error) {
    if (error instanceof Interrupted) return { type: 'interrupted' }
    throw error
  }
}

/** For evidence alone, so that it gives up early. */
export function attempted<State>(search: Search<State>, problem: Problem<State>): ReturnType<Search<State>['run']> {
  try {
    return search.run(firstTurn(problem.operations.length))
  } catch (error) {
    if (error instanceof Interrupted) return 'unfinished'
    throw error
  }
}

/** The state that these operations lead to, one after the other. */
export function stateAfter<State>({ transitions, calls }: Problem<State>, placed: Iterable<number>): number {
  let state = transitions.initial
  for (const i of placed) state = transitions.stepAnyway(state, calls[i]!)
  return state
}

/** Takes turns in this thread; what is unfinished goes on where it stopped. */
export class Searcher<State> {
  readonly #open = new Map<number, Search<State>>()

  constructor(
    private readonly specification: SequentialSpecification<State>,
    private readonly shares: Shares,
    private readonly shouldStop: () => boolean,
  ) {}

  /** @param known the problem, if somebody has it already */
  take({ share, target }: Omit<Turn, 'spent'>, known?: Problem<State>): TurnResult {
    const search =
      this.#open.get(share) ?? new Search(known ?? problemIn(this.specification, this.shares, share, this.shouldStop))
    const searched = searchedUntil(search, target)
    if (searched.type === 'unfinished') this.#open.set(share, search)
    else this.#open.delete(share)
    return searched
  }

  /** The first turn that shows an object to be illegal is the last one that counts. */
  takeAll(turns: readonly Turn[]): readonly TurnResult[] {
    const all: TurnResult[] = []
    for (const turn of turns) {
      const searched = this.take(turn)
      all.push(searched)
      if (searched.type === 'illegal' || searched.type === 'interrupted') break
    }
    return all
  }

  /** Others go on; they begin again. */
  forget(): void {
    this.#open.clear()
  }
}
